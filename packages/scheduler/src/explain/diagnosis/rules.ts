/** Describes the rules of location constraints: their conditions, and the values that make them match on a node. */
import { listed } from '@nyx/foundation';
import type { LocationConstraint, LocationRule } from '../../model/constraint.ts';
import type {
  AttributeCondition,
  CalendarRange,
  CombinedCondition,
  Condition,
  DateCondition,
  DateSpec,
} from '../../model/rule.ts';
import { holds, type RuleContext } from '../../rules/evaluate.ts';
import type { Remedy } from '../reasons.ts';
import { momentWords } from '../words.ts';
import { attributeCauses } from './attribute-sources.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import { nodeUnavailableCause } from './nodes.ts';
import type { PlanIndex } from './plan-index.ts';
import { upToDateDataCause } from './requests.ts';

const COMPARISONS: Readonly<Record<AttributeCondition['comparison'], string>> = {
  lt: 'is less than',
  lte: 'is at most',
  gt: 'is more than',
  gte: 'is at least',
  eq: 'is',
  ne: 'is not',
  defined: 'is set',
  notDefined: 'is not set',
};

const nameOf = (attribute: string): string => (attribute === '#uname' ? 'the node name' : attribute);

function attributeWords({ attribute, comparison, value }: AttributeCondition): string {
  return [nameOf(attribute), COMPARISONS[comparison], value].filter((word) => word !== undefined).join(' ');
}

const rangeWords = (name: string, { from, to }: CalendarRange): string =>
  from === to ? `${name} ${from}` : `${name} ${from ?? ''} to ${to ?? ''}`;

const specWords = (spec: DateSpec): string =>
  listed(Object.entries(spec).map(([name, range]) => rangeWords(name, range as CalendarRange)));

function dateWords({ operation, startMs, endMs, spec }: DateCondition): string {
  const after = startMs === undefined ? null : `after ${momentWords(startMs)}`;
  const before = endMs === undefined ? null : `before ${momentWords(endMs)}`;
  if (operation === 'date-spec') return `the current UTC time matches ${specWords(spec ?? {})}`;
  return `the time is ${[after, before].filter((words) => words !== null).join(' and ')}`;
}

/** Describes a rule condition as a clause that can follow "where". */
export function conditionWords(condition: Condition): string {
  switch (condition.kind) {
    case 'attribute':
      return attributeWords(condition);
    case 'date':
      return dateWords(condition);
    case 'and':
    case 'or':
      return oneAttributeWords(condition) ?? condition.parts.map(conditionWords).join(` ${condition.kind} `);
    case 'resource':
      return `the agent is ${[condition.class, condition.provider, condition.type].filter(Boolean).join(':')}`;
    default:
      return `the operation is ${condition.name}`;
  }
}

/**
 * Describes several comparisons of the same attribute, naming it once: `pingd is less than 1 or not set`,
 * `state is neither a nor b`.
 */
function oneAttributeWords({ kind, parts }: CombinedCondition): string | null {
  const comparisons = parts.filter((part) => part.kind === 'attribute');
  const [first] = comparisons;
  if (!first || parts.length < 2 || comparisons.length < parts.length) return null;
  if (comparisons.some(({ attribute }) => attribute !== first.attribute)) return null;
  const name = nameOf(first.attribute);
  if (kind === 'and' && comparisons.every(({ comparison }) => comparison === 'ne')) {
    return `${name} is neither ${comparisons.map(({ value }) => value).join(' nor ')}`;
  }
  const asked = comparisons.map((each) => attributeWords(each).slice(`${name} is `.length));
  return `${name} is ${asked.join(` ${kind} `)}`;
}

const contextOn = (lookup: PlanIndex, node: string): RuleContext => ({
  nowMs: lookup.model.nowMs,
  nodeAttribute: (name) => lookup.attribute(node, name),
});

/** True if the condition matches on the node. Ignores values that a rule takes from resource parameters. */
export const holdsOn = (lookup: PlanIndex, condition: Condition, node: string): boolean =>
  holds(condition, contextOn(lookup, node));

/** Returns the individual comparisons and date expressions that make the condition match on the node. */
function groundsOf(lookup: PlanIndex, condition: Condition, node: string): readonly Condition[] {
  if (condition.kind !== 'and' && condition.kind !== 'or') return [condition];
  return condition.parts.filter((part) => holdsOn(lookup, part, node)).flatMap((part) => groundsOf(lookup, part, node));
}

/**
 * Describes the attribute values or the current time that make the condition match, such as
 * `pingd is 0 on alpha and beta`.
 */
export function describeMatchingValues(lookup: PlanIndex, condition: Condition, nodes: readonly string[]): string {
  const grounds = nodes.flatMap((node) => groundsOf(lookup, condition, node));
  const attributes = new Set(grounds.flatMap((each) => (each.kind === 'attribute' ? [each.attribute] : [])));
  attributes.delete('#uname');
  const values = [...attributes].map((attribute) => valueWords(lookup, attribute, nodes));
  const dated = grounds.some(({ kind }) => kind === 'date') ? [`it is now ${momentWords(lookup.model.nowMs)}`] : [];
  return listed([...values, ...dated]);
}

