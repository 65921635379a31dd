/** The frame of the page. */
import { useEffect } from "preact/hooks";
import { HealthBar } from "../ui/health-bar.js";
import { Themes } from "../ui/theme.js";
import type { Outline } from "../views.js";
import { ActingAs } from "./acting-as.js";
import { useAnswer } from "./ask.js";
import { Data } from "./data/data.js";
import { Events } from "./data/events.js";
import { Endpoints } from "./endpoints.js";
import { FolderUsers, Governance } from "./governance.js";
import { Health } from "./health.js";
import { Sentence } from "./parts.js";
import { linkTo, route, secret } from "./route.js";

const HEALTH_EVERY_MS = 2_000;
const OUTLINE_EVERY_MS = 5_000;
const SECTIONS = {
  health: { label: "Health", icon: "M3 12h4l3-8 4 16 3-8h4" },
  events: { label: "Events", icon: "M4 6h1M9 6h11M4 12h1M9 12h11M4 18h1M9 18h11" },
  data: { label: "Data", icon: "M4 6a8 3 0 0 0 16 0A8 3 0 0 0 4 6v12a8 3 0 0 0 16 0V6M4 12a8 3 0 0 0 16 0" },
  governance: { label: "Governance", icon: "M3 9l9-5 9 5zM6 12v5M12 12v5M18 12v5M3 20h18" },
  users: { label: "Users", icon: "M8 8a4 4 0 0 0 8 0 4 4 0 0 0-8 0M4 21a8 6 0 0 1 16 0" },
  endpoints: { label: "Endpoints", icon: "M8 7l-5 5 5 5M16 7l5 5-5 5M13.5 5l-3 14" },
} as const;
const CONNECTING = { state: "busy", text: "Connecting", detail: "" } as const;

export function App() {
  if (secret.value !== "") return <Console key={secret.value} />;
  return (
    <main class="locked">
      <img src="/icon.svg" alt="" width="48" height="48" />
      <h1>This console is locked</h1>
      <p class="lead">
        Open the whole address that <code>sealane console</code> or <code>sealane dev</code> has printed. It ends with a
        secret, which is new at each start.
      </p>
    </main>
  );
}

function Console() {
  const { answer, problem } = useAnswer("health", HEALTH_EVERY_MS);
  const lost = problem === undefined ? undefined : ({ state: "bad", text: "No connection", detail: problem } as const);
  const { state, text, detail } = lost ?? answer ?? CONNECTING;
  const [wanted, item] = route.value;
  const outline = useAnswer("outline", OUTLINE_EVERY_MS).answer;
  const isFolder = outline?.isFolder === true;
  const sections = outline === undefined ? [] : sectionsOf(outline);
  const section = sections.find((name) => name === wanted) ?? sections[0];
  // The filters need an address that names their section.
  useEffect(() => {
    if (section === "events" && route.value[0] === wanted && wanted !== section) location.replace(linkTo(section));
  }, [section, wanted]);
  return (
    <div class="frame">
      <header class="side">
        <p class="brand">
          <img src="/icon.svg" alt="" width="28" height="28" />
          Sealane
        </p>
        <nav aria-label="Sections">
          {sections.map((name) => (
            <a key={name} href={linkTo(name)} aria-current={name === section ? "page" : undefined}>
              <svg viewBox="0 0 24 24" aria-hidden="true">
                <path d={SECTIONS[name].icon} />
              </svg>
              {SECTIONS[name].label}
            </a>
          ))}
        </nav>
        {outline && <ActingAs isFolder={isFolder} />}
        <Themes />
      </header>
      <div class="body">
        <HealthBar state={state} text={text} detail={<Sentence text={detail} />} />
        <main>
          {section === "health" && <Health health={lost ? undefined : answer} isFolder={isFolder} />}
          {section === "events" && <Events />}
          {section === "data" && <Data name={item} isFolder={isFolder} />}
          {section === "governance" && <Governance />}
          {section === "users" && <FolderUsers />}
          {section === "endpoints" && <Endpoints name={item} isFolder={isFolder} />}
        </main>
      </div>
    </div>
  );
}

/** The page opens on the first one. */
function sectionsOf({ isFolder, hasEvents, hasUsers }: Outline): readonly (keyof typeof SECTIONS)[] {
  const content = hasEvents ? (["events", "data"] as const) : (["data"] as const);
  if (!isFolder) return ["health", ...content, "governance", "endpoints"];
  return [...content, ...(hasUsers ? (["users"] as const) : []), "endpoints", "health"];
}
