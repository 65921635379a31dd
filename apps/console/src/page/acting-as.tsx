/** Says whose rights the console has. During development, it can take those of another user. */
import { ask, useAnswer } from "./ask.js";
import { Field, Text } from "./parts.js";

const EVERY_MS = 10_000;

export function ActingAs({ isFolder }: { readonly isFolder: boolean }) {
  const { answer } = useAnswer("identity", EVERY_MS);
  if (answer === undefined) return null;
  const { user, roles, isMember, choices, chosen } = answer;
  if (isFolder && user === null && choices.length === 0) return null;
  const choose = (name: string) => void ask("identity", { choose: name }).then(() => location.reload());
  return (
    <div class="acting">
      <p>
        <span class="caption">Acting as </span>
        {user === null ? isMember ? "a member, and no user" : "nobody" : <strong>{<Text shown={user} />}</strong>}{" "}
        {roles.map((role, at) => (
          <span key={at} class="tag">
            <Text shown={role} />
          </span>
        ))}
      </p>
      {choices.length > 1 && (
        <Field label="Switch user">
          <select value={chosen ?? ""} onChange={(event) => choose(event.currentTarget.value)}>
            {choices.map((name) => (
              <option key={name}>{name}</option>
            ))}
          </select>
        </Field>
      )}
    </div>
  );
}
