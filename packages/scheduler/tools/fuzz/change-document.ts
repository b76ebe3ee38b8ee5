/**
 * Applies realistic random mutations to a CIB: a node changes state, an operation has a different result, or an
 * administrator edits the configuration.
 */
import type { Draw } from './draw.ts';
import { copyOf, type Element, element, walk } from './element.ts';

/** A name-value pair. */
type Setting = readonly [string, string];

/** Mutates the CIB and returns a description of the change, or `null` if the CIB has nothing to apply it to. */
type Change = (root: Element, draw: Draw) => string | null;

const named = (root: Element, ...names: readonly string[]): Element[] =>
  [...walk(root)].filter(({ name }) => names.includes(name));

const RESOURCES = ['primitive', 'group', 'clone', 'master'] as const;
const resourcesOf = (root: Element): Element[] =>
  named(root, ...RESOURCES).filter(({ attributes }) => attributes.id !== undefined && attributes.class !== 'stonith');

/** Returns the top-level resources, which constraints may reference. */
const outerResources = (root: Element): Element[] =>
  (named(root, 'resources')[0]?.children ?? []).filter(({ name }) => RESOURCES.some((each) => each === name));

/** Sets an nvpair in the first `block` child that has no rule or id-ref, creating that child if necessary. */
function setPair(owner: Element, block: string, name: string, value: string, draw: Draw): void {
  const isPlain = ({ name: kind, attributes, children }: Element): boolean =>
    kind === block && attributes['id-ref'] === undefined && children.every((child) => child.name === 'nvpair');
  let pairs = owner.children.find(isPlain);
  if (!pairs) {
    pairs = element(block, { id: draw.id('changed') });
    owner.children.unshift(pairs);
  }
  const pair = pairs.children.find(({ attributes }) => attributes.name === name);
  if (pair) pair.attributes.value = value;
  else pairs.children.push(element('nvpair', { id: draw.id('changed'), name, value }));
}

