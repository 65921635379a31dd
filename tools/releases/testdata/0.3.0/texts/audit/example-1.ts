import { type AuditOptions, attach } from "@sealane/audit";

export async function problemsOf(options: AuditOptions) {
  const audit = await attach({ ...options, relay: false });
  const { findings } = await audit.check().finally(() => audit.close());
  return findings;
}
