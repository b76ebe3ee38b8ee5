/** The kinds of problems. This file has no imports at run time, so the console can share it. */
import type { HealthProblem } from './verdict.ts';

/** The prefixes of problem ids. Among problems of equal severity and state, an earlier kind ranks first. */
export const PROBLEM_KINDS = [
  'manager',
  'quorum',
  'fencing',
  'outage',
  'probe',
  'resource',
  'maintenance',
  'stop',
  'node',
  'standby',
  'unfenced',
  'device',
  'witness',
  'data',
  'link',
  'warning',
  'security',
  'failure',
  'failover',
  'busy',
] as const;

export type ProblemKind = (typeof PROBLEM_KINDS)[number];

/** Returns the kind of a problem, or `undefined` if only a later release knows it. */
export const kindOfProblem = ({ id }: Pick<HealthProblem, 'id'>): ProblemKind | undefined =>
  PROBLEM_KINDS.find((kind) => id.startsWith(`${kind}-`));

/** Whether only an administrator may acknowledge the problem. */
export const needsAdministrator = (problem: Pick<HealthProblem, 'id'>): boolean =>
  kindOfProblem(problem) === 'security';
