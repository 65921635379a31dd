/**
 * Entry point `@sealane/node/testing`: a whole service on this machine, for the tests of an
 * application.
 */
export type { TestUser } from "./core/index.js";
export { freePorts } from "./host/shared/free-ports.js";
export { type Cluster, type ClusterOptions, startCluster } from "./host/start-cluster.js";
