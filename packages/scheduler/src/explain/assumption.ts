/** Parses a `what-if` assumption such as `node nyx-primary down` and applies it to the cluster model. */

import { NyxError, nearestWord, parseDurationMs, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { ConstraintsModel } from '../model/constraint.ts';
import { GENERATED } from '../model/generated-constraints.ts';
import { type ClusterOptions, DEFAULT_OPTIONS } from '../model/options.ts';
import { changeResource, configuredTree } from '../model/resource-tree.ts';
import { INFINITY, parseScore } from '../model/score.ts';
import { withPresentSettings } from '../settings/present-settings.ts';
import { inject } from '../simulate/inject.ts';
import type { Injection } from '../simulate/injection.ts';
import { findPrimitive, requireNode, unknownName } from '../simulate/model-names.ts';
import { readOperationResult } from './operation-result.ts';
import { nameInModel } from './setting-names.ts';
import { operationWords } from './words.ts';

/** The model with an assumption applied, and a sentence that describes the assumption. */
export interface Assumed {
  readonly model: ClusterModel;
  readonly sentence: string;
  /** Absent if the assumption changes only the configuration. */
  readonly injection?: Injection;
}

interface Form {
  /** The syntax of the assumption, as shown in help and error messages. */
  readonly usage: string;
  readonly pattern: RegExp;
  readonly apply: (model: ClusterModel, words: Readonly<Record<string, string>>) => Assumed;
}

const injected = (model: ClusterModel, injection: Injection, sentence: string): Assumed => ({
  model: inject(model, [injection]),
  sentence,
  injection,
});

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
    apply: (model, { node = '', state = '' }) => {
      const known = NODE_STATES[state as keyof typeof NODE_STATES];
      if (!known) throw unknownWord(t`node state`, state, Object.keys(NODE_STATES));
      return injected(model, { kind: 'node', node, state: known[0] }, known[1](node));
    },
  },
  {
    usage: 'RESOURCE failed on NODE',
    pattern:
      /^(?:resource )?(?<resource>\S+)(?: (?<operation>start|stop|monitor|promote|demote))? failed on (?<node>\S+)$/,
    apply: (model, { resource = '', operation = 'monitor', node = '' }) =>
      assumeFailure(model, resource, operation, node),
  },
  {
    usage: 'cleanup RESOURCE [on NODE]',
    pattern: /^cleanup (?<resource>\S+)(?: on (?<node>\S+))?$/,
    apply: (model, { resource = '', node }) =>
      injected(
        model,
        { kind: 'cleanup', resource, ...(node === undefined ? {} : { node }) },
        node === undefined
          ? t`the failures of ${resource} are cleared`
          : t`the failures of ${resource} on ${node} are cleared`,
      ),
  },
  {
    usage: 'move RESOURCE to NODE',
    pattern: /^move (?<resource>\S+) to (?<node>\S+)$/,
    apply: (model, { resource = '', node = '' }) => assumeMove(model, resource, node),
  },
  {
    usage: 'remove constraint ID',
    pattern: /^remove (?:constraint )?(?<id>.+)$/,
    apply: (model, { id = '' }) => removeConstraint(model, id),
  },
  {
    usage: 'set RESOURCE|NODE|cluster NAME=VALUE',
    pattern: /^set (?<owner>\S+) (?<name>[^\s=]+)=(?<value>.*)$/,
    apply: (model, { owner = '', name = '', value = '' }) => setValue(model, owner, name, value),
  },
  {
    usage: 'unset NODE NAME',
    pattern: /^unset (?<node>\S+) (?<name>\S+)$/,
    apply: (model, { node = '', name = '' }) =>
      injected(model, { kind: 'attribute', node, name, value: null }, t`${node} has no attribute ${name}`),
  },
  {
    usage: 'utilization RESOURCE|NODE NAME=NUMBER',
    pattern: /^utilization (?<of>\S+) (?<name>[^\s=]+)=(?<value>-?\d{1,9})$/,
    apply: (model, { of = '', name = '', value = '' }) =>
      injected(model, { kind: 'utilization', of, name, value: Number(value) }, t`${name} of ${of} is ${value}`),
  },
  {
    usage: 'OP@NODE=CODE',
    pattern: /^(?<text>[^\s@]+@\S+)$/,
    apply: (model, { text = '' }) =>
      injected(model, { kind: 'operation', ...readOperationResult(text) }, t`the operation result is ${text}`),
  },
  {
    usage: 'quorum lost|gained',
    pattern: /^quorum (?<state>lost|gained)$/,
    apply: (model, { state }) =>
      injected(
        model,
        { kind: 'quorum', quorate: state === 'gained' },
        state === 'gained' ? t`this partition has quorum` : t`this partition has no quorum`,
      ),
  },
];