function valueWords(lookup: PlanIndex, attribute: string, nodes: readonly string[]): string {
  const byValue = new Map<string | null, string[]>();
  for (const node of nodes) {
    const value = lookup.attribute(node, attribute);
    byValue.set(value, [...(byValue.get(value) ?? []), node]);
  }
  const places = [...byValue].map(([value, own]) => `${value === null ? 'not set' : value} on ${listed(own)}`);
  return `${attribute} is ${places.join(' and ')}`;
}

/**
 * If the condition consists only of `#uname ne NAME` comparisons, returns those node names. Otherwise returns `null`.
 */
export function exceptNodes(condition: Condition): readonly string[] | null {
  if (condition.kind === 'attribute') {
    const isName = condition.attribute === '#uname' && condition.comparison === 'ne' && condition.value !== undefined;
    return isName ? [condition.value as string] : null;
  }
  if (condition.kind !== 'and') return null;
  const parts = condition.parts.map(exceptNodes);
  return parts.every((part) => part !== null) ? parts.flat() : null;
}

/** True if the rule applies only to the promoted role. */
export const isForPromotion = ({ role }: Pick<LocationConstraint, 'role'>, rule?: LocationRule): boolean =>
  (rule?.role ?? role) === 'Promoted';

/** Explains a rule that bans the resource from a node: its condition, and why the condition matches there. */
export function forbiddingRule(
  lookup: PlanIndex,
  constraint: LocationConstraint,
  rule: LocationRule,
  node: string,
): Cause {
  const { id, resource } = constraint;
  const promotion = isForPromotion(constraint, rule);
  const only = exceptNodes(rule.condition);
  if (only) return onlyOn(lookup, constraint, only, promotion);
  const where = conditionWords(rule.condition);
  const isTimed = attributesIn(rule.condition).length === 0;
  const link = isTimed ? 'while' : 'where';
  const ban = promotion
    ? `constraint ${id} bans ${resource} from being promoted ${link} ${where}`
    : `constraint ${id} bans ${resource} from ${isTimed ? 'every node' : 'nodes'} ${link} ${where}`;
  const grounds = groundsOf(lookup, rule.condition, node);
  const read = new Set(grounds.flatMap((each) => (each.kind === 'attribute' ? [each.attribute] : [])));
  return {
    key: `rule ${id} ${where}`,
    nodes: [node],
    say: (nodes) =>
      [ban, describeMatchingValues(lookup, rule.condition, nodes)].filter((clause) => clause !== '').join('; '),
    remedy: otherValue(lookup, rule.condition, grounds, node),
    behind: [...read].flatMap((attribute) => attributeCauses(lookup, attribute, node)),
    isEverywhere: isTimed,
  };
}

function onlyOn(
  lookup: PlanIndex,
  { id, resource }: LocationConstraint,
  only: readonly string[],
  promotion: boolean,
): Cause {
  const away = only.flatMap((name) => nodeUnavailableCause(lookup, name) ?? []);
  const claim = promotion ? upToDateDataCause(lookup, resource, away) : null;
  if (claim) return claim;
  const names = listed(only);
  const guard =
    'the replication software adds this kind of constraint when other nodes may ' +
    `have outdated data: remove it only if ${names} is permanently lost`;
  const what = promotion ? 'be promoted' : 'run';
  return plainCause(`constraint ${id} allows ${resource} to ${what} only on ${names}`, {
    behind: [...away, ...(promotion ? [plainCause(guard)] : [])],
  });
}

/**
 * Finds a node attribute value with which the ban rule would no longer match the node, and suggests that the operator
 * try it with `what-if`.
 */
function otherValue(
  lookup: PlanIndex,
  condition: Condition,
  grounds: readonly Condition[],
  node: string,
): Remedy | null {
  for (const ground of grounds) {
    if (ground.kind !== 'attribute' || ground.attribute.startsWith('#')) continue;
    const { attribute } = ground;
    const named = attributesIn(condition).flatMap((each) => (each.attribute === attribute ? (each.value ?? []) : []));
    const numbers = named.map(Number).filter(Number.isFinite);
    const values = [...named, ...numbers.flatMap((value) => [value + 1, value - 1]).map(String), '1'];
    const context = contextOn(lookup, node);
    const value = values.find((other) => {
      const nodeAttribute = (name: string): string | null =>
        name === attribute ? other : lookup.attribute(node, name);
      return !holds(condition, { ...context, nodeAttribute });
    });
    if (value !== undefined) return remedy({ assumption: `set ${node} ${attribute}=${value}` });
  }
  return null;
}

export function attributesIn(condition: Condition): readonly AttributeCondition[] {
  if (condition.kind === 'attribute') return [condition];
  return condition.kind === 'and' || condition.kind === 'or' ? condition.parts.flatMap(attributesIn) : [];
}
