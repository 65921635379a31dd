/** Entry point `@sealane/transport/testing` of 0.1.0: the vitest tests of every transport. */
export {
  /** @deprecated Copy the suite into your own tests. */
  transportConformance,
} from "../testing/conformance.js";
export {
  /** @deprecated Copy it into your own tests. */
  type OpenOptions,
  /** @deprecated Copy it into your own tests. */
  TestNode,
  /** @deprecated Copy it into your own tests. */
  type TransportFactory,
  /** @deprecated Copy it into your own tests. */
  type TransportFixture,
  /** @deprecated Copy it into your own tests. */
  type TransportUnderTest,
  /** @deprecated Copy it into your own tests. */
  testId,
} from "../testing/test-node.js";
