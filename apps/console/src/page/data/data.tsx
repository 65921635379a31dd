/** The maps of the service: their keys now or at an earlier time, and their changes. */
import { useEffect, useMemo, useState } from "preact/hooks";
import { whole } from "../../ui/format.js";
import { Segments } from "../../ui/segments.js";
import type { Key, Maps } from "../../views.js";
import { useAnswer } from "../ask.js";
import { Progress } from "../parts.js";
import { changeView, linkTo, route, view } from "../route.js";
import { Changes } from "./changes.js";
import { History } from "./history.js";
import { KeptFile } from "./kept-file.js";
import { Keys } from "./keys.js";

const EVERY_MS = 5_000;
const TABS = [
  { value: "keys", label: "Keys" },
  { value: "changes", label: "Changes" },
] as const;
/** The service keeps its own tables in these maps. */
const OF_SERVICE = /^public:(ccf|sealane)\./;

export function Data({ name, isFolder }: { readonly name: string | undefined; readonly isFolder: boolean }) {
  const loaded = useAnswer("maps", EVERY_MS);
  const { maps = [], hidden = 0 } = loaded.answer ?? {};
  const own = maps.filter((map) => !OF_SERVICE.test(map.name));
  const chosen = name === undefined ? own[0] : maps.find((map) => map.name === name);
  const advice = isFolder ? "What it writes will show here." : "Try one of its endpoints.";
  const item = (map: Maps["maps"][number]) => (
    <a key={map.name} href={linkTo("data", map.name)} aria-current={map === chosen ? "page" : undefined}>
      <bdi>{map.label}</bdi> <span class="count">{whole(map.size)}</span>
    </a>
  );
  return (
    <div class="split">
      <nav class="items" aria-label="Maps">
        <p class="caption">Maps</p>
        {own.map(item)}
        {!isFolder && own.length < maps.length && (
          <details open={name !== undefined && OF_SERVICE.test(name) ? true : undefined}>
            <summary class="caption">Of the service</summary>
            {maps.filter((map) => !own.includes(map)).map(item)}
          </details>
        )}
      </nav>
      <div class="page">
        {chosen === undefined ? <h1>Data</h1> : <MapView key={chosen.name} map={chosen} />}
        <Progress of={loaded} />
        {loaded.answer !== undefined && chosen === undefined && (name !== undefined || hidden === 0) && (
          <p class="empty">
            {name === undefined
              ? `The application has written nothing yet. ${advice}`
              : "You can see no map with this name."}
          </p>
        )}
        {hidden > 0 && (
          <p class="notice">
            {hidden === 1 ? "1 private map is" : `${whole(hidden)} private maps are`} hidden. To see more, name who may
            see them with <code>browse</code> in <code>defineApp</code>, and start the console as such a user.
          </p>
        )}
        <KeptFile />
      </div>
    </div>
  );
}

function MapView({ map }: { readonly map: Maps["maps"][number] }) {
  const { key } = view.value;
  const tab = view.value.tab === "changes" ? "changes" : "keys";
  const [opened, setOpened] = useState<Key>();
  const subject = useMemo(() => (key === undefined ? undefined : { map: map.name, key }), [map.name, key]);
  // The first map has an address without its name, and another one may become the first.
  useEffect(() => {
    if (route.value[1] === undefined) location.replace(linkTo("data", map.name));
  });
  const open = (name: Key) => {
    setOpened(name);
    changeView({ key: name.id });
  };
  const moveTo = (at: string) => changeView({ at, tab: undefined, key: undefined, index: undefined });
  const choose = (chosen: string) =>
    changeView({ tab: chosen === "keys" ? undefined : chosen, index: undefined, prefix: undefined });
  return (
    <>
      <div class="heading">
        <h1>
          <bdi>{map.label}</bdi>
        </h1>
        <span class="tag">{map.isPublic ? "public" : "private"}</span>
        <span class="muted">{map.size === 1 ? "1 key" : `${whole(map.size)} keys`}</span>
        <Segments label="Show" choices={TABS} chosen={tab} onChoose={choose} />
      </div>
      {tab === "keys" && <Keys map={map.name} indexes={map.indexes ?? []} onOpen={open} />}
      {tab === "changes" && <Changes map={map.name} onOpen={open} onMove={moveTo} />}
      {subject && (
        <History
          name={opened?.id === key ? opened : undefined}
          subject={subject}
          onMove={moveTo}
          onClose={() => changeView({ key: undefined })}
        />
      )}
    </>
  );
}
