/** The query worker, and the function that its thread runs. */
export { QueryWorker, rejectIfInvalid } from './query-worker.ts';
export { serveQueries } from './serve-queries.ts';
