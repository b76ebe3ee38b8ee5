/** Reads constraints from a CIB. References to templates and tags are read as resource sets. */
import type {
  ColocationConstraint,
  ConstraintRole,
  ConstraintsModel,
  LocationConstraint,
  OrderConstraint,
  OrderedOperation,
  OrderKind,
  OrderSetConstraint,
} from '../model/constraint.ts';
import { INFINITY } from '../model/score.ts';
import { holds } from '../rules/evaluate.ts';
import { type CibDocument, readBoolean, readScore, requiredAttribute, resolveReference } from './document.ts';
import { readRole } from './read-operations.ts';
import { readRule } from './read-rules.ts';
import { colocatedPairs, orderedStages, type WrittenSet } from './resource-sets.ts';
import { childOf, childrenOf, errorAt, type XmlElement } from './xml-tree.ts';

/** The resource IDs that constraints may refer to. `rsc-pattern` matches only the top-level IDs. */
export interface KnownResources {
  readonly all: ReadonlySet<string>;
  readonly top: readonly string[];
}

/** Far above any real configuration. It keeps a hostile CIB from exhausting the memory. */
const PAIRS_MAX = 100_000;

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] extends readonly (infer Item)[] ? Item[] : T[Key] };

export function readConstraints(document: CibDocument, known: KnownResources): ConstraintsModel {
  const constraints: Mutable<ConstraintsModel> = { locations: [], colocations: [], orders: [] };
  for (const element of childOf(childOf(document.root, 'configuration'), 'constraints')?.children ?? []) {
    if (!lifetimeHolds(document, element)) continue;
    switch (element.name) {
      case 'rsc_location':
        constraints.locations.push(...readLocation(document, known, element));
        break;
      case 'rsc_colocation':
        for (const pair of readColocation(document, known, element)) {
          if (constraints.colocations.push(pair) > PAIRS_MAX)
            throw errorAt(element, `the colocations expand to more than ${PAIRS_MAX} pairs of resources`);
        }
        break;
      case 'rsc_order':
        constraints.orders.push(...readOrder(document, known, element));
        break;
      default:
        break;
    }
  }
  return constraints;
}

function lifetimeHolds(document: CibDocument, element: XmlElement): boolean {
  const lifetime = childOf(element, 'lifetime');
  if (!lifetime) return true;
  return lifetime.children
    .filter((child) => child.name === 'rule')
    .every((rule) => holds(readRule(document, rule).condition, document.clock));
}

const roleOf = (text: string | undefined): { role?: ConstraintRole } => {
  const role = readRole(text);
  return role === undefined ? {} : { role };
};

/** Expands a reference to resource IDs: a single resource, the members of a tag, or the users of a template. */
function expand(document: CibDocument, known: KnownResources, id: string): readonly string[] {
  if (isPlain(document, known, id)) return [id];
  const group = document.tags.get(id) ?? document.templateUsers.get(id);
  return (group ?? []).flatMap((member) =>
    known.all.has(member) ? [member] : (document.templateUsers.get(member) ?? []),
  );
}

/** A misspelled name stays in the model, where it has no effect, so that the import can report it. */
const isPlain = ({ byId }: CibDocument, known: KnownResources, id: string): boolean =>
  known.all.has(id) || !byId.has(id);

const ORDERED: readonly OrderedOperation[] = ['start', 'stop', 'promote', 'demote'];

function readOperation(element: XmlElement, name: string): OrderedOperation | undefined {
  const text = element.attributes[name];
  if (text === undefined) return undefined;
  const operation = ORDERED.find((each) => each === text);
  if (!operation)
    throw errorAt(
      element,
      `"${text}" is not a valid action for an ordering constraint; use one of ${ORDERED.join(', ')}`,
    );
  return operation;
}

