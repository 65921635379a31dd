/** A value in a list. Each field has its name above it, so values of any shape can share a list. */
import { whole } from "../../ui/format.js";
import type { Summary } from "../../views.js";
import { Text } from "../parts.js";

export function ValueSummary({ of: { value, members, moreMembers = 0 } }: { readonly of: Summary }) {
  if (members === undefined) {
    return (
      <p class="mono">
        <Text shown={value} />
      </p>
    );
  }
  return (
    <>
      <dl class="summary">
        {members.map((member, at) => (
          <div key={at}>
            <dt>
              <Text shown={member.name} />
            </dt>
            <dd class="mono">
              <Text shown={member.value} />
            </dd>
          </div>
        ))}
      </dl>
      {moreMembers > 0 && <p class="note">and {whole(moreMembers)} more. Open the key to see all fields.</p>}
    </>
  );
}
