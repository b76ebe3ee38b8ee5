/** Reads the status section of a CIB: operation history and fail counts. */
import { OCF } from '../history/result-meaning.ts';
import type { FailCount, OperationRecord, RecordStatus, ResourceHistory } from '../model/history.ts';
import type { NodeModel } from '../model/node.ts';
import { parseScore } from '../model/score.ts';
import type { CibDocument } from './document.ts';
import { childOf, childrenOf, type XmlElement } from './xml-tree.ts';

/** Older versions give the status 4 to every exit code but 0, so only the exit code says whether it is a failure. */
const STATUS = new Map<string | undefined, RecordStatus>([
  ['-1', 'pending'],
  ['1', 'cancelled'],
  ['2', 'timed-out'],
  ['7', 'not-installed'],
  ['8', 'error'],
  ['9', 'error'],
]);

/** The statuses with which another attempt on the node is futile. In Nyx, only an exit code says that. */
const HARD_STATUSES: readonly unknown[] = ['3', '5', '6', '10', '11'];

/** A mutable form of a type. History is by far the largest part of a CIB, so records are built in place for speed. */
type Unfinished<Type> = { -readonly [Key in keyof Type]: Type[Key] };

/** A transition key has the form `ACTION:TRANSITION:EXPECTED-EXIT-CODE:UUID`. */
const expectedExitCodeIn = (key = ''): number => Number(/^-?\d+:-?\d+:(-?\d+):/.exec(key)?.[1] ?? 0);

const seconds = (text: string | undefined): number | undefined => {
  const value = Number.parseInt(text ?? '', 10);
  return Number.isNaN(value) ? undefined : value * 1000;
};

function readRecord({ attributes }: XmlElement, isSanitized: boolean): OperationRecord {
  const { migrate_source: migrateSource, migrate_target: migrateTarget } = attributes;
  const exitReason = attributes['exit-reason'];
  const expected = expectedExitCodeIn(attributes['transition-key'] ?? attributes['transition-magic']?.split(';')[1]);
  const lastChangeMs = seconds(attributes['last-rc-change'] ?? attributes.last_rc_change);
  const record: Unfinished<OperationRecord> = {
    id: attributes.id ?? '',
    // `asyncmon` is a failure that was reported from outside, with `crm_resource --fail`.
    operation: attributes.operation === 'asyncmon' ? 'monitor' : (attributes.operation ?? ''),
    intervalMs: Number.parseInt(attributes.interval ?? '0', 10) || 0,
    callId: Number.parseInt(attributes['call-id'] ?? '-1', 10),
    status: STATUS.get(attributes['op-status']) ?? 'done',
    exitCode: HARD_STATUSES.includes(attributes['op-status'])
      ? OCF.notConfigured
      : Number.parseInt(attributes['rc-code'] ?? '0', 10) || 0,
    expectedExitCode: expected,
  };
  if (exitReason !== undefined) record.exitReason = exitReason;
  if (lastChangeMs !== undefined) record.lastChangeMs = lastChangeMs;
  // Without a digest, the parameters of a successful operation cannot be verified, so they count as changed.
  const { 'op-digest': all = record.exitCode === expected ? 'unknown' : undefined, 'op-secure-digest': secure } =
    attributes;
  // A sanitized CIB masks the private parameters, so their digest would show a change that never happened.
  if (all !== undefined && !(isSanitized && secure !== undefined)) record.digests = { all };
  if (migrateSource !== undefined) record.migrateSource = migrateSource;
  if (migrateTarget !== undefined) record.migrateTarget = migrateTarget;
  return record;
}

/** Nearly every node has recorded the same agent for a resource, so `known` is shared if it is equal. */
function agentOf({ attributes }: XmlElement, known: ResourceHistory['agent']): ResourceHistory['agent'] {
  const { class: agentClass, provider, type } = attributes;
  if (agentClass === undefined || type === undefined) return undefined;
  if (known?.class === agentClass && known.provider === provider && known.type === type) return known;
  return provider === undefined ? { class: agentClass, type } : { class: agentClass, type, provider };
}

/** Returns the operation history of every resource on every known node, in document order. */
export function readHistory(document: CibDocument, nodes: readonly NodeModel[]): readonly ResourceHistory[] {
  const history: ResourceHistory[] = [];
  const isSanitized = [...document.byId.values()].some(({ attributes }) => attributes.value === '****');
  const agents = new Map<string, ResourceHistory['agent']>();
  const names = new Map(nodes.map((node) => [node.id, node.name]));
  for (const state of childrenOf(childOf(document.root, 'status'), 'node_state')) {
    const node = names.get(state.attributes.id ?? '') ?? state.attributes.uname;
    if (node === undefined) continue;
    for (const entry of childrenOf(childOf(childOf(state, 'lrm'), 'lrm_resources'), 'lrm_resource')) {
      const { id: resource } = entry.attributes;
      if (resource === undefined) continue;
      const agent = agentOf(entry, agents.get(resource));
      const operations = childrenOf(entry, 'lrm_rsc_op').map((record) => readRecord(record, isSanitized));
      history.push(agent ? { node, resource, agent, operations } : { node, resource, operations });
      agents.set(resource, agent);
    }
  }
  return history;
}

const COUNT = /^fail-count-(.+?)(?:#([a-z_-]+)_(\d+))?$/;

/** Returns the fail counts, which Pacemaker stores as transient node attributes. */
export function readFailCounts(nodes: readonly NodeModel[]): readonly FailCount[] {
  return nodes.flatMap((node) => {
    const attributes = node.transientAttributes;
    return Object.entries(attributes).flatMap(([name, value]) => {
      const match = COUNT.exec(name);
      if (!match) return [];
      const [, resource, operation, interval] = match;
      const lastFailure = attributes[name.replace(/^fail-count-/, 'last-failure-')];
      return [
        {
          node: node.name,
          resource: resource as string,
          ...(operation === undefined ? {} : { operation, intervalMs: Number(interval) }),
          count: parseScore(value) ?? 0,
          lastFailureMs: (Number.parseInt(lastFailure ?? '0', 10) || 0) * 1000,
        },
      ];
    });
  });
}
