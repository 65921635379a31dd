/** Opens a publisher whose ledger and log may be in any kind of store. */
import { openOwnStore, type StoreLocation } from "../store/open-store.js";
import { openPublisherWith, type Publisher, type PublisherOptionsWith } from "./publisher.js";

export interface PublisherOptions extends PublisherOptionsWith<StoreLocation> {}

/**
 * @throws {OperateError}. A wrong option makes no key.
 * @example
 * const publisher = await openPublisher({ ledger: "node0", to: "log", stateDir: "publisher", origin });
 */
export function openPublisher(options: PublisherOptions): Promise<Publisher> {
  return openPublisherWith(openOwnStore, options);
}
