/**
 * The part of the scheduler that interprets operation results, without planning (`@nyx/scheduler/replay`). Nyx's replicas
 * run it while they apply messages, so a change of its answers needs a feature level.
 */

export { forgetFailures, isRepeated, recordResult } from './history/record-result.ts';
export { changesResource, isHardError, judgeResult, NEEDS_COPY, OCF, plainExitCode } from './history/result-meaning.ts';
export { resultWords } from './history/result-words.ts';
export { hasSurelyStopped } from './history/surely-stopped.ts';
export { GENERATED } from './model/generated-constraints.ts';
export { ON_FAIL_POLICIES } from './model/on-fail.ts';
export { DEFAULT_OPTIONS } from './model/options.ts';
export { INFINITY } from './model/score.ts';
export { resourceActivity } from './observe/resource-activity.ts';
export { assignmentsOf } from './plan/lookups.ts';
export { calendarFields, parseMoment } from './rules/calendar.ts';
export { holds } from './rules/evaluate.ts';
