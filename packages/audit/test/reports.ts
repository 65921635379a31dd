/** What the tests of `erase` look at. */

/** Returns the report, and the code of the error if there is one. */
export async function erased(audit, person: string, options = {}) {
  const result = {};
  await audit
    .erase(person, { ...options, onReport: (report) => Object.assign(result, report) })
    .catch(({ code, message }) => Object.assign(result, { code, message }));
  return result;
}

export async function contentOf({ owner }): Promise<string> {
  return (await owner.query("select string_agg(concat(before, after), ' ') as text from sealane_audit.events")).rows[0]
    .text;
}
