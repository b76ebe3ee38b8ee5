/** Parses a `what-if` assumption such as `node nyx-primary down`. A {@link Predictor} applies it. */

import { NyxError, nearestWord, t } from '@nyx/foundation';
import type { ClusterModel, OverrideModel } from '../model/cluster-model.ts';
import { configuredTree } from '../model/resource-tree.ts';
import type { Injection } from '../simulate/injection.ts';
import { findPrimitive, requireNode, requirePrimitive, unknownName } from '../simulate/model-names.ts';
import { readOperationResult } from './operation-result.ts';
import { operationWords } from './words.ts';

/** A hypothetical change of the configuration. The `resource` of a setting is `null` for the whole cluster. */
export type AssumedEdit =
  | { readonly kind: 'setting'; readonly resource: string | null; readonly name: string; readonly value: string }
  | { readonly kind: 'constraint-removal'; readonly id: string };

/** A hypothetical event or command. */
export type AssumedEvent = Injection | { readonly kind: 'move'; readonly resource: string; readonly node: string };

export interface Assumptions {
  /** These take effect before the events. */
  readonly edits: readonly AssumedEdit[];
  readonly events: readonly AssumedEvent[];
}

/** True if an assumed setting replaces the command that has overridden it. */
export const isReplacedBy = (edits: readonly AssumedEdit[], { kind, node, resource }: OverrideModel): boolean =>
  node === null &&
  edits.some(
    (edit) =>
      edit.kind === 'setting' && edit.resource === resource && edit.name === (kind === 'stop' ? 'target-role' : kind),
  );

type Reading = readonly [assumption: AssumedEdit | AssumedEvent, sentence: string];

interface Form {
  /** The syntax of the assumption, as shown in help and error messages. */
  readonly usage: string;
  readonly pattern: RegExp;
  readonly read: (model: ClusterModel, words: Readonly<Record<string, string>>) => Reading;
}

const NODE_STATES = {
  up: ['up', (node: string) => t`${node} is online with no resources running yet`],
  down: ['down', (node: string) => t`${node} has shut down cleanly`],
  unclean: ['unclean', (node: string) => t`${node} is lost and not fenced`],
  lost: ['unclean', (node: string) => t`${node} is lost and not fenced`],
  standby: ['standby', (node: string) => t`${node} is in standby`],
  online: ['online', (node: string) => t`${node} is not in standby`],
  unstandby: ['online', (node: string) => t`${node} is not in standby`],
  maintenance: ['maintenance', (node: string) => t`${node} is in maintenance mode`],
  managed: ['managed', (node: string) => t`${node} is not in maintenance mode`],
  leaving: ['shutdown', (node: string) => t`${node} is shutting down`],
  fenced: ['fence', (node: string) => t`${node} is scheduled for fencing`],
} as const;

const FORMS: readonly Form[] = [
  {
    usage: `node NODE ${Object.keys(NODE_STATES).join('|')}`,
    pattern: /^node (?<node>\S+) (?<state>\S+)$/,
    read: (_, { node = '', state = '' }) => {
      const known = NODE_STATES[state as keyof typeof NODE_STATES];
      if (!known) throw unknownWord(t`node state`, state, Object.keys(NODE_STATES));
      return [{ kind: 'node', node, state: known[0] }, known[1](node)];
    },
  },
  {
    usage: 'RESOURCE failed on NODE',
    pattern:
      /^(?:resource )?(?<resource>\S+)(?: (?<operation>start|stop|monitor|promote|demote))? failed on (?<node>\S+)$/,
    read: (model, { resource = '', operation = 'monitor', node = '' }) => readFailure(model, resource, operation, node),
  },
  {
    usage: 'cleanup RESOURCE [on NODE]',
    pattern: /^cleanup (?<resource>\S+)(?: on (?<node>\S+))?$/,
    read: (_, { resource = '', node }) =>
      node === undefined
        ? [{ kind: 'cleanup', resource }, t`the failures of ${resource} are cleared`]
        : [{ kind: 'cleanup', resource, node }, t`the failures of ${resource} on ${node} are cleared`],
  },
  {
    usage: 'move RESOURCE to NODE',
    pattern: /^move (?<resource>\S+) to (?<node>\S+)$/,
    read: (model, { resource = '', node = '' }) => [
      { kind: 'move', resource, node },
      isPromotable(model, resource)
        ? t`${resource} is requested to be promoted on ${node}`
        : t`${resource} is requested to run on ${node}`,
    ],
  },
  {
    usage: 'remove constraint ID',
    pattern: /^remove (?:constraint )?(?<id>.+)$/,
    read: (_, { id = '' }) => [{ kind: 'constraint-removal', id }, t`constraint ${id} is removed`],
  },
  {
    usage: 'set RESOURCE|NODE|cluster NAME=VALUE',
    pattern: /^set (?<owner>\S+) (?<name>[^\s=]+)=(?<value>.*)$/,
    read: (model, { owner = '', name = '', value = '' }) => [
      owner !== 'cluster' && model.nodes.some((node) => node.name === owner)
        ? { kind: 'attribute', node: owner, name, value }
        : { kind: 'setting', resource: owner === 'cluster' ? null : owner, name, value },
      t`${name} of ${owner} is ${value}`,
    ],
  },
  {
    usage: 'unset NODE NAME',
    pattern: /^unset (?<node>\S+) (?<name>\S+)$/,
    read: (_, { node = '', name = '' }) => [
      { kind: 'attribute', node, name, value: null },
      t`${node} has no attribute ${name}`,
    ],
  },
  {
    usage: 'utilization RESOURCE|NODE NAME=NUMBER',
    pattern: /^utilization (?<of>\S+) (?<name>[^\s=]+)=(?<value>-?\d{1,9})$/,
    read: (_, { of = '', name = '', value = '' }) => [
      { kind: 'utilization', of, name, value: Number(value) },
      t`${name} of ${of} is ${value}`,
    ],
  },
  {
    usage: 'OP@NODE=CODE',
    pattern: /^(?<text>[^\s@]+@\S+)$/,
    read: (_, { text = '' }) => [
      { kind: 'operation', ...readOperationResult(text) },
      t`the operation result is ${text}`,
    ],
  },
  {
    usage: 'quorum lost|gained',
    pattern: /^quorum (?<state>lost|gained)$/,
    read: (_, { state }) => [
      { kind: 'quorum', quorate: state === 'gained' },
      state === 'gained' ? t`this partition has quorum` : t`this partition has no quorum`,
    ],
  },
];

