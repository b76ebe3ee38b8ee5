/**
 * The host checks behind `nyxctl doctor`: collect facts about each host, report problems, and suggest commands that fix
 * them.
 */
export { FINDING_KINDS } from './core/findings.ts';
export { outageCost } from './core/outage-cost.ts';
export type { HostCheckContext } from './io/collect-host-facts.ts';
export { allDrbdPaths, drbdPathsOf } from './io/drbd-handlers.ts';
export { examineAlone } from './io/examine-alone.ts';
export { DOCTOR_GROUP, Examiner, type ExaminerOptions } from './io/examiner.ts';
export { hostFiles } from './io/host-files.ts';
export { addressesHere } from './io/host-networks.ts';
export { agentsBy } from './io/known-agents.ts';
export { serveReloads } from './io/reloader.ts';
export { runPreflight } from './io/run-preflight.ts';
export { StandbyChecker } from './io/standby-checker.ts';
export { witnessFacts } from './io/witness-facts.ts';
export { prepareWitness, serveWitnessSetup } from './io/witness-setup.ts';
