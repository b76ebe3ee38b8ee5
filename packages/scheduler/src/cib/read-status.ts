/** Reads the status section of a CIB: operation history and fail counts. */
import type { FailCount, OperationRecord, ParameterDigests, RecordStatus, ResourceHistory } from '../model/history.ts';
import type { NodeModel } from '../model/node.ts';
import { parseScore } from '../model/score.ts';
import type { CibDocument } from './document.ts';
import { childOf, childrenOf, type XmlElement } from './xml-tree.ts';

const STATUS = new Map<string, RecordStatus>(
  Object.entries({
    '-1': 'pending',
    '0': 'done',
    '1': 'cancelled',
    '2': 'timed-out',
    '3': 'not-supported',
    // Older versions give this status to every exit code but 0, so only the exit code says whether it is a failure.
    '4': 'done',
    '5': 'hard-error',
    '6': 'fatal-error',
    '7': 'not-installed',
    '8': 'not-connected',
    '9': 'invalid',
    // Pacemaker's execution statuses "no fence device" and "no secrets" are hard errors: retrying on the same node
    // cannot fix either.
    '10': 'hard-error',
    '11': 'hard-error',
  }),
);

const words = (text: string | undefined): readonly string[] | undefined => text?.trim().split(/\s+/).filter(Boolean);

/** A mutable form of a type. History is by far the largest part of a CIB, so records are built in place for speed. */
type Unfinished<Type> = { -readonly [Key in keyof Type]: Type[Key] };

function readDigests({ attributes }: XmlElement): ParameterDigests {
  // If a history record has no parameter digest, its parameters cannot be verified, so they count as changed.
  const digests: Unfinished<ParameterDigests> = { all: attributes['op-digest'] ?? '' };
  const { 'op-restart-digest': restart, 'op-secure-digest': secure } = attributes;
  const restartParameters = words(attributes['op-force-restart']);
  const secureParameters = words(attributes['op-secure-params']);
  if (restart !== undefined) digests.restart = restart;
  if (restartParameters !== undefined) digests.restartParameters = restartParameters;
  if (secure !== undefined) digests.secure = secure;
  if (secureParameters !== undefined) digests.secureParameters = secureParameters;
  return digests;
}

/** A transition key has the form `ACTION:TRANSITION:EXPECTED-EXIT-CODE:UUID`. */
const expectedExitCodeIn = (key = ''): number => Number(/^-?\d+:-?\d+:(-?\d+):/.exec(key)?.[1] ?? 0);

const seconds = (text: string | undefined): number | undefined => {
  const value = Number.parseInt(text ?? '', 10);
  return Number.isNaN(value) ? undefined : value * 1000;
};

function readRecord(element: XmlElement): OperationRecord {
  const { attributes } = element;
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
    status: STATUS.get(attributes['op-status'] ?? '0') ?? 'done',
    exitCode: Number.parseInt(attributes['rc-code'] ?? '0', 10) || 0,
    expectedExitCode: expected,
  };
  if (exitReason !== undefined) record.exitReason = exitReason;
  if (lastChangeMs !== undefined) record.lastChangeMs = lastChangeMs;
  record.digests = readDigests(element);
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
  const agents = new Map<string, ResourceHistory['agent']>();
  const names = new Map(nodes.map((node) => [node.id, node.name]));
  for (const state of childrenOf(childOf(document.root, 'status'), 'node_state')) {
    const node = names.get(state.attributes.id ?? '') ?? state.attributes.uname;
    if (node === undefined) continue;
    for (const entry of childrenOf(childOf(childOf(state, 'lrm'), 'lrm_resources'), 'lrm_resource')) {
      const { id: resource } = entry.attributes;
      if (resource === undefined) continue;
      const agent = agentOf(entry, agents.get(resource));
      const operations = childrenOf(entry, 'lrm_rsc_op').map(readRecord);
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