/** The syntax of each supported assumption. */
export const ASSUMPTION_FORMS: readonly string[] = FORMS.map(({ usage }) => usage);

/**
 * Returns the assumptions, and a sentence for each. Throws `NYX_SCHEDULER_ASSUMPTION` if one cannot be parsed, and
 * `NYX_CLUSTER_UNKNOWN_*` if it uses a name that is not in the model.
 */
export function readAssumptions(
  model: ClusterModel,
  texts: readonly string[],
): Assumptions & { readonly sentences: readonly string[] } {
  const readings = texts.map((text) => readOne(model, text.trim().replace(/\s+/g, ' ')));
  const edits: AssumedEdit[] = [];
  const events: AssumedEvent[] = [];
  for (const [assumption] of readings) {
    requireNames(model, assumption);
    if (assumption.kind === 'setting' || assumption.kind === 'constraint-removal') edits.push(assumption);
    else events.push(assumption);
  }
  return { edits, events, sentences: readings.map(([, sentence]) => sentence) };
}

function readOne(model: ClusterModel, text: string): Reading {
  for (const { pattern, read } of FORMS) {
    const match = pattern.exec(text);
    if (match) return read(model, match.groups ?? {});
  }
  throw new NyxError('NYX_SCHEDULER_ASSUMPTION', t`"${text}" is not a valid assumption`, {
    data: { text },
    remedy: t`Use one of: ${ASSUMPTION_FORMS.join('; ')}.`,
  });
}

function requireNames(model: ClusterModel, assumption: Reading[0]): void {
  const nodes = model.nodes.map(({ name }) => name);
  const resources = model.resources.flatMap(configuredTree).map(({ id }) => id);
  const constraints = Object.values(model.constraints).flatMap((section: readonly { readonly id: string }[]) =>
    section.map(({ id }) => id),
  );
  if ('node' in assumption && assumption.node !== undefined) requireNode(model, assumption.node);
  if (assumption.kind === 'operation' || assumption.kind === 'cleanup') requirePrimitive(model, assumption.resource);
  if (assumption.kind === 'utilization' && !nodes.includes(assumption.of)) requirePrimitive(model, assumption.of);
  if (assumption.kind === 'move' && !resources.includes(assumption.resource))
    throw unknownName('resource', assumption.resource, resources);
  if (assumption.kind === 'setting' && assumption.resource !== null && !resources.includes(assumption.resource))
    throw unknownName('resource or node', assumption.resource, [...resources, ...nodes, 'cluster']);
  if (assumption.kind === 'constraint-removal' && !constraints.includes(assumption.id))
    throw unknownName('constraint', assumption.id, constraints);
}

function unknownWord(what: string, word: string, known: readonly string[]): NyxError {
  const nearest = nearestWord(word, known);
  return new NyxError('NYX_SCHEDULER_ASSUMPTION', t`"${word}" is not a valid ${what}`, {
    data: { text: word },
    remedy: nearest === null ? t`Use one of: ${known.join(', ')}.` : t`Did you mean "${nearest}"?`,
  });
}

/** A failed monitor returns "not running", and any other operation a generic error. */
function readFailure(model: ClusterModel, resource: string, operation: string, node: string): Reading {
  const monitors = findPrimitive(model, resource)?.primitive.operations ?? [];
  const intervalMs = monitors.find((each) => each.name === operation && each.intervalMs > 0)?.intervalMs ?? 0;
  const exitCode = operation === 'monitor' ? 7 : 1;
  return [
    { kind: 'operation', resource, operation, intervalMs, node, exitCode },
    t`${operationWords(operation)} of ${resource} failed on ${node}`,
  ];
}

/** True if the resource is a promotable clone or a part of one. A move then applies to its promoted role. */
export function isPromotable({ resources }: ClusterModel, resource: string): boolean {
  const top = resources.find((each) => configuredTree(each).some(({ id }) => id === resource));
  return top?.kind === 'clone' && top.settings.promotable === true;
}
