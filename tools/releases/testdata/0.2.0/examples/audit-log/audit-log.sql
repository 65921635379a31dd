-- Notes every change of the watched tables, in the transaction that makes the change. So there is no
-- change without its event, and no event without its change.

create table audit_log (
  number bigint generated always as identity primary key,
  id uuid not null unique,
  event text not null, -- JSON. The ledger proves exactly this text.
  tx_id text,          -- the transaction of the ledger, once it is committed there
  receipt text         -- its proof
);
create index on audit_log (number) where receipt is null;

create function note_change() returns trigger language plpgsql as $$
declare
  id uuid := gen_random_uuid(); -- It also keeps others from guessing the event behind its hash.
begin
  insert into audit_log (id, event) values (id, json_build_object(
    'id', id,
    'at', now(),
    'who', coalesce(nullif(current_setting('audit.who', true), ''), session_user),
    'what', lower(tg_op),
    'table', tg_table_name,
    'before', case when tg_op <> 'INSERT' then to_json(old) end,
    'after', case when tg_op <> 'DELETE' then to_json(new) end
  ));
  return null;
end $$;
