import { z } from "zod";

/** The ledger never forgets, so an event has only the digest of a name and an address. */
export const Event = z.object({
  action: z.enum(["invoice.approved", "invoice.rejected"]),
  invoice: z.string().min(1).max(40),
  supplier: z.string().min(1).max(100),
  amount: z.object({ total: z.number().positive(), currency: z.literal("EUR") }),
  details: z.object({ hmacSha256: z.string() }),
});
export type Event = z.infer<typeof Event>;

/** They stand in for the users of your own sign-in. */
export const USERS: readonly string[] = ["Ada Lovelace", "Grace Hopper"];
