/** Takes the outputs of a part one by one until none is left. Handling one may add more. */
export function* outputsOf<O>(part: { pollOutput(): O | undefined }): Generator<O, void> {
  for (let output = part.pollOutput(); output !== undefined; output = part.pollOutput()) yield output;
}
