/**
 * Rules of location constraints in words: what they say, and the values by which they hold on a node.
 */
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
import { nodeTrouble } from './nodes.ts';
import { latestData } from './requests.ts';
import type { Survey } from './survey.ts';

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

const nameOf = (attribute: string): string => (attribute === '#uname' ? 'the name' : attribute);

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
  if (operation === 'date-spec') return `the UTC time has ${specWords(spec ?? {})}`;
  return `it is ${[after, before].filter((words) => words !== null).join(' and ')}`;
}

/** What the condition asks for, to be said after `where`. */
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

/** Comparisons of one attribute with its name said once: `pingd is less than 1 or not set`, `state is neither a nor b`. */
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

const contextOn = (survey: Survey, node: string): RuleContext => ({
  nowMs: survey.model.nowMs,
  nodeAttribute: (name) => survey.attribute(node, name),
});

/** Whether the condition holds on the node. Values that a rule takes from a resource's parameters are not looked at. */
export const holdsOn = (survey: Survey, condition: Condition, node: string): boolean =>
  holds(condition, contextOn(survey, node));

/** The single comparisons and dates by which the condition holds there. */
function groundsOf(survey: Survey, condition: Condition, node: string): readonly Condition[] {
  if (condition.kind !== 'and' && condition.kind !== 'or') return [condition];
  return condition.parts.filter((part) => holdsOn(survey, part, node)).flatMap((part) => groundsOf(survey, part, node));
}

/** `pingd is 0 on alpha and beta`, or what the time is: the values by which the condition holds. */
export function groundsWords(survey: Survey, condition: Condition, nodes: readonly string[]): string {
  const grounds = nodes.flatMap((node) => groundsOf(survey, condition, node));
  const attributes = new Set(grounds.flatMap((each) => (each.kind === 'attribute' ? [each.attribute] : [])));
  attributes.delete('#uname');
  const values = [...attributes].map((attribute) => valueWords(survey, attribute, nodes));
  const dated = grounds.some(({ kind }) => kind === 'date') ? [`it is ${momentWords(survey.model.nowMs)}`] : [];
  return listed([...values, ...dated]);
}

function valueWords(survey: Survey, attribute: string, nodes: readonly string[]): string {
  const byValue = new Map<string | null, string[]>();
  for (const node of nodes) {
    const value = survey.attribute(node, attribute);
    byValue.set(value, [...(byValue.get(value) ?? []), node]);
  }
  const places = [...byValue].map(([value, own]) => `${value === null ? 'not set' : value} on ${listed(own)}`);
  return `${attribute} is ${places.join(' and ')}`;
}

/** The nodes that the condition leaves out by name, where it does nothing else; else `null`. */
export function exceptNodes(condition: Condition): readonly string[] | null {
  if (condition.kind === 'attribute') {
    const isName = condition.attribute === '#uname' && condition.comparison === 'ne' && condition.value !== undefined;
    return isName ? [condition.value as string] : null;
  }
  if (condition.kind !== 'and') return null;
  const parts = condition.parts.map(exceptNodes);
  return parts.every((part) => part !== null) ? parts.flat() : null;
}

/** Whether the rule is for the promoted role alone. */
export const isForPromotion = ({ role }: Pick<LocationConstraint, 'role'>, rule?: LocationRule): boolean =>
  (rule?.role ?? role) === 'Promoted';

/** That a rule forbids the resource some nodes: what it says, and why it holds there. */
export function forbiddingRule(
  survey: Survey,
  constraint: LocationConstraint,
  rule: LocationRule,
  node: string,
): Cause {
  const { id, resource } = constraint;
  const promotion = isForPromotion(constraint, rule);
  const only = exceptNodes(rule.condition);
  if (only) return onlyOn(survey, constraint, only, promotion);
  const where = conditionWords(rule.condition);
  const isTimed = attributesIn(rule.condition).length === 0;
  const link = isTimed ? 'while' : 'where';
  const forbids = promotion
    ? `keeps ${resource} from being promoted ${link}`
    : `keeps ${resource} off ${isTimed ? 'every node' : 'nodes'} ${link}`;
  const grounds = groundsOf(survey, rule.condition, node);
  const read = new Set(grounds.flatMap((each) => (each.kind === 'attribute' ? [each.attribute] : [])));
  return {
    key: `rule ${id} ${where}`,
    nodes: [node],
    say: (nodes) =>
      [`constraint ${id} ${forbids} ${where}`, groundsWords(survey, rule.condition, nodes)]
        .filter((clause) => clause !== '')
        .join('; '),
    remedy: otherValue(survey, rule.condition, grounds, node),
    behind: [...read].flatMap((attribute) => attributeCauses(survey, attribute, node)),
    isEverywhere: isTimed,
  };
}

function onlyOn(
  survey: Survey,
  { id, resource }: LocationConstraint,
  only: readonly string[],
  promotion: boolean,
): Cause {
  const away = only.flatMap((name) => nodeTrouble(survey, name) ?? []);
  const claim = promotion ? latestData(survey, resource, away) : null;
  if (claim) return claim;
  const names = listed(only);
  const guard = `replication sets such a constraint where the data of the others may be old: remove it only if ${names} is lost for good`;
  const what = promotion ? 'be promoted' : 'run';
  return plainCause(`constraint ${id} lets ${resource} ${what} on ${names} only`, {
    behind: [...away, ...(promotion ? [plainCause(guard)] : [])],
  });
}

/** The value of an attribute with which the rule would not hold on the node: what would follow from it can be asked. */
function otherValue(survey: Survey, condition: Condition, grounds: readonly Condition[], node: string): Remedy | null {
  for (const ground of grounds) {
    if (ground.kind !== 'attribute' || ground.attribute.startsWith('#')) continue;
    const { attribute } = ground;
    const named = attributesIn(condition).flatMap((each) => (each.attribute === attribute ? (each.value ?? []) : []));
    const numbers = named.map(Number).filter(Number.isFinite);
    const values = [...named, ...numbers.flatMap((value) => [value + 1, value - 1]).map(String), '1'];
    const context = contextOn(survey, node);
    const value = values.find((other) => {
      const nodeAttribute = (name: string): string | null =>
        name === attribute ? other : survey.attribute(node, name);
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
