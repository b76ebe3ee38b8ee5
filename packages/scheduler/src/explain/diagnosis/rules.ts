/** Describes the rules of location constraints: their conditions, and the values that make them match on a node. */

import { joinClauses, listed, listedInFull, t } from '@nyx/foundation';
import type { LocationConstraint, LocationRule } from '../../model/constraint.ts';
import type {
  AttributeCondition,
  CalendarRange,
  CombinedCondition,
  Condition,
  DateCondition,
  DateSpec,
} from '../../model/rule.ts';
import { boundsOf, holds, type RuleContext } from '../../rules/evaluate.ts';
import type { TimeZone } from '../../rules/time-zone.ts';
import type { Remedy } from '../reasons.ts';
import { momentWords, zoneWords } from '../words.ts';
import { attributeCauses } from './attribute-sources.ts';
import { type Cause, plainCause, remedy } from './cause.ts';
import { nodeUnavailableCause } from './nodes.ts';
import type { PlanIndex } from './plan-index.ts';
import { upToDateDataCause } from './requests.ts';

const COMPARISONS: Readonly<Record<AttributeCondition['comparison'], (value: string) => string>> = {
  lt: (value) => t`less than ${value}`,
  lte: (value) => t`at most ${value}`,
  gt: (value) => t`more than ${value}`,
  gte: (value) => t`at least ${value}`,
  eq: (value) => value,
  ne: (value) => t`other than ${value}`,
  defined: () => t`set`,
  notDefined: () => t`not set`,
};

const attributeIs = (attribute: string, values: string): string =>
  attribute === '#uname' ? t`the node name is ${values}` : t`attribute ${attribute} is ${values}`;

const acceptedValues = ({ comparison, value = '' }: AttributeCondition): string => COMPARISONS[comparison](value);

const operatorWords = (kind: CombinedCondition['kind']): string => (kind === 'and' ? t` and ` : t` or `);

const rangeWords = (name: string, { from, to }: CalendarRange): string =>
  from === to ? `${name} ${from}` : t`${name} ${from ?? ''} to ${to ?? ''}`;

const specWords = (spec: DateSpec): string =>
  listedInFull(Object.entries(spec).map(([name, range]) => rangeWords(name, range as CalendarRange)));

function dateWords(condition: DateCondition, zone: TimeZone | undefined): string {
  const { operation, spec } = condition;
  const [startMs, endMs] = boundsOf(condition, zone);
  const [start, end] = [momentWords(startMs ?? 0, zone), momentWords(endMs ?? 0, zone)];
  if (operation === 'date-spec') return t`the current ${zoneWords(zone)} time matches ${specWords(spec ?? {})}`;
  if (endMs === undefined) return t`the time is after ${start}`;
  return startMs === undefined ? t`the time is before ${end}` : t`the time is after ${start} and before ${end}`;
}

/** Describes a rule condition as a clause that can follow "where". */
export function conditionWords(condition: Condition, zone: TimeZone | undefined): string {
  switch (condition.kind) {
    case 'attribute':
      return attributeIs(condition.attribute, acceptedValues(condition));
    case 'date':
      return dateWords(condition, zone);
    case 'and':
    case 'or':
      return (
        oneAttributeWords(condition) ??
        condition.parts.map((part) => conditionWords(part, zone)).join(operatorWords(condition.kind))
      );
    case 'resource':
      return t`the agent is ${[condition.class, condition.provider, condition.type].filter(Boolean).join(':')}`;
    default:
      return t`the operation is ${condition.name}`;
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

  if (kind === 'and' && comparisons.every(({ comparison }) => comparison === 'ne')) {
    const values = comparisons.map(({ value = '' }) => value);
    return attributeIs(first.attribute, t`neither ${values.slice(0, -1).join(', ')} nor ${values.at(-1) ?? ''}`);
  }
  const asked = comparisons.map(acceptedValues);
  return attributeIs(first.attribute, asked.join(operatorWords(kind)));
}

const contextOn = (lookup: PlanIndex, node: string): RuleContext => ({
  nowMs: lookup.model.nowMs,
  timeZone: lookup.model.timeZone,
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
  const { nowMs, timeZone } = lookup.model;
  const dated = grounds.some(({ kind }) => kind === 'date') ? [t`it is now ${momentWords(nowMs, timeZone)}`] : [];
  return joinClauses([...values, ...dated]);
}

function valueWords(lookup: PlanIndex, attribute: string, nodes: readonly string[]): string {
  const byValue = new Map<string | null, string[]>();
  for (const node of nodes) {
    const value = lookup.attribute(node, attribute);
    byValue.set(value, [...(byValue.get(value) ?? []), node]);
  }
  return joinClauses(
    [...byValue].map(([value, own]) =>
      value === null ? t`${attribute} is not set on ${listed(own)}` : t`${attribute} is ${value} on ${listed(own)}`,
    ),
  );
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
  const where = conditionWords(rule.condition, lookup.model.timeZone);
  const isTimed = attributesIn(rule.condition).length === 0;
  const promotionBan = isTimed
    ? t`constraint ${id} bans ${resource} from being promoted while ${where}`
    : t`constraint ${id} bans ${resource} from being promoted where ${where}`;
  const placementBan = isTimed
    ? t`constraint ${id} bans ${resource} from every node while ${where}`
    : t`constraint ${id} bans ${resource} from nodes where ${where}`;
  const ban = promotion ? promotionBan : placementBan;
  const grounds = groundsOf(lookup, rule.condition, node);
  const read = new Set(grounds.flatMap((each) => (each.kind === 'attribute' ? [each.attribute] : [])));
  return {
    key: `rule ${id} ${where}`,
    nodes: [node],
    say: (nodes) =>
      joinClauses([ban, describeMatchingValues(lookup, rule.condition, nodes)].filter((clause) => clause !== '')),
    remedy: otherValue(lookup, rule.condition, grounds, node),
    behind: [...read].flatMap((attribute) => attributeCauses(lookup, attribute, node)),
    isEverywhere: isTimed,
    isRoot: true,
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
  const guard = t`the replication software adds this kind of constraint when other nodes may have outdated data: remove it only if ${names} is permanently lost`;
  const sentence = promotion
    ? t`constraint ${id} allows ${resource} to be promoted only on ${names}`
    : t`constraint ${id} allows ${resource} to run only on ${names}`;
  return plainCause(sentence, {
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
