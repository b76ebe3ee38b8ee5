/**
 * The coverage that a large run of ring simulations must reach: every state transition, every kind of fault, and a real
 * evaluation of every property.
 */
import { MULTICAST_TRIALS } from './multicast-trials.ts';
import { TRIAL_NAMES } from './trials.ts';

/** Event counts by name. */
export type Coverage = ReadonlyMap<string, number>;

/** Coverage counters that must be nonzero after 1,000 seeds or more. */
export const REQUIRED_COVERAGE: readonly string[] = [
  'exit: gather to commit',
  'exit: gather to operational',
  'exit: commit to recovery',
  'exit: commit to gather: commit-token-lost',
  'exit: commit to gather: join-received',
  'exit: commit to gather: peer-suspected',
  'exit: commit to gather: peer-restarted',
  'exit: recovery to operational',
  'exit: recovery to gather: commit-token-lost',
  'exit: recovery to gather: join-received',
  'exit: recovery to gather: peer-suspected',
  'exit: recovery to gather: peer-restarted',
  'exit: operational to gather: peer-suspected',
  'exit: operational to gather: peer-restarted',
  'exit: operational to gather: peer-left',
  'exit: operational to gather: token-lost',
  'exit: operational to gather: join-received',
  'exit: operational to gather: merge',
  'exit: operational to gather: member-failed-to-receive',
  'exit: operational to gather: sequence-exhausted',
  'exit: operational to gather: member-moved-on',
  'consensus reached',
  'consensus timeout',
  'recovery with retransmission',
  'retransmission in operation',
  'token retransmission',
  'token late',
  'merge of rings',
  'rollover of a ring',
  'safe message in a transitional configuration',
  'message in a transitional configuration',
  'message lost with its sender',
  'wait for a ring ID reservation',
  'refused for its settings',
  'refused for its key',
  'next format in use',
  'self-fencing',
  'hosts reset by a watchdog',
  'fault: crash',
  'fault: stall',
  'fault: partition',
  'fault: cutPair',
  'fault: cutOneWay',
  'fault: cutLink',
  'fault: relink',
  'fault: expectVotes',
  'fault: flap',
  'fault: hangDisk',
  'fault: leave',
  'fault: fence',
  'fault: storm',
  'fault: rekey',
  'fault: staleSettings',
  'fault: blackHole',
  'fault: nonsense',
  'fault: replay',
  'fault: sever',
  'fault: clockStep',
  'fault: endWaitForAll',
  ...TRIAL_NAMES.map((name) => `trial: ${name}`),
];

/** Further counters that must be nonzero if seeds use multicast. */
export const MULTICAST_COVERAGE: readonly string[] = [
  'fault: multicast',
  ...MULTICAST_TRIALS.map(({ name }) => `trial: ${name}`),
];

/** Returns the required counters that are zero, and the properties that were never evaluated. */
export function missingCoverage(coverage: Coverage, names: readonly string[]): readonly string[] {
  const required = names.filter((name) => !coverage.get(name));
  const vacuous = [...coverage].filter(([name, count]) => name.startsWith('checked: ') && count === 0);
  return [...required, ...vacuous.map(([name]) => name)];
}

export function addCoverage(total: Map<string, number>, more: Coverage): void {
  for (const [name, count] of more) total.set(name, (total.get(name) ?? 0) + count);
}
