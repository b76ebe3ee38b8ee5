/**
 * Simulates a whole cluster in one process in virtual time. A seed determines the cluster, its faults and its workload.
 */
export { type RunOptions, type RunResult, runSeed } from './scenario/run-seed.ts';
