/** The steps around the current one: a line for each node, an arrow for each message, and words. */
import type { Step } from "../recording/recording.js";
import { at, followed, goTo, isPlaying, type Message, messages, nodes, place, recording, visible } from "./store.js";
import { time, words } from "./words.js";

const BEFORE = 9;
const AFTER = 4;
const ROW = 44;
const LANE = 34;

export function Steps() {
  const run = recording.value;
  if (run === undefined) return null;
  const first = Math.max(0, Math.min(place.value - BEFORE, visible.value.length - BEFORE - AFTER - 1));
  const rows = visible.value.slice(first, first + BEFORE + AFTER + 1);
  const current = run.steps[at.value];
  const message = current !== undefined && "id" in current ? current.id : undefined;
  return (
    <section class="steps" aria-label="Steps">
      <p class="names" aria-hidden="true">
        {nodes.value.map((_, node) => (
          <span key={node}>{node}</span>
        ))}
      </p>
      <div class="rows" style={{ "--lanes": `${nodes.value.length * LANE}px` }}>
        <Lanes rows={rows} first={first} />
        <ol>
          {rows.map((index, row) => {
            const step = run.steps[index];
            if (step === undefined) return null;
            const isLast = index === run.steps.length - 1 && run.violation !== undefined;
            return (
              <li
                key={index}
                class={`${step.type}${first + row > place.value ? " later" : ""}${isLast ? " broken" : ""}`}
              >
                <button
                  type="button"
                  aria-current={first + row === place.value ? "step" : undefined}
                  onClick={() => {
                    isPlaying.value = false;
                    goTo(first + row);
                  }}
                >
                  <span class="at">{time(step.atMs)}</span>
                  <span class="words">{words(step, run, messages.value)}</span>
                </button>
              </li>
            );
          })}
        </ol>
      </div>
      <div class="follow">
        {followed.value !== undefined ? (
          <button type="button" onClick={() => (followed.value = undefined)}>
            Show all steps
          </button>
        ) : (
          <button type="button" disabled={message === undefined} onClick={() => (followed.value = message)}>
            Follow this message
          </button>
        )}
      </div>
    </section>
  );
}

interface Rows {
  /** Positions in the recording. */
  readonly rows: readonly number[];
  /** The position of the first row among the visible steps. */
  readonly first: number;
}

function Lanes({ rows, first }: Rows) {
  const steps = recording.value?.steps ?? [];
  const count = nodes.value.length;
  const x = (node: number) => (node + 0.5) * LANE;
  const y = (row: number) => (row + 0.5) * ROW;
  /** The row of a step; outside the picture for others. */
  const rowOf = (index: number) => visible.value.indexOf(index) - first;
  const height = rows.length * ROW;
  const shown = new Set<Message>();
  for (const index of rows) {
    const step = steps[index];
    const message = step !== undefined && "id" in step ? messages.value.get(step.id ?? -1) : undefined;
    if (message !== undefined) shown.add(message);
  }
  return (
    <svg class="lanes" width={count * LANE} height={height} aria-hidden="true">
      <defs>
        <marker
          id="head"
          viewBox="0 0 8 8"
          refX="7"
          refY="4"
          markerWidth="7"
          markerHeight="7"
          orient="auto-start-reverse"
        >
          <path d="M0 0 8 4 0 8z" />
        </marker>
      </defs>
      {Array.from({ length: count }, (_, node) => (
        <line key={node} class="lane" x1={x(node)} x2={x(node)} y1="0" y2={height} />
      ))}
      {[...shown].map(({ sent, from, to }) => {
        const start = x(sent.node);
        const end = x(sent.to);
        const tip = to === undefined ? `${(start + end) / 2} ${y(rowOf(from) + 0.5)}` : `${end} ${y(rowOf(to))}`;
        const name = `message ${sent.what}${to === undefined ? " lost" : ""}`;
        return <path key={sent.id} class={name} d={`M${start} ${y(rowOf(from))}L${tip}`} />;
      })}
      {rows.map((index, row) => {
        const step = steps[index];
        return step === undefined || !("node" in step) ? null : (
          <circle key={index} class={dotName(step)} cx={x(step.node)} cy={y(row)} r={step.type === "state" ? 6 : 4} />
        );
      })}
    </svg>
  );
}

function dotName(step: Step): string {
  return `dot ${step.type}${step.type === "state" ? ` ${step.role}` : ""}`;
}
