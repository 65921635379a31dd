import { z } from "zod";

/** The ledger never forgets, so an event has no personal data. */
export const Event = z.object({
  action: z.enum(["invoice.approved", "invoice.rejected"]),
  invoice: z.string().min(1).max(40),
  supplier: z.string().min(1).max(100),
  amount: z.object({ total: z.number().positive(), currency: z.literal("EUR") }),
  request: z.uuid(),
});
export type Event = z.infer<typeof Event>;

/** They stand in for the ids that your own sign-in gives its users. */
export const USERS: readonly string[] = ["ada", "grace"];
