/** Whether writes commit, the nodes, the backup and the witnesses. */
import type { ComponentChildren } from "preact";
import { shortId } from "../ui/format.js";
import type { Health as HealthView, Node, Safeguard } from "../views.js";
import { useAnswer } from "./ask.js";
import { Sentence, Table, Time } from "./parts.js";

/** Each look lists the files of a backup, perhaps in a bucket. */
const SAFEGUARD_EVERY_MS = 30_000;
const UNITS = [
  [86_400, "d"],
  [3_600, "h"],
  [60, "min"],
] as const;
const CHECKING = { state: "unknown", text: "Checking…", detail: "" } as const;

export function Health({ health, isFolder }: { readonly health: HealthView | undefined; readonly isFolder: boolean }) {
  return (
    <div class="page">
      <h1>Health</h1>
      {health?.warnings.map((warning) => (
        <p key={warning} class="notice warn">
          <Sentence text={warning} />
        </p>
      ))}
      <div class="cards">
        <Card title="Writes" {...(health ?? CHECKING)}>
          {health?.committed && (
            <li>
              <span>Last commit</span> <span class="mono">{health.committed}</span>
            </li>
          )}
        </Card>
        <SafeguardCard title="Backup" name="backup" />
        <SafeguardCard title="Witnesses" name="witnesses" />
      </div>
      {!isFolder && <Nodes nodes={health?.nodes ?? []} />}
      <h2>Files</h2>
      {health && <Files {...health} />}
      {health?.nodes.map((node) => (
        <Files key={node.id} {...node} />
      ))}
      <p class="note">
        The scrub slowly searches all files for damage. To check every entry now, run <code>sealane ledger verify</code>
        .
      </p>
    </div>
  );
}

function Nodes({ nodes }: { readonly nodes: readonly Node[] }) {
  return (
    <>
      <h2>Nodes</h2>
      <Table name="Nodes" heads={["State", "Address", "Id", "Committed", "Holds", "Release", "Up for"]}>
        {nodes.map((node) => (
          <NodeRow key={node.id} node={node} />
        ))}
      </Table>
      {nodes.length === 0 ? (
        <p class="empty">No node has listed the nodes.</p>
      ) : (
        <p class="note">
          The primary puts writes in order, and the backups copy them. Under Committed, the number after the dot counts
          the entries that are final.
        </p>
      )}
    </>
  );
}

function SafeguardCard({ title, name }: { readonly title: string; readonly name: "backup" | "witnesses" }) {
  const { answer, problem } = useAnswer(name, SAFEGUARD_EVERY_MS);
  if (problem !== undefined) return <Card title={title} state="unknown" text="Unknown" detail={problem} />;
  return (
    <Card title={title} {...(answer ?? CHECKING)}>
      {answer?.facts.map(({ label, time }) => (
        <li key={label}>
          <bdi>{label}</bdi> {time === null ? <span class="fault">has not signed</span> : <Time ms={time} />}
        </li>
      ))}
    </Card>
  );
}

function Card(props: Omit<Safeguard, "facts"> & { readonly title: string; readonly children?: ComponentChildren }) {
  const { title, state, text, detail, children } = props;
  return (
    <section class="card" aria-label={title} data-state={state}>
      <h2>{title}</h2>
      <p class="verdict">
        <span class={`dot ${state}`} aria-hidden="true" />
        {text}
      </p>
      <p class="muted">
        <Sentence text={detail} />
      </p>
      <ul class="pairs">{children}</ul>
    </section>
  );
}

function NodeRow({ node }: { readonly node: Node }) {
  const { id, address, state, role, note, committed, release, uptimeMs } = node;
  return (
    <tr data-state={state}>
      <td>
        <span class={`dot ${state}`} aria-hidden="true" />
        <strong>{role}</strong>
        {note !== null && (
          <p class="muted">
            <Sentence text={note} />
          </p>
        )}
      </td>
      <td class="mono" data-head="Address">
        {address}
      </td>
      <td class="mono" data-head="Id" title={id}>
        {shortId(id)}
      </td>
      <td class="mono" data-head="Committed">
        {committed ?? "–"}
      </td>
      <td data-head="Holds">{holdsText(node)}</td>
      <td data-head="Release">{release ?? "–"}</td>
      <td data-head="Up for">{uptimeMs === null ? "–" : span(uptimeMs)}</td>
    </tr>
  );
}

function Files({ address, upkeep }: Partial<Pick<Node, "address" | "upkeep">>) {
  if (upkeep === undefined) return null;
  const { scrubbedMs, repair } = upkeep;
  return (
    <p>
      {address !== undefined && <span class="mono">{address} </span>}
      Last scrub: {scrubbedMs === null ? "none reported" : <Time ms={scrubbedMs} />}.
      {repair !== null && (
        <>
          {" "}
          Last repair: <bdi class="mono">{repair.what}</bdi> at <Time ms={repair.atMs} />.
        </>
      )}
    </p>
  );
}

/** A node in trouble may lack the newest entries. */
function holdsText({ firstSeqno, state }: Node): string {
  if (firstSeqno === null) return "–";
  return firstSeqno === 1 && state === "good" ? "all entries" : `from entry ${firstSeqno}`;
}

function span(ms: number): string {
  const [seconds, unit] = UNITS.find(([each]) => ms >= 2_000 * each) ?? [1, "s"];
  return `${Math.floor(ms / 1_000 / seconds)} ${unit}`;
}
