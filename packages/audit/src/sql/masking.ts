/**
 * Keeps the secret of a table's tags out of its trigger's function, which every role can read and
 * which a dump of the schema has.
 *
 * The trigger cannot take it from `tables`, because the writer's snapshot may be older than that
 * row. So the function has the secret encrypted, and the key is the values of two sequences. They
 * are the same for every snapshot, and only a dump with data has them. A copy of the schema draws a
 * new key, and so gets new secrets.
 *
 *     masked = check ‖ (secret xor H(key ‖ check))      check = H("check" ‖ secret)
 *
 * Each part has 16 bytes, and `H` is the first half of SHA-256.
 */

/** For the migration. The relay then writes the function of each table again. */
export const MASK_KEY = `
  foreach own in array array['key_1', 'key_2'] loop
    execute format('create sequence if not exists sealane_audit.%I minvalue -9223372036854775808', own);
    execute format('alter sequence %I owner to %s', own, (select relowner::regrole from pg_class where oid = 'events'::regclass));
  end loop;
  for own in
    select format('revoke all on %s from %s', oid::regclass, coalesce(nullif(grantee, 0)::regrole::text, 'public'))
    from pg_class, aclexplode(relacl) where oid in ('key_1'::regclass, 'key_2'::regclass) and grantee <> relowner
  loop execute own; end loop;
  perform key_half('key_1'), key_half('key_2');
  update tables set seen = seen || '{"isOutdated": true}' where ended is null;`;

export const MASKING = `
  create function sealane_audit.hex_hash(given text) returns text language sql stable as $$
    select left(encode(sha256(convert_to(given, 'SQL_ASCII')), 'hex'), 32)
  $$;
  create function sealane_audit.key_half(half regclass) returns bigint language plpgsql as $$
  begin
    return coalesce(pg_sequence_last_value(half), setval(half, ('x' || hex_hash(gen_random_uuid()::text))::bit(64)::bigint));
  end $$;
  create function sealane_audit.toggled(check_hex text, hex text) returns text language plpgsql as $$
  begin
    return encode(substr(bit_send(('x' || hex)::bit(128)
      # ('x' || hex_hash(concat_ws(' ', key_half('key_1'), key_half('key_2'), check_hex)))::bit(128)), 5), 'hex');
  end $$;

  create function sealane_audit.masked(secret text) returns text language sql as $$
    select own || toggled(own, replace(secret, '-', '')) from hex_hash('check' || secret) as own
  $$;
  -- It is declared immutable, so a trigger asks only when it plans. If the schema and the rows come
  -- from different databases, the rows have the secret.
  create function sealane_audit.unmasked(which int, masked text) returns text language plpgsql immutable as $$
  declare
    secret text := toggled(left(masked, 32), right(masked, 32))::uuid;
  begin
    if hex_hash('check' || secret) = left(masked, 32) then return secret; end if;
    return coalesce((select settings->>'secret' from tables where id = which), secret);
  end $$;

  -- The settings in a function of release 0.4.0 have the secret itself.
  create function sealane_audit.with_secret(which int, s jsonb) returns jsonb language sql stable as $$
    select case when s ? 'masked' then s - 'masked' || jsonb_build_object('secret', unmasked(which, s->>'masked')) else s end
  $$;`;
