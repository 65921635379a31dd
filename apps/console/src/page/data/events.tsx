/** The appended events, the newest first. The log and the period also make a report. */
import { useMemo, useState } from "preact/hooks";
import type { Fields } from "../../views.js";
import { usePages } from "../ask.js";
import { Caller, Field, ListEnd, Time } from "../parts.js";
import { changeView, view } from "../route.js";
import { EvidenceView, useEvidence } from "./evidence.js";
import { Filters, filtersIn, Input, TimeField } from "./filters.js";
import { History } from "./history.js";
import { KeyButton } from "./keys.js";
import { UnverifiedNote } from "./notes.js";
import { ValueSummary } from "./summary.js";

/** An event is a record of the default application. */
const MAP = "records";

export function Events() {
  const { log, tag, caller, since, until, key } = view.value;
  // Each search asks again, because new events may have come.
  const [searches, setSearches] = useState(0);
  const fields = useMemo(
    () => ({ ...scopeOf(log), tag, caller, since, until }),
    [log, tag, caller, since, until, searches],
  );
  const events = usePages("events", fields);
  const subject = useMemo(() => (key === undefined ? undefined : { map: MAP, key }), [key]);
  const report = useEvidence("audit");
  // A verdict must not stand above the events of a later search.
  const [reported, setReported] = useState(0);
  const isFiltered = Object.values(fields).some((field) => field !== undefined);
  // On a phone, the form would push the events off the first screen.
  const [isUnfolded, setUnfolded] = useState(false);
  const search = (form: HTMLFormElement) => {
    const given = filtersIn(form);
    const period = { since: given.since, until: given.until };
    changeView({ log: given.log, ...period, tag: given.tag, caller: given.caller });
    setSearches(searches + 1);
    setUnfolded(true);
    return { ...scopeOf(given.log), ...period };
  };
  const saveReport = (form: HTMLFormElement | null) => {
    if (!form?.reportValidity()) return;
    report.save({ ...search(form), map: MAP });
    setReported(searches + 1);
  };
  return (
    <div class="page">
      <div class="title">
        <h1>Events</h1>
        <p class="muted">Newest first</p>
        {!isFiltered && (
          <button type="button" class="unfold" aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
            Filter or report
          </button>
        )}
      </div>
      <div class={isUnfolded || isFiltered ? undefined : "folded"}>
        <Filters label="Log" name="log" onApply={(_, form) => search(form)}>
          <Field label="Tag">
            <Input name="tag" type="search" shown={tag} />
          </Field>
          <Field label="Caller">
            <Input name="caller" type="search" shown={caller} />
          </Field>
          <TimeField label="From" name="since" />
          <TimeField label="Before" name="until" />
          <div class="bar">
            <button type="submit">Search</button>
            <button
              type="button"
              class="primary"
              aria-disabled={report.isBusy}
              onClick={(event) => saveReport(event.currentTarget.form)}
            >
              {report.isBusy ? "Verifying…" : "Get a report of all events"}
            </button>
          </div>
        </Filters>
      </div>
      {(caller ?? tag) !== undefined && (
        <p class="notice">
          A tag or a caller filters only this list. A report shows an auditor that nothing is missing, so it has all
          events of the log and the period.
        </p>
      )}
      <EvidenceView of={reported === searches || report.problem !== undefined ? report : {}} />
      <UnverifiedNote of={events.answer?.filter((item) => "key" in item)} />
      <ol class="events" aria-label="Events">
        {events.answer?.map((event) =>
          !("key" in event) ? (
            <li key={event.txId} class="restore">
              <p class="notice">
                The ledger was restored here. Events from <Time ms={event.from} /> to <Time ms={event.to} /> may be
                missing.
              </p>
            </li>
          ) : (
            <li key={event.key.id}>
              <div class="about">
                <p>
                  <strong>
                    <Time ms={event.time} />
                  </strong>
                </p>
                <p class="who">
                  <Caller caller={event.caller} />
                </p>
                <p class="key">
                  <KeyButton name={event.key} onOpen={({ id }) => changeView({ key: id })}>
                    <span class="word"> · Proof</span>
                  </KeyButton>
                </p>
              </div>
              <div>
                <ValueSummary of={event} />
                {event.isChanged && <p class="notice">Its record was changed or removed later. See its proof.</p>}
              </div>
            </li>
          ),
        )}
      </ol>
      <ListEnd of={events} empty="No event fits." further="Show older events" />
      {subject && <History name={undefined} subject={subject} onClose={() => changeView({ key: undefined })} />}
    </div>
  );
}

/** A log such as `acme/eu/` has no name, so people type its prefix, with the last slash. */
function scopeOf(typed: string | undefined): Fields {
  return typed?.endsWith("/") ? { prefix: typed } : { log: typed };
}
