/** Entry point `@sealane/node/internal`, for sibling packages. It is not promised. */

export { mayBePublic } from "./app/app-claim.js";
export { logApp } from "./app/log/log-app.js";
export { unknownRoleText } from "./app/log/roles.js";
export type { KeeperQuestion } from "./core/features/keeper/keeper.js";
export type { ApiRequest } from "./host/api/api-server.js";
export { backupSourceIn, noteBackupIn } from "./host/directory/backup-source.js";
export { entriesText } from "./host/directory/damage-list.js";
export { DataDir } from "./host/directory/data-dir.js";
export type { KeeperLine } from "./host/keeper-line.js";
export { keeperLineOf } from "./host/local-node.js";
export type { NodePorts, PortHandlers } from "./host/ports.js";
export { type RepairedFiles, repairFiles } from "./host/repair/repair-files.js";
export { FIRST_USER, servesLog } from "./host/served-log.js";
export { settingOf } from "./host/setting-file.js";
export { type Clock, pause } from "./host/shared/clock.js";
export {
  type BlockingDisk,
  type Environment,
  type FileStatus,
  type NodeRequest,
  type NodeResponse,
  systemEnvironment,
} from "./host/shared/environment.js";
export { settingsOf } from "./host/start/options.js";
export { isUsed, startWith } from "./host/start-node.js";
