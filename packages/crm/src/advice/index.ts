/** The query worker, and the function that its thread runs. */
export { QueryWorker } from './advisor.ts';
export { rejectIfInvalid } from './refuse-mistakes.ts';
export { serveQueries } from './serve-advice.ts';
