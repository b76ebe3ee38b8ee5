/** Describes a small cluster in a few lines, and its placement in one. */

import { compile } from '../../src/compile/compile.ts';
import { compileConstraints } from '../../src/compile/constraints.ts';
import {
  type CloneModel,
  type ClusterModel,
  type ColocationConstraint,
  DEFAULT_OPTIONS,
  GENERATED,
  type GroupModel,
  INFINITY,
  type LocationConstraint,
  type MetaAttributes,
  type NodeModel,
  type OperationRecord,
  type OrderConstraint,
  type PrimitiveModel,
  type ResourceModel,
} from '../../src/index.ts';
import { stripInstance } from '../../src/model/names.ts';
import { primitivesIn } from '../../src/model/resource-tree.ts';
import { observe } from '../../src/observe/observe.ts';
import type { Placed } from '../../src/place/place.ts';
import { planWithReadyMoves } from '../../src/postpone.ts';
import { settingsIn } from '../../src/settings/meta-attributes.ts';
import { member } from '../models.ts';

export const MUST = INFINITY;

export const primitive = (
  id: string,
  meta: MetaAttributes = {},
  more: Partial<PrimitiveModel> = {},
): PrimitiveModel => ({
  kind: 'primitive',
  id,
  agent: { class: 'ocf', provider: 'heartbeat', type: 'Dummy' },
  parameters: {},
  settings: settingsIn(meta),
  operations: [],
  ...more,
});

const named = <Other>(each: string | Other): PrimitiveModel | Other =>
  typeof each === 'string' ? primitive(each) : each;

export const group = (
  id: string,
  members: readonly (string | PrimitiveModel)[],
  meta: MetaAttributes = {},
): GroupModel => ({
  kind: 'group',
  id,
  settings: settingsIn(meta),
  members: members.map((each) => named(each)),
});

/** The clone has the ID of its child, as in a Nyx configuration. */
export function clone(copied: string | CloneModel['child'], meta: MetaAttributes = {}): CloneModel {
  const child = named(copied);
  return { kind: 'clone', id: child.id, settings: { interleave: true, ...settingsIn(meta) }, child };
}

export const promotable = (copied: string | CloneModel['child'], meta: MetaAttributes = {}): CloneModel =>
  clone(copied, { promotable: 'true', ...meta });

/** Splits `promoted data` into the resource and its role. */
function inRole(text: string): readonly [string, 'Promoted' | 'Unpromoted' | null] {
  const [resource = '', role] = text.split(' ').reverse();
  return [resource, role === undefined ? null : role === 'promoted' ? 'Promoted' : 'Unpromoted'];
}

type Constraint = LocationConstraint | ColocationConstraint | OrderConstraint;

export function locate(what: string, node: string, score: number): LocationConstraint {
  const [resource, role] = inRole(what);
  return { id: `${what} on ${node}`, resource, node, score, ...(role && { role }) };
}

export const ban = (what: string, node: string): LocationConstraint => locate(what, node, -MUST);

export const move = (what: string, node: string): LocationConstraint => ({
  ...locate(what, node, MUST),
  ...GENERATED.move(inRole(what)[0]),
});

export function colocate(
  one: string,
  other: string,
  score = MUST,
  more: Partial<ColocationConstraint> = {},
): ColocationConstraint {
  const [[dependent, dependentRole], [primary, primaryRole]] = [inRole(one), inRole(other)];
  const roles = { ...(dependentRole && { dependentRole }), ...(primaryRole && { primaryRole }) };
  return { id: `${one} ${score < 0 ? 'from' : 'with'} ${other}`, dependent, primary, score, ...roles, ...more };
}

export const separate = (one: string, other: string, more: Partial<ColocationConstraint> = {}): ColocationConstraint =>
  colocate(one, other, -MUST, more);

