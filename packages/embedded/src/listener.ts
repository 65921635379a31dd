/** Calls a function of the program from the background, where an error would end the process. */
import { errorMessage } from "@sealane/wire";

/** The first failure becomes a warning of the process. The function is still called afterwards. */
export function listener<T>(name: string, listen: (event: T) => unknown): (event: T) => void {
  let hasWarned = false;
  const warn = (error: unknown): void => {
    if (!hasWarned) process.emitWarning(`"${name}" has thrown: ${errorMessage(error)}`, "Sealane");
    hasWarned = true;
  };
  return (event) => {
    try {
      const result = listen(event);
      if (result instanceof Promise) result.catch(warn);
    } catch (error) {
      warn(error);
    }
  };
}
