/** The command `sealane`, bundled as in the package. `pnpm build` makes it. */
export const SEALANE: string;
/** Debian keeps the sources of Go's libraries here. */
export const GOPATH: string;
/** Returns the path of a program of the list in `programs.js`. Throws if it is missing. */
export function program(name: string): string;
/** Fails the test file that calls it, unless all these programs are there. */
export function need(...names: string[]): void;
