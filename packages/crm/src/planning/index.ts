/** Offline planning: builds the scheduler's input from a configuration file, without a running cluster. */
export { assumedModel } from '../controller/planning/assumed-model.ts';
export { MONITOR_TIMING_PARAMETER } from '../controller/planning/operation-settings.ts';
