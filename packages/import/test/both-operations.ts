/** Compares the operations in Pacemaker's transition graphs with those that Nyx plans after an import. */
import { readFileSync } from 'node:fs';
import { type ClusterConfiguration, placedPrimitive, readConfiguration, toDocument, writeDocument } from '@nyx/config';
import { assert } from '@nyx/foundation';
import { type GraphAction, parseXml, readCib, schedule } from '@nyx/scheduler';
import { operationModels } from '../../crm/src/replicated/rules/operation-settings.ts';
import { accountFor } from '../src/account.ts';
import { convertCluster } from '../src/convert-cluster.ts';
import { importedModel } from '../src/imported-model.ts';
import { corosyncOf } from './both-plans.ts';
import { type PacemakerOperation, transitionsOf } from './pacemaker-operations.ts';

export interface Difference {
  /** The operation and the setting, such as `stop: shorter timeout`. */
  readonly kind: string;
  readonly details: string;
}

export interface OperationComparison {
  /** The kind of each compared operation, such as `probe`. */
  readonly compared: readonly string[];
  readonly differences: readonly Difference[];
  /** The differences that neither the import's report nor the guide names. */
  readonly unnamed: readonly Difference[];
}

type Settings = Readonly<Record<string, string | number | undefined>>;

const OPERATIONS = ['start', 'stop', 'monitor', 'promote', 'demote', 'notify', 'migrate_to', 'migrate_from'];
const CLONE_OPTIONS = ['clone-max', 'clone-node-max', 'globally-unique', 'notify', 'promoted-max', 'promoted-node-max'];

/** Pacemaker ignores recommendations, so the worst agent for an import recommends less than any CIB allows. */
const HASTY_AGENT = {
  agent: 'ocf:site:hasty',
  operations: OPERATIONS.map((name) => ({ name, timeoutMs: 100, intervalMs: 0, depth: 0, role: null })),
};

const GUIDE = readFileSync(new URL('../../../docs/guides/migrating-from-pacemaker.md', import.meta.url), 'utf8');

/** The kinds of difference that may remain, each with the words that must name it. */
const NAMED: readonly (readonly [kinds: RegExp, words: string])[] = [
  [/^probe: longer timeout/, 'A probe gets at least the longest timeout of the monitors'],
  [
    /^(probe|notify|migrate\w+): (on-fail|start-delay)/,
    'Probes, notifications and migrations have no `on-fail` and no `start-delay`',
  ],
  [/^(stop|demote): start-delay/, 'start-delay is left out'],
  [/^stop: on-fail/, 'for a stop, and uses'],
  [/^demote: on-fail/, 'A demotion without `on-fail` takes that of the promoted monitor'],
  [/: clone-max/, 'does not count toward the default clone-max'],
  [/: parameter \d/, 'a parameter whose name starts with a digit'],
];

/** Returns `null` if the CIB cannot be imported. */
export function compareOperations(cib: string, nowMs: number): OperationComparison | null {
  const model = readCib(cib, { nowMs, omitsUnsupported: true });
  const written = parseXml(cib).children.find(({ name }) => name === 'configuration');
  const converted = convertCluster(model, corosyncOf(model), { written });
  const { findings } = accountFor(written, { entries: [], nodes: [] }, converted.decisions);
  const read = readConfiguration(writeDocument(toDocument(converted.configuration)), 'imported.yaml');
  // Whether a quorum option blocks depends on corosync.conf, which a CIB does not come with.
  if (!read.ok || findings.some(({ verdict, what }) => verdict === 'blocking' && what !== 'option no-quorum-policy'))
    return null;
  const { configuration } = read;
  const compared: string[] = [];
  const differences: Difference[] = [];
  for (const { before, operations, isColdStart } of transitionsOf(cib, nowMs)) {
    const imported = importedModel(readCib(before, { nowMs, omitsUnsupported: true }), converted, configuration);
    const ours = Map.groupBy(schedule(imported).graph.actions.filter(isOperation), placeOf);
    const theirs = Map.groupBy(
      operations,
      (each) => `${converted.nameOf(each.resource)} on ${converted.nodeNameOf(each.node)}`,
    );
    for (const [place, actions] of ours) {
      const originals = theirs.get(place) ?? [];
      if (isColdStart) differences.push(...monitorDifferences(place, originals, actions));
      for (const original of originals) {
        const action = actions.find((each) => isSameOperation(original, each));
        if (!action) continue;
        compared.push(action.kind);
        differences.push(...operationDifferences(configuration, original, action));
      }
    }
  }
  const told = [GUIDE, ...findings.map(({ reason }) => reason)].join('\n');
  const unnamed = differences.filter(
    ({ kind }) => !NAMED.some(([kinds, words]) => kinds.test(kind) && told.includes(words)),
  );
  return { compared, differences, unnamed };
}

