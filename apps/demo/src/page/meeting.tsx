/** The sequence diagram: what two nodes have said to each other, from the first request on. */

import { computed, effect, signal } from "@preact/signals";
import { Segments } from "@sealane/console/ui";
import { type MeetingView, nodeName, pairName, STEP_KINDS, type StepKind, type StepView } from "../server/feed.js";
import { effectCommands } from "./commands.js";
import { preciseClock } from "./format.js";
import { Legend, Parts } from "./parts.js";
import { meetings, nodeAt, post, primary } from "./store.js";
import { showCommands } from "./terminal.js";
import { stepWords } from "./words.js";

/** `keys` is no message: both nodes compute their keys by themselves. */
type RowKind = StepKind | "keys";
const ROWS = STEP_KINDS.flatMap((kind): RowKind[] => (kind === "final" ? [kind, "keys"] : [kind]));

const SPEEDS = [
  { label: "Slow", value: 3_000 },
  { label: "Normal", value: 900 },
  { label: "As it was", value: 0 },
] as const;

const everyMs = signal<number>(SPEEDS[1].value);
/** The two nodes that the visitor looks at. */
const chosen = signal<string | null>(null);
/** How many rows are visible. The others follow one by one. */
const revealed = signal(ROWS.length);
const opened = signal<RowKind | null>(null);
const repeating = signal(false);

const present = computed(() =>
  meetings.value.filter(({ a, b }) => nodeAt(a) !== undefined && nodeAt(b) !== undefined).sort(byName),
);
const shown = computed(() => present.value.find((meeting) => pairName(meeting) === chosen.value) ?? present.value[0]);

/** Plays each new exchange with the primary. Those from before the page opened are simply there. */
export function followMeetings(): void {
  let known: ReadonlyMap<string, number> | undefined;
  effect(() => {
    const numbers = new Map(meetings.value.map((meeting) => [pairName(meeting), meeting.number]));
    const fresh = meetings.value.find(
      (meeting) => known !== undefined && known.get(pairName(meeting)) !== meeting.number && hasPrimary(meeting),
    );
    if (meetings.value.length > 0) known = numbers;
    if (fresh !== undefined) {
      chosen.value = pairName(fresh);
      play();
    }
  });
}

let timer: ReturnType<typeof setTimeout> | undefined;

function play(): void {
  clearTimeout(timer);
  const pauseMs = matchMedia("(prefers-reduced-motion: reduce)").matches ? 0 : everyMs.peek();
  revealed.value = pauseMs === 0 ? ROWS.length : 1;
  const next = () => {
    if (revealed.value >= ROWS.length) return;
    revealed.value += 1;
    timer = setTimeout(next, pauseMs);
  };
  timer = setTimeout(next, pauseMs);
}

/** A restarted node has lost its keys. So the same two nodes must exchange new ones. */
async function repeat({ a, b }: MeetingView): Promise<void> {
  if (repeating.value) return;
  repeating.value = true;
  const path = `/api/nodes/${primary.value?.index === b ? a : b}/rekey`;
  showCommands(effectCommands);
  await post(path);
  repeating.value = false;
}

export function Meeting() {
  const meeting = shown.value;
  return (
    <section id="keys" aria-labelledby="keys-title">
      <h2 id="keys-title">How two nodes come to trust each other</h2>
      <p class="lead">
        These are the messages that really passed, in their order. Open one to see who signed it, and which of its bytes
        the network can read.
      </p>
      <div class="bar">
        <label>
          Between{" "}
          <select value={meeting && pairName(meeting)} onChange={(event) => (chosen.value = event.currentTarget.value)}>
            {present.value.map((one) => (
              <option key={pairName(one)} value={pairName(one)}>
                {nodeName(one.a)} and {nodeName(one.b)}
              </option>
            ))}
          </select>
        </label>
        <Segments label="Speed" choices={SPEEDS} chosen={everyMs.value} onChoose={(ms) => (everyMs.value = ms)} />
        <button
          type="button"
          aria-disabled={repeating.value || meeting === undefined}
          onClick={() => meeting && void repeat(meeting)}
        >
          {repeating.value ? "Dropping the keys…" : "Drop the keys and play it again"}
        </button>
      </div>
      <Legend />
      {meeting !== undefined && <Diagram meeting={meeting} />}
    </section>
  );
}

function Diagram({ meeting }: { readonly meeting: MeetingView }) {
  const { a, b, number, steps } = meeting;
  return (
    <div class="diagram" data-meeting={`${pairName(meeting)}.${number}`}>
      <div class="ends">
        <End index={a} />
        <End index={b} />
      </div>
      <ol>
        {ROWS.map((kind, index) => (
          <Row
            key={kind}
            kind={kind}
            step={steps.find((step) => step.kind === kind)}
            meeting={meeting}
            isVisible={index < revealed.value}
          />
        ))}
      </ol>
    </div>
  );
}

function End({ index }: { readonly index: number }) {
  const role = nodeAt(index)?.role;
  return (
    <p>
      <strong>{nodeName(index)}</strong>
      <span>{role === "none" ? "down" : role}</span>
    </p>
  );
}

interface RowProps {
  readonly kind: RowKind;
  readonly step: StepView | undefined;
  readonly meeting: MeetingView;
  readonly isVisible: boolean;
}

function Row({ kind, step, meeting: { a, b, steps }, isVisible }: RowProps) {
  const hasKeys = kind === "keys" && steps.some((one) => one.kind === "confirm");
  const happened = isVisible && (step !== undefined || hasKeys);
  const { title, explanation } = stepWords(kind, step ?? { from: a, to: b });
  const isOpen = happened && opened.value === kind;
  const direction = step === undefined ? "none" : step.to === a ? "to-left" : "to-right";
  const isFromMember = step?.from === null;
  return (
    <li class={`${happened ? "" : "is-missing"} ${kind}`} data-step={kind} data-happened={happened}>
      <button
        type="button"
        aria-expanded={isOpen}
        aria-disabled={!happened}
        onClick={() => {
          if (happened) opened.value = isOpen ? null : kind;
        }}
      >
        <span class="title">{title}</span>
        <span
          class={`arrow ${direction} ${isJoining(kind) ? "encrypted" : ""} ${isFromMember ? "from-member" : ""}`}
          aria-hidden="true"
        />
      </button>
      {isOpen && (
        <div class="detail">
          {explanation.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
          {step !== undefined && (
            <>
              <Parts parts={step.parts} />
              <p class="hint">{preciseClock(step.atMs)}</p>
            </>
          )}
        </div>
      )}
    </li>
  );
}

function isJoining(kind: RowKind): boolean {
  return kind === "join-request" || kind === "ballot" || kind === "join-answer";
}

function hasPrimary({ a, b }: MeetingView): boolean {
  const index = primary.peek()?.index;
  return a === index || b === index;
}

function byName(one: MeetingView, other: MeetingView): number {
  return one.a - other.a || one.b - other.b;
}
