/**
 * Lets `handleFrame` of one channel return a boolean, as in 0.1.0. Programs of that release write
 * `if (channel.handleFrame(…))`. Every verdict is truthy, so they would take garbage for a proof.
 * Only these programs pass the option `version`.
 */
export function withBooleanVerdict<T extends { handleFrame(...args: never[]): string }>(channel: T): T {
  const handleFrame = channel.handleFrame.bind(channel);
  return Object.assign(channel, { handleFrame: (...args: never[]) => handleFrame(...args) === "authentic" });
}
