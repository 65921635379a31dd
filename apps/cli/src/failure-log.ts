/** Shows a developer why the application has failed, where nodes run without a monitor. */
import type { NodeOptions } from "@sealane/node";

/** @returns the options that make nodes print each failure. */
export function failureLog(print: (line: string) => void): Pick<NodeOptions, "observer" | "observeTraffic"> {
  return {
    observeTraffic: false,
    observer(event) {
      if (event.type === "application-failed") print(`The application failed in ${event.what}: ${event.why}`);
      else if (event.type === "migration" && event.failure !== undefined)
        print(`The migration "${event.name}" failed: ${event.failure}`);
    },
  };
}
