/** Offline planning: builds the scheduler's input from a configuration file, without a running cluster. */
export { assumedModel } from '../controller/planning/assumed-model.ts';
