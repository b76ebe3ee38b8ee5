/**
 * Imports the time zone of date rules. Pacemaker evaluates them in the local time of its host, which the CIB does not
 * record.
 */
import { readDate, type XmlElement } from '@nyx/scheduler';
import { type Decisions, toDecide } from './findings.ts';

export interface PacemakerTimeZone {
  /** An IANA name. */
  readonly name: string;
  /** True if neither the operator nor the Pacemaker host has confirmed the name. */
  readonly assumed: boolean;
}

/**
 * Returns the time zone that the configuration needs, or `null` if no rule depends on one. If the zone is only assumed,
 * records each such rule as changed. Throws `NYX_SCHEDULER_INVALID_CIB` for an invalid date.
 */
export function convertTimeZone(
  configuration: XmlElement | undefined,
  zone: PacemakerTimeZone,
  decisions: Decisions,
): PacemakerTimeZone | null {
  const expressions = configuration ? localExpressionsIn(configuration) : [];
  const assumed = toDecide(
    `the CIB does not name the time zone of its rules, so the import assumes ${zone.name}. If the Pacemaker hosts use another zone, repeat the import with --time-zone NAME`,
  );
  if (zone.assumed) for (const { name, attributes } of expressions) decisions.set(attributes.id ?? name, assumed);
  return expressions.length > 0 ? zone : null;
}

function localExpressionsIn(element: XmlElement): readonly XmlElement[] {
  if (element.name !== 'date_expression') return element.children.flatMap(localExpressionsIn);
  const { operation, isStartLocal, isEndLocal } = readDate(element);
  return operation === 'date-spec' || isStartLocal || isEndLocal ? [element] : [];
}
