/**
 * Checks that the time zone exists. Releases know different zones, so only a new configuration is checked: every member
 * must accept a committed one.
 */
import { isKnownTimeZone } from '@nyx/scheduler/rules';
import { timeZoneProblem } from '../document/text-forms.ts';
import { type CheckContext, pathName } from './check-context.ts';

export function checkTimeZone({ document, places, problems }: CheckContext): void {
  const name = document['time-zone'];
  if (name === undefined || isKnownTimeZone(name)) return;
  problems.report(places.value(['time-zone']), timeZoneProblem(name, pathName(['time-zone'])));
}
