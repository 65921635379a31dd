/** The page writes as one user, so that its proofs have a caller. Anyone else may still write. */
import { type App, type Authenticator, recordsApp } from "@sealane/node";

const HEADER = "x-demo-user";
const USER = "ada";

/** A real application checks a key, a certificate or a token here. */
const byHeader: Authenticator = {
  headers: [HEADER],
  identify: ({ headers }) => (headers[HEADER] === USER ? { id: USER, roles: [] } : undefined),
};

export const DEMO_HEADERS = { [HEADER]: USER };
export const demoApp: App = { ...recordsApp, authenticate: [byHeader], headers: [...recordsApp.headers, HEADER] };
