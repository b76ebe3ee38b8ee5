/** Converts Pacemaker constraints to Nyx constraints. */

import type {
  ConfiguredColocation,
  ConfiguredLocation,
  ConfiguredOrder,
  ConstraintConfiguration,
  InstanceRole,
  OrderedStage,
} from '@nyx/config';
import { PREFERENCE_SCORE } from '@nyx/config';
import { nearestWord, nodeName, resourceId } from '@nyx/foundation';
import {
  type ClusterModel,
  type ColocationConstraint,
  type Condition,
  type ConstraintRole,
  conditionText,
  INFINITY,
  type LocationConstraint,
  type OrderConstraint,
  type OrderSetConstraint,
  readCondition,
} from '@nyx/scheduler';
import { blocking, changed, type Decisions, type Judgement, toDecide } from './findings.ts';

export interface ConstraintConversion {
  /** Returns the imported name of a resource and whether it is promotable, or `null` if it was not imported. */
  readonly subject: (id: string) => { readonly name: string; readonly hasRoles: boolean } | null;
  /** True if one of the two resources contains the other. */
  readonly isWithin: (one: string, other: string) => boolean;
  readonly nodeNameOf: (name: string) => string | null;
  /** The names of the imported resources and nodes in the CIB. */
  readonly names: readonly string[];
  readonly decisions: Decisions;
}

const NO_SUCH_ROLE = toDecide('the constraint is omitted because it applies to a role that the resource never has');
const WITHIN = changed('the constraint is omitted because a group already colocates and orders its members');

export function convertConstraints(
  conversion: ConstraintConversion,
  { locations, colocations, orders }: ClusterModel['constraints'],
): readonly ConstraintConfiguration[] {
  const converted: ConstraintConfiguration[] = [
    ...locations.flatMap((each) => convertLocation(conversion, each)),
    ...colocations.flatMap((each) => convertColocation(conversion, each)),
    ...orders.flatMap((each) => convertOrder(conversion, each)),
  ];
  return withoutRepetition(conversion, converted);
}

function omit(conversion: ConstraintConversion, id: string, missing: string): readonly [] {
  const nearest = nearestWord(missing, conversion.names);
  const guess = nearest === null ? '' : ` (did you mean ${nearest}?)`;
  const reason = `the constraint is omitted because ${missing} does not exist or was not imported${guess}`;
  return decide(conversion, id, toDecide(reason));
}

function decide(conversion: ConstraintConversion, id: string, judgement: Judgement): readonly [] {
  if (!conversion.decisions.has(id)) conversion.decisions.set(id, judgement);
  return [];
}

/**
 * Returns the role that a constraint is limited to: `null` for no limit, `undefined` if the constraint can never apply.
 */
function roleOf(role: ConstraintRole | undefined, hasRoles: boolean): InstanceRole | null | undefined {
  if (role !== 'Promoted') return null;
  return hasRoles ? 'Promoted' : undefined;
}

/** Like `roleOf`, for colocations, which can also be limited to unpromoted instances. */
function boundRole(role: ConstraintRole | undefined, hasRoles: boolean): InstanceRole | null | undefined {
  if (role !== 'Unpromoted') return roleOf(role, hasRoles);
  return hasRoles ? 'Unpromoted' : undefined;
}

