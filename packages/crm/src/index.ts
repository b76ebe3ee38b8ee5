/** The resource manager: cluster configuration, controller, fencing, alerts. */
export { PROGRAM_NAMES } from './agent-programs/answer-program.ts';
export type { Effects, Input, ManagerCoreOptions } from './effects.ts';
export { deliverAlert } from './io/alerts.ts';
export { type ManagerEnd, type ManagerOptions, type RunningManager, startManager } from './io/manager.ts';
export { listenForPrograms } from './io/program-socket.ts';
export { readResourceLog } from './io/read-resource-log.ts';
export { MANAGER_GROUP } from './io/ring-session.ts';
export { ManagerCore } from './manager-core.ts';
export type * from './ports.ts';
export type { ReplicatedCopy } from './replicated/messages/agent-messages.ts';
