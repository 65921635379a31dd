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
    'before', case when tg_op in ('UPDATE', 'DELETE') then to_json(old) end,
    'after', case when tg_op in ('INSERT', 'UPDATE') then to_json(new) end
  ));
  return null;
end $$;

-- TRUNCATE fires no trigger for rows, so it needs its own. Its event has no rows. Each partition of
-- a table can be truncated alone, so each needs that trigger too.
create procedure watch_table(watched regclass) language plpgsql as $$
declare
  part regclass;
begin
  execute format('create or replace trigger audit after insert or update or delete on %s
                  for each row execute function note_change()', watched);
  for part in select watched union select relid from pg_partition_tree(watched) loop
    execute format('create or replace trigger audit_truncate after truncate on %s
                    for each statement execute function note_change()', part);
  end loop;
end $$;
