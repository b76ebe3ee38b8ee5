/** Maps the fields of a state in the stored formats 1 and 2 to their current names and places. */
import { emptyState } from '../controller/state/cluster-state.ts';

type Fields = Record<string, unknown>;

const RENAMED: Readonly<Record<string, string>> = {
  asker: 'requester',
  callsOff: 'misreportedNodes',
  disproof: 'distrustReason',
  earlier: 'earlierRevisions',
  edition: 'documentRevision',
  founding: 'bootstrap',
  heard: 'lastRevision',
  holds: 'overrides',
  isolatesFirst: 'fencesFirst',
  isTold: 'isAlerted',
  isToldApart: 'isAlertedOutsidePrimary',
  lastRehearsal: 'lastFailoverTest',
  overMs: 'endedMs',
  owedAlerts: 'pendingAlerts',
  soleOnDisk: 'survivorOnDisk',
  trouble: 'failure',
  troubles: 'incidents',
  wellMs: 'lastHealthyMs',
};

const renamed = (fields: object): Fields =>
  Object.fromEntries(Object.entries(fields).map(([key, value]) => [RENAMED[key] ?? key, value]));

/** Returns the input for `salvageState`. A state with the current layout is unchanged. May throw if it is malformed. */
export function withCurrentLayout(stored: object): object {
  if (!('document' in stored)) return stored;
  const state = renamed(stored);
  const records = (key: string): Fields[] => ((state[key] ?? []) as Fields[]).map(renamed);
  state.incidents = records('incidents');
  state.proposals = records('proposals').map((each) =>
    each.kind === 'founding' ? { ...each, kind: 'bootstrap' } : each,
  );
  // Those builds also measured the fencing of hosts that were already off, which is too fast.
  state.devices = Object.fromEntries(
    Object.entries((state.devices ?? {}) as object).map(([id, each]) => [id, { ...renamed(each), offDurationsMs: [] }]),
  );
  for (const group of ['committed', 'primary', 'alerting'] as const) {
    const defaults = Object.entries(emptyState()[group]);
    state[group] = Object.fromEntries(defaults.map(([key, value]) => [key, state[key] ?? value]));
  }
  return state;
}