/** The syntax of each supported assumption. */
export const ASSUMPTION_FORMS: readonly string[] = FORMS.map(({ usage }) => usage);

/**
 * Applies the assumptions to the model in order. Throws `NYX_SCHEDULER_ASSUMPTION` if an assumption cannot be parsed,
 * and `NYX_CLUSTER_UNKNOWN_*` if it uses a name that is not in the model.
 */
export function assume(
  model: ClusterModel,
  assumptions: readonly string[],
): { readonly model: ClusterModel; readonly sentences: readonly string[]; readonly injections: readonly Injection[] } {
  let changed = withPresentSettings(model);
  const injections: Injection[] = [];
  const sentences = assumptions.map((text) => {
    const assumed = assumeOne(changed, text.trim().replace(/\s+/g, ' '));
    changed = assumed.model;
    if (assumed.injection) injections.push(assumed.injection);
    return assumed.sentence;
  });
  return { model: changed, sentences, injections };
}

function assumeOne(model: ClusterModel, text: string): Assumed {
  for (const { pattern, apply } of FORMS) {
    const match = pattern.exec(text);
    if (match) return apply(model, match.groups ?? {});
  }
  throw new NyxError('NYX_SCHEDULER_ASSUMPTION', t`"${text}" is not a valid assumption`, {
    data: { text },
    remedy: t`Use one of: ${ASSUMPTION_FORMS.join('; ')}.`,
  });
}

function unknownWord(what: string, word: string, known: readonly string[]): NyxError {
  const nearest = nearestWord(word, known);
  return new NyxError('NYX_SCHEDULER_ASSUMPTION', t`"${word}" is not a valid ${what}`, {
    data: { text: word },
    remedy: nearest === null ? t`Use one of: ${known.join(', ')}.` : t`Did you mean "${nearest}"?`,
  });
}

/** Injects a failed operation: a monitor returns "not running", any other operation a generic error. */
function assumeFailure(model: ClusterModel, resource: string, operation: string, node: string): Assumed {
  const monitors = findPrimitive(model, resource)?.primitive.operations ?? [];
  const intervalMs = monitors.find((each) => each.name === operation && each.intervalMs > 0)?.intervalMs ?? 0;
  const exitCode = operation === 'monitor' ? 7 : 1;
  return injected(
    model,
    { kind: 'operation', resource, operation, intervalMs, node, exitCode },
    t`${operationWords(operation)} of ${resource} failed on ${node}`,
  );
}

function assumeMove(model: ClusterModel, resource: string, node: string): Assumed {
  requireNode(model, node);
  requireConfigured(model, resource);
  // Moving a promotable clone moves only the promoted role. Its instances already run on every allowed node.
  const clone = model.resources.find((each) => configuredTree(each).some(({ id }) => id === resource));
  const isPromotable = clone?.kind === 'clone' && clone.meta.promotable === 'true';
  const role = isPromotable ? { role: 'Promoted' as const } : {};
  const location = { ...GENERATED.move(resource), resource, ...role, node, score: INFINITY };
  const { constraints } = model;
  const others = constraints.locations.filter(({ id }) => id !== location.id);
  return {
    model: { ...model, constraints: { ...constraints, locations: [...others, location] } },
    sentence: isPromotable
      ? t`${resource} is requested to be promoted on ${node}`
      : t`${resource} is requested to run on ${node}`,
  };
}

