/**
 * What nodes say about their release, and what an upgrade of their service waits for
 * (docs/spec/node.md §7). During an upgrade, nodes of different releases read these documents. So
 * they may have fields that this release does not know.
 */
import { documentParser, NodeIdText, type Parser } from "./document.js";
import { NODES_MAX } from "./join.js";
import { boolean, integer, list, nullable, openObject, optional, type TypeOf, text } from "./shape.js";

const RELEASE_CHARS_MAX = 64;
const NAME_CHARS_MAX = 200;
const APP_NAME_CHARS_MAX = 1_000;
const APP_NAMES_MAX = 100;
const FAILURE_CHARS_MAX = 1_000;

/** The number of a set of formats. */
const FormatsNumber = integer(1);

const NodeRelease = openObject({
  /** The release of Sealane that the node runs, such as "0.2.0". */
  release: text(RELEASE_CHARS_MAX),
  /** The newest formats that the node can use. */
  formats: FormatsNumber,
  /** A release must know these formats to start in this node's directory. */
  boundTo: FormatsNumber,
  /** How many migrations the node's application has. */
  migrations: integer(),
  /** False if its application does not fit the ledger. Otherwise it is absent. */
  canLead: optional(boolean),
});
export type NodeRelease = TypeOf<typeof NodeRelease>;

const UpgradeState = openObject({
  /** The formats that the service uses. */
  formats: FormatsNumber,
  /** The trusted nodes. `release` is null for a node that has not said lately what it runs. */
  nodes: list(openObject({ id: NodeIdText, release: nullable(NodeRelease) }), NODES_MAX),
  /** Newer formats that the service will use, or null if no node knows newer ones. */
  next: nullable(
    openObject({
      formats: FormatsNumber,
      /** The nodes that cannot use them yet, or have not said so. */
      waitsFor: list(NodeIdText, NODES_MAX),
      /** Once there are no such nodes, the time until the service uses the new formats. */
      inMs: integer(),
    }),
  ),
  application: openObject({
    /** How many migrations are complete and committed. */
    migrations: integer(),
    /** The migration that runs now, or that has failed. */
    current: nullable(text(NAME_CHARS_MAX)),
    /** Where to read why it has failed. In development, the reason itself. */
    failure: nullable(text(FAILURE_CHARS_MAX)),
  }),
});
export type UpgradeState = TypeOf<typeof UpgradeState>;

const Binding = openObject({ bindTo: FormatsNumber });
/** The answer to a `NodeRelease`: the node must bind its directory to these formats. */
export type Binding = TypeOf<typeof Binding>;

const JoinerApp = openObject({
  /** The name, and then the former ones. Absent if the default one was asked for by name. */
  names: optional(list(text(APP_NAME_CHARS_MAX), APP_NAMES_MAX, 1)),
  migrations: integer(),
});
/** What a joiner says about its application. */
export type JoinerApp = TypeOf<typeof JoinerApp>;

/** The nodes whose application does not fit the ledger, as far as they have said. */
export function unableToLead(upgrade: UpgradeState | undefined): readonly string[] {
  // A release before 0.6.0 says only how many migrations it has.
  const isUnable = ({ canLead, migrations }: NodeRelease): boolean =>
    canLead === false || migrations < (upgrade?.application.migrations ?? 0);
  return upgrade?.nodes.flatMap(({ id, release }) => (release !== null && isUnable(release) ? id : [])) ?? [];
}

export const parseJoinerApp: Parser<JoinerApp> = documentParser("application of a joiner", JoinerApp);
export const parseNodeRelease: Parser<NodeRelease> = documentParser("release of a node", NodeRelease);
export const parseUpgradeState: Parser<UpgradeState> = documentParser("state of an upgrade", UpgradeState);
export const parseBinding: Parser<Binding> = documentParser("binding", Binding);