function readSets(document: CibDocument, known: KnownResources, element: XmlElement): readonly WrittenSet[] {
  return childrenOf(element, 'resource_set').map((written) => {
    const set = resolveReference(document, written);
    const action = readOperation(set, 'action');
    return {
      id: set.attributes.id ?? '',
      resources: childrenOf(set, 'resource_ref').flatMap((ref) =>
        expand(document, known, requiredAttribute(ref, 'id')),
      ),
      isSequential: readBoolean(set.attributes.sequential, true),
      ordersOnlyEnds: readBoolean(set.attributes.sequential, false),
      requireAll: readBoolean(set.attributes['require-all'], true),
      ...roleOf(set.attributes.role),
      ...(action === undefined ? {} : { action }),
      ...(set.attributes.score === undefined ? {} : { score: readScore(set, set.attributes.score, 0) }),
      followsNext: set.attributes.ordering === 'listed',
    };
  });
}

function readLocation(
  document: CibDocument,
  known: KnownResources,
  element: XmlElement,
): readonly LocationConstraint[] {
  const id = requiredAttribute(element, 'id');
  const discovery = element.attributes['resource-discovery'];
  const shared: Omit<LocationConstraint, 'resource'> = {
    id,
    ...roleOf(element.attributes.role),
    ...(discovery === 'never' || discovery === 'exclusive' || discovery === 'always' ? { discovery } : {}),
    ...(element.attributes.node === undefined
      ? {}
      : { node: element.attributes.node, score: readScore(element, element.attributes.score, 0) }),
  };
  const rules = childrenOf(element, 'rule').map((written) => {
    const { element: rule, condition } = readRule(document, written);
    const scoreAttribute = rule.attributes['score-attribute'];
    return {
      id: rule.attributes.id ?? '',
      score: readScore(rule, rule.attributes.score, 0),
      ...(scoreAttribute === undefined ? {} : { scoreAttribute }),
      ...roleOf(rule.attributes.role),
      condition,
    };
  });
  const body = rules.length > 0 ? { rules } : {};
  const result: LocationConstraint[] = [];
  for (const resource of locationTargets(document, known, element)) result.push({ ...shared, ...body, resource });
  for (const set of readSets(document, known, element)) {
    for (const resource of set.resources) {
      result.push({ ...shared, ...body, resource, ...(set.role === undefined ? {} : { role: set.role }) });
    }
  }
  return result;
}

/**
 * True if the regular expression repeats a group that can itself match in several ways, which can cause catastrophic
 * backtracking.
 */
function repeatsWhatVaries(pattern: string): boolean {
  const groups: boolean[] = [];
  const tokens = pattern.match(/\\.|\[\^?\]?(?:\\.|[^\]\\])*\]|\{\d+(?:,\d*)?\}|[\s\S]/g) ?? [];
  return tokens.some((token, index) => {
    const varies = token === '*' || token === '+' || token === '|' || token === '?' || /^\{.+\}$/.test(token);
    if (varies && groups.length > 0) groups[groups.length - 1] = true;
    if (token === '(') groups.push(false);
    if (token !== ')') return false;
    const inner = groups.pop() ?? false;
    if (inner && groups.length > 0) groups[groups.length - 1] = true;
    return inner && /^(?:[*+]|\{.+\})$/.test(tokens[index + 1] ?? '');
  });
}

function locationTargets(document: CibDocument, known: KnownResources, element: XmlElement): readonly string[] {
  const { rsc, 'rsc-pattern': pattern } = element.attributes;
  if (rsc !== undefined) return expand(document, known, rsc);
  if (pattern === undefined) return [];
  const inverted = pattern.startsWith('!');
  if (repeatsWhatVaries(pattern)) {
    throw errorAt(
      element,
      `the regular expression "${pattern}" repeats a group that contains repetitions or alternatives; simplify the pattern`,
    );
  }
  let expression: RegExp;
  try {
    expression = new RegExp(inverted ? pattern.slice(1) : pattern);
  } catch {
    throw errorAt(element, `"${pattern}" is not a regular expression`);
  }
  return known.top.filter((id) => expression.test(id) !== inverted);
}

