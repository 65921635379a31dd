/** Open ballots, members and users. Members sign in a terminal, where their keys are. */
import { CopyButton } from "../ui/copy-button.js";
import { shortId } from "../ui/format.js";
import type { Ballot } from "../views.js";
import { useAnswer, usePages } from "./ask.js";
import { ListEnd, Progress, Table, Text, Time } from "./parts.js";

const EVERY_MS = 5_000;
const ALL = {};

export function Governance() {
  const loaded = useAnswer("governance", EVERY_MS);
  const { answer } = loaded;
  return (
    <div class="page">
      <h1>Governance</h1>
      <Progress of={loaded} />
      {answer !== undefined && (
        <>
          <h2>Open ballots</h2>
          {answer.ballots.length === 0 && <p class="empty">No ballot is open.</p>}
          {answer.ballots.map((ballot) => (
            <BallotCard key={ballot.id} ballot={ballot} />
          ))}
          <h2>Members</h2>
          <Lines lines={answer.rules} />
          <Table name="Members" heads={["Name", "Id", "Recovery"]}>
            {answer.members.map(({ id, name, hasShare }) => (
              <tr key={id}>
                <td>
                  {name === null ? (
                    <i class="muted" title="Vote for one with: sealane member name">
                      no name
                    </i>
                  ) : (
                    <strong>
                      <Text shown={name} />
                    </strong>
                  )}
                </td>
                <td class="mono">{id}</td>
                <td>{hasShare ? "has a share" : "no share"}</td>
              </tr>
            ))}
          </Table>
          <h2>Users</h2>
          <Users key={answer.ballots.map(({ id }) => id).join()} />
        </>
      )}
    </div>
  );
}

export function FolderUsers() {
  return (
    <div class="page">
      <h1>Users</h1>
      <Users />
    </div>
  );
}

function BallotCard({ ballot: { id, change, effects, votes, missing } }: { readonly ballot: Ballot }) {
  const command = `sealane ballot sign ${id}`;
  return (
    <article class="card ballot">
      <span class="tag warn">{missing}</span>
      <h3>This ballot is to {change}</h3>
      <Lines lines={effects} />
      <ul class="pairs">
        {votes.map(({ memberId, name, signedAtMs }) => (
          <li key={memberId}>
            <span>
              Signed by {name && <Text shown={name} />}{" "}
              <span class="mono" title={memberId}>
                {shortId(memberId)}
              </span>
            </span>
            <Time ms={signedAtMs} />
          </li>
        ))}
      </ul>
      <div class="command">
        <code>{command}</code>
        <CopyButton text={command} />
      </div>
    </article>
  );
}

/** Shows lines of the form `label: text`. */
function Lines({ lines }: { readonly lines: readonly string[] }) {
  return (
    <dl class="fields">
      {lines.map((line) => (
        <div key={line}>
          <dt>{line.slice(0, line.indexOf(":"))}</dt>
          <dd>{line.slice(line.indexOf(":") + 1).trim()}</dd>
        </div>
      ))}
    </dl>
  );
}

function Users() {
  const users = usePages("users", ALL);
  return (
    <>
      <Table name="Users" heads={["Id", "Roles", "Proves itself with"]}>
        {users.answer?.map(({ id, roles, credentials }) => (
          <tr key={`${id.form} ${id.text}`}>
            <td>
              <strong>
                <Text shown={id} />
              </strong>
            </td>
            <td>
              {roles.map((role, at) => (
                <span key={at} class="tag">
                  <Text shown={role} />
                </span>
              ))}
            </td>
            <td>
              {credentials.map(({ type, until }, at) => (
                <p key={at}>
                  {type === "api-key" ? "an API key" : "a certificate"}
                  {until !== null && (
                    <>
                      , until <Time ms={until} />
                    </>
                  )}
                </p>
              ))}
            </td>
          </tr>
        ))}
      </Table>
      <ListEnd of={users} empty="The service lists no users." />
    </>
  );
}