const NODE_STATES: readonly [Element['attributes'], ...Element['attributes'][]] = [
  { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' },
  { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' },
  { in_ccm: 'false', crmd: 'offline', join: 'member', expected: 'member' },
  { in_ccm: 'true', crmd: 'offline', join: 'member', expected: 'member' },
];

const changeNodeState: Change = (root, draw) => {
  const node = draw.one(named(root, 'node_state'));
  if (!node) return null;
  const state = draw.pick(NODE_STATES);
  Object.assign(node.attributes, state);
  return `${node.attributes.uname} ${Object.values(state).join(' ')}`;
};

const changeStandby: Change = (root, draw) => {
  const node = draw.one(named(root, 'node'));
  if (!node) return null;
  const [name, value] = draw.pick<Setting>([
    ['standby', 'true'],
    ['standby', 'false'],
    ['maintenance', 'true'],
  ]);
  setPair(node, 'instance_attributes', name, value, draw);
  return `${node.attributes.uname} ${name}=${value}`;
};

const EXIT_CODES = ['0', '7', '1', '5', '8', '9'] as const;
const STATUSES = ['0', '0', '0', '4', '2'] as const;

const changeResult: Change = (root, draw) => {
  const operation = draw.one(named(root, 'lrm_rsc_op'));
  if (!operation) return null;
  const code = draw.pick(EXIT_CODES);
  const status = draw.pick(STATUSES);
  const { 'transition-magic': magic, id } = operation.attributes;
  // A failed operation is recorded twice, with the same transition-magic. Update both records.
  const records = named(root, 'lrm_rsc_op').filter(
    (record) => record === operation || (magic !== undefined && record.attributes['transition-magic'] === magic),
  );
  for (const { attributes } of records) {
    attributes['rc-code'] = code;
    attributes['op-status'] = status;
    if (magic !== undefined) attributes['transition-magic'] = magic.replace(/^-?\d+:-?\d+;/, `${status}:${code};`);
  }
  return `${id} status ${status} exit code ${code}`;
};

const changeFailCount: Change = (root, draw) => {
  const state = draw.one(named(root, 'node_state'));
  const resource = draw.one(resourcesOf(root).filter(({ name }) => name === 'primitive'));
  if (!state || !resource) return null;
  let attributes = state.children.find(({ name }) => name === 'transient_attributes');
  if (!attributes) {
    attributes = element('transient_attributes', { id: state.attributes.id });
    state.children.push(attributes);
  }
  const count = draw.pick(['1', '3', 'INFINITY']);
  setPair(attributes, 'instance_attributes', `fail-count-${resource.attributes.id}#monitor_10000`, count, draw);
  return `${resource.attributes.id} failed ${count} times on ${state.attributes.uname}`;
};

const forgetHistory: Change = (root, draw) => {
  const all = draw.one(named(root, 'lrm_resources').filter(({ children }) => children.length > 0));
  const gone = all && draw.one(all.children);
  if (!gone) return null;
  all.children = all.children.filter((each) => each !== gone);
  return `${gone.attributes.id}`;
};

const META: readonly [Setting, ...Setting[]] = [
  ['target-role', 'Stopped'],
  ['target-role', 'Stopped'],
  ['target-role', 'Started'],
  ['target-role', 'Unpromoted'],
  ['is-managed', 'false'],
  ['is-managed', 'true'],
  ['maintenance', 'true'],
  ['priority', '10'],
  ['resource-stickiness', '100'],
  ['resource-stickiness', '0'],
  ['migration-threshold', '1'],
  ['failure-timeout', '60'],
  ['allow-migrate', 'true'],
  ['requires', 'quorum'],
  ['requires', 'nothing'],
  ['multiple-active', 'stop_only'],
  ['multiple-active', 'stop_unexpected'],
  ['critical', 'false'],
];

/**
 * The clone meta attributes that mutations may set. Omits `clone-node-max`, because only newer Pacemaker versions let
 * it make a clone globally unique.
 */
const CLONE_META: readonly [Setting, ...Setting[]] = [
  ['interleave', 'true'],
  ['interleave', 'false'],
  ['ordered', 'true'],
  ['notify', 'true'],
  ['notify', 'false'],
  ['clone-max', '2'],
  ['clone-min', '1'],
  ['promoted-max', '2'],
  ['globally-unique', 'true'],
];

const changeMeta: Change = (root, draw) => {
  const resource = draw.one(resourcesOf(root));
  if (!resource) return null;
  const isClone = resource.name === 'clone' || resource.name === 'master';
  const [name, value] = draw.pick(isClone && draw.chance(50) ? CLONE_META : META);
  setPair(resource, 'meta_attributes', name, value, draw);
  return `${resource.attributes.id} ${name}=${value}`;
};

const changeOperation: Change = (root, draw) => {
  const operation = draw.one(named(root, 'op'));
  if (!operation) return null;
  const [name, value] = draw.pick<Setting>([
    ['interval', '17s'],
    ['interval', '0'],
    ['role', 'Stopped'],
    ['role', 'Promoted'],
    ['on-fail', 'ignore'],
    ['on-fail', 'block'],
    ['on-fail', 'stop'],
    ['on-fail', 'standby'],
    ['enabled', 'false'],
  ]);
  operation.attributes[name] = value;
  return `${operation.attributes.id} ${name}=${value}`;
};

const OPTIONS: readonly [Setting, ...Setting[]] = [
  ['no-quorum-policy', 'freeze'],
  ['no-quorum-policy', 'stop'],
  ['no-quorum-policy', 'demote'],
  ['no-quorum-policy', 'ignore'],
  ['stonith-enabled', 'false'],
  ['stonith-enabled', 'true'],
  ['symmetric-cluster', 'false'],
  ['maintenance-mode', 'true'],
  ['concurrent-fencing', 'true'],
  ['start-failure-is-fatal', 'false'],
  ['placement-strategy', 'balanced'],
];

const changeOption: Change = (root, draw) => {
  const section = named(root, 'crm_config')[0];
  if (!section) return null;
  const [name, value] = draw.pick(OPTIONS);
  setPair(section, 'cluster_property_set', name, value, draw);
  return `${name}=${value}`;
};

const SCORES = ['INFINITY', '-INFINITY', '100', '-100', '0'] as const;

const changeConstraint: Change = (root, draw) => {
  const constraint = draw.one(named(root, 'rsc_colocation', 'rsc_location', 'rsc_order'));
  if (!constraint) return null;
  const { attributes } = constraint;
  if (constraint.name !== 'rsc_order') {
    if (attributes.score === undefined) return null;
    attributes.score = draw.pick(SCORES);
    return `${attributes.id} score=${attributes.score}`;
  }
  const [name, value] = draw.pick<Setting>([
    ['kind', 'Optional'],
    ['kind', 'Mandatory'],
    ['kind', 'Serialize'],
    ['symmetrical', 'false'],
    ['symmetrical', 'true'],
  ]);
  if (name === 'kind') delete attributes.score;
  attributes[name] = value;
  if (attributes.kind === 'Serialize') delete attributes.symmetrical;
  return `${attributes.id} ${name}=${value}`;
};

const addConstraint: Change = (root, draw) => {
  const constraints = named(root, 'constraints')[0];
  const [one, other] = draw.some(outerResources(root), 2);
  if (!constraints || !one || !other) return null;
  const [rsc, second] = [one.attributes.id, other.attributes.id];
  const id = draw.id('changed');
  const score = draw.pick(SCORES);
  const add = (name: string, attributes: Readonly<Record<string, string | undefined>>): string => {
    constraints.children.push(element(name, { id, ...attributes }));
    return `${name} ${Object.values(attributes).join(' ')}`;
  };
  switch (draw.below(3)) {
    case 0:
      return add('rsc_location', { rsc, node: draw.one(named(root, 'node'))?.attributes.uname ?? 'none', score });
    case 1:
      return add('rsc_colocation', { rsc, 'with-rsc': second, score });
    default:
      return add('rsc_order', { first: rsc, then: second, kind: draw.pick(['Mandatory', 'Optional', 'Serialize']) });
  }
};

/** Elements that are never removed, because the CIB requires them or another mutation covers them. */
const KEPT = new Set([
  ...['cib', 'configuration', 'crm_config', 'nodes', 'resources', 'constraints', 'status', 'lrm', 'lrm_resources'],
  ...['cluster_property_set', 'node', 'resource_set', 'primitive', 'template'],
]);

const removeSomething: Change = (root, draw) => {
  const mayGo = ({ name }: Element): boolean => !KEPT.has(name);
  const owner = draw.one([...walk(root)].filter(({ children }) => children.some(mayGo)));
  const gone = owner && draw.one(owner.children.filter(mayGo));
  if (!gone) return null;
  owner.children = owner.children.filter((each) => each !== gone);
  return `${gone.name} ${gone.attributes.id ?? gone.attributes.uname ?? ''}`;
};

/** Duplicates a top-level resource under a new id, without history. */
const doubleResource: Change = (root, draw) => {
  const resource = draw.one(outerResources(root));
  if (!resource) return null;
  const copy = copyOf(resource);
  const suffix = draw.id('-again');
  for (const { attributes } of walk(copy)) {
    if (attributes.id !== undefined) attributes.id += suffix;
  }
  named(root, 'resources')[0]?.children.push(copy);
  return `${resource.attributes.id}`;
};

const CHANGES: readonly [readonly [string, Change], ...(readonly [string, Change])[]] = [
  ['node state', changeNodeState],
  ['standby', changeStandby],
  ['result', changeResult],
  ['fail count', changeFailCount],
  ['forgotten', forgetHistory],
  ['meta', changeMeta],
  ['meta', changeMeta],
  ['operation', changeOperation],
  ['option', changeOption],
  ['constraint', changeConstraint],
  ['new', addConstraint],
  ['new', addConstraint],
  ['removed', removeSomething],
  ['doubled', doubleResource],
];
const ATTEMPTS_MAX = 12;

/** Applies up to `count` mutations and returns their descriptions. Records the kind of each as a feature in `draw`. */
export function changeDocument(root: Element, draw: Draw, count: number): readonly string[] {
  const made: string[] = [];
  for (let attempt = 0; attempt < ATTEMPTS_MAX && made.length < count; attempt += 1) {
    const [kind, change] = draw.pick(CHANGES);
    const description = change(root, draw);
    if (description === null) continue;
    made.push(`${kind}: ${description}`);
    draw.note(kind);
  }
  return made;
}