function convertLocation(
  conversion: ConstraintConversion,
  constraint: LocationConstraint,
): readonly ConfiguredLocation[] {
  const { id, resource, discovery = 'always', rules } = constraint;
  const subject = conversion.subject(resource);
  if (!subject) return omit(conversion, id, resource);
  const located = (
    role: ConstraintRole | undefined,
    nodes: ConfiguredLocation['nodes'],
    score: number,
    scoreAttribute: string | null = null,
  ): readonly ConfiguredLocation[] => {
    const limited = roleOf(role, subject.hasRoles);
    if (limited === undefined) return decide(conversion, id, NO_SUCH_ROLE);
    const located = { kind: 'location', id, resource: resourceId(subject.name), role: limited, nodes } as const;
    return [{ ...located, score, scoreAttribute, discovery }];
  };
  if (!rules) {
    const node = conversion.nodeNameOf(constraint.node ?? '');
    return node === null
      ? omit(conversion, id, constraint.node ?? '')
      : located(constraint.role, nodeName(node), constraint.score ?? 0);
  }
  return rules.flatMap((rule) => {
    // Drop a location rule with `role=Started`, which has no effect in Pacemaker: it matches only that exact role, and
    // no resource has it during placement.
    if (rule.role === 'Started')
      return decide(
        conversion,
        id,
        changed('the location rule is omitted because role=Started never matches during placement'),
      );
    const condition = writable(rule.condition, conversion.nodeNameOf);
    // With `score-attribute`, the numeric score is ignored.
    const score = rule.scoreAttribute === undefined ? rule.score : PREFERENCE_SCORE;
    const named = condition && nodeIn(condition);
    if (named !== null) {
      const node = conversion.nodeNameOf(named);
      return node === null
        ? omit(conversion, id, named)
        : located(rule.role ?? constraint.role, nodeName(node), score, rule.scoreAttribute);
    }
    if (condition === null)
      return decide(
        conversion,
        id,
        blocking('the rule of the location constraint cannot be expressed as a Nyx condition'),
      );
    return located(rule.role ?? constraint.role, condition, score, rule.scoreAttribute);
  });
}

/** Returns the node name if the condition only tests for that one name, otherwise `null`. */
export function nodeIn(condition: Condition): string | null {
  if (condition.kind === 'and' || condition.kind === 'or') {
    const [only, ...more] = condition.parts;
    return only && more.length === 0 ? nodeIn(only) : null;
  }
  const isName = condition.kind === 'attribute' && condition.attribute === '#uname' && condition.comparison === 'eq';
  return isName && condition.valueSource === undefined ? (condition.value ?? null) : null;
}

/** Formats the condition and parses it again. Returns `null` if the configuration syntax cannot express it. */
export function writable(condition: Condition, nodeNameOf: (name: string) => string | null): Condition | null {
  const simple = simplified(condition, nodeNameOf);
  const read = readCondition(conditionText(simple));
  return read.ok ? read.condition : null;
}

/** Removes redundant nesting and applies node renames. An empty condition matches every node. */
function simplified(condition: Condition, nodeNameOf: (name: string) => string | null): Condition {
  if (condition.kind === 'and' || condition.kind === 'or') {
    const parts = condition.parts.map((part) => simplified(part, nodeNameOf));
    const [only, ...more] = parts;
    if (only === undefined) return { kind: 'attribute', attribute: '#uname', comparison: 'defined' };
    return more.length === 0 ? only : { ...condition, parts };
  }
  const isName = condition.kind === 'attribute' && condition.attribute === '#uname' && condition.value !== undefined;
  return isName ? { ...condition, value: nodeNameOf(condition.value) ?? condition.value } : condition;
}

function convertColocation(
  conversion: ConstraintConversion,
  constraint: ColocationConstraint,
): readonly ConfiguredColocation[] {
  const { id, score, nodeAttribute = '#uname', influence = null } = constraint;
  const [dependent, primary] = [conversion.subject(constraint.dependent), conversion.subject(constraint.primary)];
  if (!dependent || !primary) return omit(conversion, id, dependent ? constraint.primary : constraint.dependent);
  if (score === 0)
    return decide(conversion, id, changed('the colocation is omitted because a score of 0 has no effect'));
  if (conversion.isWithin(dependent.name, primary.name)) return decide(conversion, id, WITHIN);
  const dependentRole = boundRole(constraint.dependentRole, dependent.hasRoles);
  const primaryRole = boundRole(constraint.primaryRole, primary.hasRoles);
  if (dependentRole === undefined || primaryRole === undefined) return decide(conversion, id, NO_SUCH_ROLE);
  return [
    {
      kind: 'colocation',
      id,
      dependent: resourceId(dependent.name),
      dependentRole,
      primary: resourceId(primary.name),
      primaryRole,
      score,
      by: nodeAttribute === '#uname' ? null : nodeAttribute,
      influence,
    },
  ];
}

