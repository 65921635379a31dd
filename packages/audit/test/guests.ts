/** A shop whose orders can be without a customer. Each order has a street of its own. */
import { expect } from "vitest";

export const tables = { customers: { person: "id" }, orders: { person: "customer" } };
export const ALL = { withoutPerson: "erase" };

export async function leftBy(audit, options = {}, person = "17") {
  const left = [];
  await audit
    .erase(person, { kind: "customers", ...options, onReport: (report) => left.push(...report.left) })
    .catch((error) => expect(error.code, error.message).toBe("incomplete"));
  return left.map(({ why }) => why);
}

export async function streetsIn(owner) {
  const { rows } = await owner.query("select string_agg(e::text, '') as text from sealane_audit.events as e");
  return [...new Set(rows[0].text.match(/\w+(?= Street)/g))].sort();
}

/** Makes one case for each combination of these values. */
export const combine = (choices) =>
  Object.entries(choices).reduce(
    (cases, [name, values]) => cases.flatMap((each) => values.map((value) => ({ ...each, [name]: value }))),
    [{}],
  );
