/** A form for each endpoint of the application. */
import { CopyButton } from "../ui/copy-button.js";
import { elapsed } from "../ui/format.js";
import type { Endpoint } from "../views.js";
import { useAction, useAnswer } from "./ask.js";
import { indented } from "./json.js";
import { Field, filledIn, Problem, Progress, Sentence } from "./parts.js";
import { linkTo } from "./route.js";
import { Value } from "./value.js";

/** In development, the application changes while the page is open. */
const EVERY_MS = 5_000;
const NEEDS_APP = "The folder does not have the code of its application. Start the console with `--app FILE`.";

const nameOf = ({ method, path }: Endpoint): string => `${method} ${path}`;

export function Endpoints({ name, isFolder }: { readonly name: string | undefined; readonly isFolder: boolean }) {
  const loaded = useAnswer("endpoints", EVERY_MS);
  const { application = "", endpoints = [] } = loaded.answer ?? {};
  const chosen = endpoints.find((each) => nameOf(each) === name) ?? endpoints[0];
  return (
    <div class="split">
      <nav class="items" aria-label="Endpoints">
        <p class="caption">{application || "Endpoints"}</p>
        {endpoints.map((each) => (
          <a
            key={nameOf(each)}
            href={linkTo("endpoints", nameOf(each))}
            aria-current={each === chosen ? "page" : undefined}
          >
            <span class={`method ${each.method}`}>{each.method}</span> <bdi class="mono">{each.path}</bdi>
          </a>
        ))}
      </nav>
      <div class="page narrow">
        <h1>{chosen === undefined ? "Endpoints" : nameOf(chosen)}</h1>
        <Progress of={loaded} />
        {chosen !== undefined && <Trial key={nameOf(chosen)} endpoint={chosen} />}
        {loaded.answer?.endpoints.length === 0 && (
          <p class="empty">
            <Sentence text={isFolder ? NEEDS_APP : "The application has no endpoints."} />
          </p>
        )}
      </div>
    </div>
  );
}

function Trial({ endpoint }: { readonly endpoint: Endpoint }) {
  const { method, parameters, body, needsCaller } = endpoint;
  const { answer, problem, isBusy = false, run } = useAction("call");
  return (
    <>
      <p class="lead">
        {method === "GET"
          ? "This request only reads."
          : "This request writes to the real ledger, and stays in its history."}
        {needsCaller && " It needs a user."}
      </p>
      <form
        class="trial"
        onSubmit={(event) => {
          event.preventDefault();
          void run({ ...filledIn(event.currentTarget), endpoint: nameOf(endpoint) });
        }}
      >
        {parameters.map(({ place, name, isRequired, hint }) => (
          <Field key={`${place}.${name}`} label={isRequired ? name : `${name} (optional)`}>
            <input name={`${place}.${name}`} required={isRequired} placeholder={hint} autocomplete="off" />
          </Field>
        ))}
        {body !== null && (
          <div class="wide">
            <Field label="Body">
              <textarea
                name="body"
                class="mono"
                rows={7}
                required
                spellcheck={false}
                defaultValue={indented(body.example)}
              />
            </Field>
            <details>
              <summary>Schema of the body</summary>
              <Value shown={{ text: body.schema, form: "text" }} />
            </details>
          </div>
        )}
        <details class="wide">
          <summary>Headers</summary>
          <Field label="One on each line. They replace those of the console.">
            <textarea
              name="headers"
              class="mono"
              rows={2}
              spellcheck={false}
              autocomplete="off"
              placeholder="x-api-key: …"
            />
          </Field>
        </details>
        <div class="wide">
          <button type="submit" class="primary" aria-disabled={isBusy}>
            {isBusy ? "Waiting for the service…" : "Send"}
          </button>
        </div>
      </form>
      <Problem text={problem} />
      <div role="status">
        {answer !== undefined && (
          <section class="card outcome" aria-label="Answer">
            <div class="bar">
              <span class={answer.isSuccess ? "tag good" : "tag bad"}>{answer.title}</span>
              <span class="muted">{elapsed(answer.elapsedMs)}</span>
              {answer.isSuccess && !answer.body.isCut && <CopyButton text={answer.body.text} />}
            </div>
            {answer.isSuccess ? (
              <Value shown={answer.body} />
            ) : (
              <p>
                <Sentence text={answer.body.text} />
              </p>
            )}
          </section>
        )}
      </div>
    </>
  );
}
