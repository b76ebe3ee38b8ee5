/** The rule language alone, so that nyxd can read its configuration without loading the scheduler. */
export type { Condition } from '../model/rule.ts';
export { inherit, RESOURCE_DEFAULTS } from '../model/settings.ts';
export { conditionText, readCondition } from './condition-text.ts';
export { holds } from './evaluate.ts';
export { isKnownTimeZone, isTimeZoneName } from './time-zone.ts';