function requireConfigured(model: ClusterModel, resource: string): void {
  const known = model.resources.flatMap(configuredTree).map(({ id }) => id);
  if (!known.includes(resource)) throw unknownName('resource', resource, known);
}

function removeConstraint(model: ClusterModel, id: string): Assumed {
  const { constraints } = model;
  const known = Object.values(constraints).flatMap((section: readonly { readonly id: string }[]) =>
    section.map((constraint) => constraint.id),
  );
  if (!known.includes(id)) throw unknownName('constraint', id, known);
  const others = <Constraint extends { readonly id: string }>(section: readonly Constraint[]): readonly Constraint[] =>
    section.filter((constraint) => constraint.id !== id);
  const changed: ConstraintsModel = {
    locations: others(constraints.locations),
    colocations: others(constraints.colocations),
    orders: others(constraints.orders),
  };
  return { model: { ...model, constraints: changed }, sentence: t`constraint ${id} is removed` };
}

function setValue(model: ClusterModel, owner: string, name: string, value: string): Assumed {
  const sentence = t`${name} of ${owner} is ${value}`;
  if (owner === 'cluster') return { model: withOption(model, name, value), sentence };
  if (model.nodes.some((node) => node.name === owner)) {
    return injected(model, { kind: 'attribute', node: owner, name, value }, sentence);
  }
  const resources = model.resources.flatMap(configuredTree).map(({ id }) => id);
  if (!resources.includes(owner)) {
    throw unknownName('resource or node', owner, [...resources, ...model.nodes.map((node) => node.name), 'cluster']);
  }
  const changed = changeResource(model, owner, (each) => ({
    ...each,
    meta: { ...each.meta, [nameInModel(name)]: value },
  }));
  return { model: changed, sentence };
}

const WORDS: Partial<Readonly<Record<keyof ClusterOptions, readonly string[]>>> = {
  noQuorumPolicy: ['stop', 'freeze', 'ignore', 'demote'],
  fencingAction: ['reboot', 'off'],
  placementStrategy: ['default', 'utilization', 'minimal', 'balanced'],
  nodeHealthStrategy: ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'],
};

/** Converts an option's key in the model (`noQuorumPolicy`) to its configuration name (`no-quorum-policy`). */
const optionName = (key: string): string =>
  key.replace(/Ms$/, '').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Returns the model with the cluster option set. Throws `NYX_SCHEDULER_ASSUMPTION`. */
function withOption(model: ClusterModel, name: string, text: string): ClusterModel {
  const keys = Object.keys(DEFAULT_OPTIONS) as (keyof ClusterOptions)[];
  const key = keys.find((each) => optionName(each) === nameInModel(name));
  if (key === undefined) throw unknownName('option', name, keys.map(optionName));
  return { ...model, options: { ...model.options, [key]: readValue(key, name, text) } };
}

function readValue(key: keyof ClusterOptions, name: string, text: string): boolean | number | string {
  const refuse = (allowed: string): NyxError =>
    new NyxError('NYX_SCHEDULER_ASSUMPTION', t`invalid value "${text}" for ${name}`, {
      data: { text },
      remedy: t`Valid values: ${allowed}.`,
    });
  const words = WORDS[key];
  if (words) {
    if (!words.includes(text)) throw refuse(words.join(', '));
    return text;
  }
  if (typeof DEFAULT_OPTIONS[key] === 'boolean') {
    if (text !== 'true' && text !== 'false') throw refuse(t`true or false`);
    return text === 'true';
  }
  const number = key.endsWith('Ms') ? parseDurationMs(text) : parseScore(text);
  if (number === null) throw refuse(key.endsWith('Ms') ? t`a duration with a unit` : t`an integer or INFINITY`);
  return number;
}
