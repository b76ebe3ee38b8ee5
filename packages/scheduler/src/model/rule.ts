/**
 * The conditions of rules, which test a node's attributes, the current time, or a resource or operation.
 *
 * These types are plain data. `rules/evaluate.ts` evaluates them.
 */

/**
 * The operator that compares an attribute with a value. `defined` and `notDefined` test only whether the attribute is
 * set.
 */
export type AttributeComparison = 'lt' | 'gt' | 'lte' | 'gte' | 'eq' | 'ne' | 'defined' | 'notDefined';

/**
 * Compares a node attribute with a value. `#uname`, `#id`, `#kind`, `#is_dc` and `#ra-version` are built-in attributes.
 */
export interface AttributeCondition {
  readonly kind: 'attribute';
  readonly attribute: string;
  readonly comparison: AttributeComparison;
  /**
   * The value to compare with or, depending on `valueSource`, the name of the parameter or meta attribute that contains
   * it.
   */
  readonly value?: string;
  /**
   * The type as which values are compared. By default, `lt`, `lte`, `gt` and `gte` compare numerically if both values
   * are numbers; everything else compares as strings.
   */
  readonly valueType?: 'string' | 'integer' | 'number' | 'version';
  /** With `param` or `meta`, `value` names the resource parameter or meta attribute to compare with. */
  readonly valueSource?: 'literal' | 'param' | 'meta';
}

/** An inclusive range for one calendar field. A missing bound means no limit. */
export interface CalendarRange {
  readonly from?: number;
  readonly to?: number;
}

/** Calendar fields that must all match. All fields are in the model's time zone. */
export interface DateSpec {
  readonly seconds?: CalendarRange;
  readonly minutes?: CalendarRange;
  readonly hours?: CalendarRange;
  readonly monthdays?: CalendarRange;
  /** The days of the week that match: 1 is Monday, 7 is Sunday. */
  readonly weekdays?: CalendarRange;
  readonly yeardays?: CalendarRange;
  readonly months?: CalendarRange;
  readonly weeks?: CalendarRange;
  readonly years?: CalendarRange;
  readonly weekyears?: CalendarRange;
}

export const CALENDAR_FIELDS = [
  'seconds',
  'minutes',
  'hours',
  'monthdays',
  'weekdays',
  'yeardays',
  'months',
  'weeks',
  'years',
  'weekyears',
] as const satisfies readonly (keyof DateSpec)[];

/**
 * Compares the current time with a start time, an end time (both in milliseconds since the Unix epoch) or a date
 * specification.
 */
export interface DateCondition {
  readonly kind: 'date';
  readonly operation: 'lt' | 'gt' | 'in-range' | 'date-spec';
  readonly startMs?: number;
  readonly endMs?: number;
  /** Set if `startMs` was written without an offset, and so counts from 1970-01-01 00:00 in the model's time zone. */
  readonly isStartLocal?: true;
  /** The same for `endMs`. */
  readonly isEndLocal?: true;
  readonly spec?: DateSpec;
}

/** Matches resources by agent. An omitted field matches anything. */
export interface ResourceCondition {
  readonly kind: 'resource';
  readonly class?: string;
  readonly provider?: string;
  readonly type?: string;
}

/** Matches operations by name and, if given, by interval. */
export interface OperationCondition {
  readonly kind: 'operation';
  readonly name: string;
  readonly intervalMs?: number;
}

/** Matches if all (`and`) or at least one (`or`) of its parts match. */
export interface CombinedCondition {
  readonly kind: 'and' | 'or';
  readonly parts: readonly Condition[];
}

export type Condition = AttributeCondition | DateCondition | ResourceCondition | OperationCondition | CombinedCondition;
