/** Keeps the bookmark of `check` (bookmark.ts). */
import { OWN_PATH } from "./settings.js";

export const BOOKMARK_TABLE = `
  create table sealane_audit.bookmark (one boolean primary key default true check (one), content text not null);`;

export const CHECKING = `
  -- If another check has ended meanwhile, its bookmark stays, unless that would hide findings.
  create function sealane_audit.move_bookmark(earlier text, later text, has_findings boolean) returns void
  language sql security definer ${OWN_PATH} as $$
    insert into bookmark as own (content) values (later) on conflict (one) do update set content =
      case when own.content = earlier then later when has_findings then to_json(gen_random_uuid())::text else own.content end
  $$;`;
