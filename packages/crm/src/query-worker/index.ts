/** The query worker, and the function that its thread runs. */
export { QueryWorker } from './query-worker.ts';
export { rejectIfInvalid } from './reject-if-invalid.ts';
export { serveQueries } from './serve-queries.ts';
