/** The shell for which the command prints other commands. */
import { type UserShell, userShell } from "@sealane/wire/internal";

export const shell: UserShell = userShell(process);