function convertOrder(
  conversion: ConstraintConversion,
  constraint: OrderConstraint | OrderSetConstraint,
): readonly ConfiguredOrder[] {
  const { id, kind: strictness } = constraint;
  const symmetrical = strictness !== 'serialize' && (constraint.symmetrical ?? true);
  const chain = 'sets' in constraint ? chainOfSets(constraint) : chainOf(constraint);
  const stages = chain.flatMap((stage): readonly OrderedStage[] => {
    const steps = stage.steps.flatMap(({ action, resource }) => {
      const subject = conversion.subject(resource);
      const isPossible = subject?.hasRoles === true || action === 'start' || action === 'stop';
      return subject && isPossible ? [{ action, resource: resourceId(subject.name) }] : [];
    });
    return steps.length === 0 ? [] : [{ ...stage, steps }];
  });
  const missing = chain.flatMap(({ steps }) => steps).find(({ resource }) => !conversion.subject(resource));
  if (stages.length < 2) return missing ? omit(conversion, id, missing.resource) : decide(conversion, id, NO_SUCH_ROLE);
  const isNested = stages.some((stage, index) =>
    (stages[index - 1]?.steps ?? []).some((earlier) =>
      stage.steps.some((later) => conversion.isWithin(earlier.resource, later.resource)),
    ),
  );
  if (isNested) return decide(conversion, id, WITHIN);
  if (stages.flatMap(({ steps }) => steps).length < chain.flatMap(({ steps }) => steps).length)
    decide(
      conversion,
      id,
      toDecide('the order omits its steps for a resource that was not imported or lacks that role'),
    );
  return [{ kind: 'order', id, stages, strictness, symmetrical }];
}

type Chain = readonly {
  readonly steps: readonly { readonly action: OrderConstraint['firstAction']; readonly resource: string }[];
  readonly isOneEnough: boolean;
}[];

const chainOf = ({ first, firstAction, then, thenAction, requireAll = true }: OrderConstraint): Chain => [
  { steps: [{ action: firstAction, resource: first }], isOneEnough: !requireAll },
  { steps: [{ action: thenAction, resource: then }], isOneEnough: false },
];

const chainOfSets = ({ sets }: OrderSetConstraint): Chain =>
  sets.map(({ resources, action = 'start', requireAll }) => ({
    steps: resources.map((resource) => ({ action, resource })),
    isOneEnough: !requireAll,
  }));

/** Merges equal constraints, which Nyx's validation would reject. Their scores add up, as they do in Pacemaker. */
function withoutRepetition(
  conversion: ConstraintConversion,
  constraints: readonly ConstraintConfiguration[],
): readonly ConstraintConfiguration[] {
  const kept = new Map<string, ConstraintConfiguration>();
  const keep = (constraint: ConstraintConfiguration): void => {
    const key = JSON.stringify({ ...constraint, id: null });
    const equal = kept.get(key);
    if (!equal) return void kept.set(key, constraint);
    if (equal.id !== constraint.id) decide(conversion, constraint.id, repeats(equal));
    if (equal.kind === 'order' || Math.abs(equal.score) >= INFINITY || hasScoreAttribute(equal)) return;
    // The sum can equal a third constraint.
    kept.delete(key);
    keep({ ...equal, score: Math.max(-INFINITY, Math.min(INFINITY, 2 * equal.score)) });
  };
  for (const constraint of constraints) keep(constraint);
  return [...kept.values()];
}

const hasScoreAttribute = (constraint: ConstraintConfiguration): boolean =>
  constraint.kind === 'location' && constraint.scoreAttribute !== null;

const repeats = (equal: ConstraintConfiguration): Judgement =>
  hasScoreAttribute(equal)
    ? toDecide(`the constraint is omitted because it repeats ${equal.id}, so the attribute's score counts only once`)
    : changed(`the constraint is merged into ${equal.id}, which it repeats`);