function readColocation(
  document: CibDocument,
  known: KnownResources,
  element: XmlElement,
): Iterable<ColocationConstraint> {
  const id = requiredAttribute(element, 'id');
  const score = readScore(element, element.attributes.score, element.attributes.score === undefined ? INFINITY : 0);
  const nodeAttribute = element.attributes['node-attribute'];
  const influence = element.attributes.influence;
  const shared = {
    id,
    score,
    ...(nodeAttribute === undefined ? {} : { nodeAttribute }),
    ...(influence === undefined ? {} : { influence: readBoolean(influence, true) }),
  };
  const sets = readSets(document, known, element);
  if (sets.length > 0) return colocatedPairs(sets, shared);
  const { rsc, 'with-rsc': withRsc } = element.attributes;
  if (rsc === undefined || withRsc === undefined) return [];
  const dependentRole = readRole(element.attributes['rsc-role']);
  const primaryRole = readRole(element.attributes['with-rsc-role']);
  if (isPlain(document, known, rsc) && isPlain(document, known, withRsc)) {
    return [
      {
        ...shared,
        dependent: rsc,
        primary: withRsc,
        ...(dependentRole === undefined ? {} : { dependentRole }),
        ...(primaryRole === undefined ? {} : { primaryRole }),
      },
    ];
  }
  // Only one side of a colocation may be a tag or template. Anything more requires resource sets.
  if (!isPlain(document, known, rsc) && !isPlain(document, known, withRsc)) return [];
  const asSet = (resource: string, role: ConstraintRole | undefined): WrittenSet => ({
    id: resource,
    resources: expand(document, known, resource),
    isSequential: false,
    requireAll: true,
    ...(role === undefined ? {} : { role }),
  });
  return colocatedPairs([asSet(rsc, dependentRole), asSet(withRsc, primaryRole)], shared);
}

function readOrderKind(element: XmlElement): OrderKind {
  const kind = element.attributes.kind?.toLowerCase();
  if (kind === 'optional' || kind === 'serialize' || kind === 'mandatory') return kind;
  if (element.attributes.score === undefined) return 'mandatory';
  return readScore(element, element.attributes.score, 0) === 0 ? 'optional' : 'mandatory';
}

function readOrder(
  document: CibDocument,
  known: KnownResources,
  element: XmlElement,
): readonly (OrderConstraint | OrderSetConstraint)[] {
  const id = requiredAttribute(element, 'id');
  const symmetricalText = element.attributes.symmetrical;
  const shared = {
    id,
    kind: readOrderKind(element),
    ...(symmetricalText === undefined ? {} : { symmetrical: readBoolean(symmetricalText, true) }),
  };
  const expanded = (written: readonly WrittenSet[]) =>
    orderedStages(written, shared.kind).map((sets) => ({ ...shared, sets }));
  const sets = readSets(document, known, element);
  if (sets.length > 0) return expanded(sets);
  const { first, then } = element.attributes;
  if (first === undefined || then === undefined) return [];
  const firstAction = readOperation(element, 'first-action') ?? 'start';
  const thenAction = readOperation(element, 'then-action') ?? firstAction;
  const requireAll = element.attributes['require-all'];
  if (isPlain(document, known, first) && isPlain(document, known, then)) {
    return [
      {
        ...shared,
        first,
        firstAction,
        then,
        thenAction,
        ...(requireAll === undefined ? {} : { requireAll: readBoolean(requireAll, true) }),
      },
    ];
  }
  const asSet = (resource: string, action: OrderedOperation): WrittenSet => ({
    id: resource,
    resources: expand(document, known, resource),
    isSequential: false,
    requireAll: true,
    action,
  });
  return expanded([asSet(first, firstAction), asSet(then, thenAction)]);
}
