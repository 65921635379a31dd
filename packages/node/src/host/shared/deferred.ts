/** A promise with its resolvers, whose rejection nobody has to wait for. */
export class Deferred<T> {
  readonly promise: Promise<T>;
  resolve!: (value: T) => void;
  reject!: (reason: Error) => void;

  constructor() {
    this.promise = new Promise((resolve, reject) => {
      this.resolve = resolve;
      this.reject = reject;
    });
    // Without this, a rejection that nobody waits for would end the process.
    this.promise.catch(() => {});
  }
}