const isOperation = ({ kind, operation }: GraphAction): boolean =>
  kind !== 'pseudo' && kind !== 'cancel' && OPERATIONS.includes(operation);

const idOf = ({ resource }: GraphAction): string => (resource ?? '').replace(/:\d+$/, '');
const placeOf = (action: GraphAction): string => `${idOf(action)} on ${action.node}`;

const isSameOperation = ({ name, meta }: PacemakerOperation, { operation, intervalMs }: GraphAction): boolean =>
  name === operation && Number(meta.interval ?? 0) === intervalMs;

/** Compares the intervals and roles, if both plans give the resource the same role there. A role is an expected exit code. */
function monitorDifferences(
  place: string,
  originals: readonly PacemakerOperation[],
  actions: readonly GraphAction[],
): readonly Difference[] {
  const hasSameRole = ['start', 'promote'].every(
    (step) =>
      originals.filter(({ name }) => name === step).length === actions.filter(({ kind }) => kind === step).length,
  );
  const before = originals
    .filter(({ meta }) => Number(meta.interval) > 0)
    .map(({ name, meta }) => `${name} ${meta.interval} ${meta.op_target_rc ?? 0}`);
  const after = actions
    .filter(({ kind }) => kind === 'monitor')
    .map(({ intervalMs, expectedExitCode }) => `monitor ${intervalMs} ${expectedExitCode}`);
  if (!hasSameRole || before.sort().join() === after.sort().join()) return [];
  return [{ kind: 'recurring operations', details: `${place}: [${before}] became [${after}]` }];
}

function operationDifferences(
  configuration: ClusterConfiguration,
  { parameters, meta }: PacemakerOperation,
  action: GraphAction,
): readonly Difference[] {
  const placed = placedPrimitive(configuration, idOf(action));
  // Only the status has a resource that was removed from the CIB.
  if (!placed) return [];
  const all = operationModels(configuration, placed, HASTY_AGENT);
  const own = all.find(({ name, intervalMs }) => name === action.operation && intervalMs === action.intervalMs);
  const timeoutMs = own?.timeoutMs ?? action.timeoutMs;
  assert(meta.timeout !== undefined, 'every operation of a graph has a timeout');
  const timeout = timeoutMs < Number(meta.timeout) ? 'shorter timeout' : 'longer timeout';
  const afterStop = configuration.fencing.enabled ? 'fence' : 'block';
  const usual = action.kind === 'stop' ? afterStop : 'restart';
  const inherited = action.kind === 'demote' ? all.find(({ role }) => role === 'Promoted')?.onFail : undefined;
  // Units and init scripts get no variables.
  const isOcf = placed.primitive.agent.startsWith('ocf:');
  const cloneOptions = CLONE_OPTIONS.filter((name) => isOcf && placed.clone && name.replaceAll('-', '_') in meta);
  const before: Settings = {
    ...(isOcf && parameterSettings(parameters)),
    ...Object.fromEntries(cloneOptions.map((name) => [name, meta[name.replaceAll('-', '_')]])),
    [timeout]: Number(meta.timeout),
    'on-fail': meta.on_fail ?? usual,
    // Pacemaker expresses an origin as the delay until the next run.
    'start-delay': 'interval_origin' in meta ? 'origin' : Number(meta.start_delay ?? 0),
  };
  const after: Settings = {
    ...(isOcf && parameterSettings({ ...action.parameters, ...own?.options?.parameters })),
    ...Object.fromEntries(cloneOptions.map((name) => [name, action.meta[name]])),
    [timeout]: timeoutMs,
    'on-fail': own?.onFail ?? (inherited === 'demote' ? null : inherited) ?? usual,
    'start-delay': own?.options?.intervalOriginMs === undefined ? (own?.options?.startDelayMs ?? 0) : 'origin',
  };
  return Object.keys({ ...before, ...after })
    .filter((name) => before[name] !== after[name])
    .map((name) => ({
      kind: `${action.kind}: ${name}`,
      details: `${placeOf(action)}: ${before[name]} became ${after[name]}`,
    }));
}

const parameterSettings = ({ OCF_CHECK_LEVEL = '0', ...others }: Settings): Settings => ({
  'check level': OCF_CHECK_LEVEL,
  ...Object.fromEntries(Object.entries(others).map(([name, value]) => [`parameter ${name}`, value])),
});