export interface Sketch {
  /** The nodes are `n1`, `n2` and so on. There are two by default. */
  readonly nodes?: number | readonly Partial<NodeModel>[];
  readonly resources: readonly (string | ResourceModel)[];
  readonly constraints?: readonly Constraint[];
  /** What runs on each node, separated by `|`. `data*` is promoted, and the monitor of `web!` has failed. */
  readonly now?: string;
  /** The promotion scores on each node, by resource. */
  readonly scores?: Readonly<Record<string, readonly (number | null)[]>>;
  /** The default stickiness is 100. */
  readonly stickiness?: number;
  readonly options?: Partial<ClusterModel['options']>;
  readonly more?: Partial<ClusterModel>;
}

function operationsOf(word: string | undefined): readonly OperationRecord[] {
  const done = (operation: string, exitCode: number, more: Partial<OperationRecord> = {}) =>
    ({
      id: operation,
      operation,
      intervalMs: 0,
      status: 'done',
      exitCode,
      expectedExitCode: exitCode,
      ...more,
    }) as const;
  return [
    done('monitor', 7),
    ...(word === undefined ? [] : [done('start', 0)]),
    ...(word?.includes('*') ? [done('promote', 0)] : []),
    ...(word?.includes('!') ? [done('monitor', 1, { intervalMs: 10_000, expectedExitCode: 0, lastChangeMs: 1 })] : []),
  ].map((record, index) => ({ ...record, callId: index + 1 }));
}

export function modelOf(sketch: Sketch): ClusterModel {
  const { nodes: given = 2, constraints = [], now = '', scores = {}, stickiness = 100 } = sketch;
  const resources = sketch.resources.map((each) => named(each));
  const nodes = (typeof given === 'number' ? Array.from({ length: given }, () => ({})) : given).map((own, index) => {
    const set = Object.entries(scores).filter(([, values]) => typeof values[index] === 'number');
    const transientAttributes = Object.fromEntries(set.map(([id, values]) => [`master-${id}`, String(values[index])]));
    return { ...member(`n${index + 1}`, String(index + 1)), transientAttributes, ...own };
  });
  const history = nodes.flatMap(({ name }, index) => {
    const words = (now.split('|')[index] ?? '').split(' ').filter((word) => word !== '');
    const active = new Map(words.map((word) => [word.replaceAll(/[*!]/g, ''), word]));
    const ids = new Set([...resources.flatMap(primitivesIn).map(({ id }) => id), ...active.keys()]);
    return [...ids].map((resource) => ({ node: name, resource, operations: operationsOf(active.get(resource)) }));
  });
  return {
    nowMs: 1000,
    quorate: true,
    options: { ...DEFAULT_OPTIONS, ...sketch.options },
    nodes,
    fenceDevices: [{ id: 'power', agent: 'fence_dummy' }],
    resources,
    resourceDefaults: { stickiness },
    constraints: {
      locations: constraints.filter((each) => 'resource' in each),
      colocations: constraints.filter((each) => 'dependent' in each),
      orders: constraints.filter((each) => 'first' in each),
    },
    history,
    failCounts: [],
    inFlight: [],
    ...sketch.more,
  };
}

const clusterOf = (sketch: Sketch) => compileConstraints(observe(compile(modelOf(sketch))));

export const targetsFor = (sketch: Sketch): Placed['targets'] => planWithReadyMoves(clusterOf(sketch)).targets;

/** Returns the placement in the notation of `now`. Only the instances of a unique clone keep their numbers. */
export function placed(sketch: Sketch): string {
  const cluster = clusterOf(sketch);
  const placement = planWithReadyMoves(cluster).targets;
  const wordsOn = (name: string): readonly string[] =>
    cluster.slots.flatMap(({ id, instance }) => {
      const target = placement.get(id);
      const word = instance?.clone.isUnique ? id : stripInstance(id);
      return target?.node !== name ? [] : target.role === 'Promoted' ? `${word}*` : word;
    });
  return cluster.model.nodes
    .map(({ name }) => wordsOn(name).join(' '))
    .join(' | ')
    .trim();
}
