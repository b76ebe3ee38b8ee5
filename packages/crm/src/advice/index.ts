/** The query worker, and the function that its thread runs. */
export { Advisor } from './advisor.ts';
export { refuseMistakes } from './refuse-mistakes.ts';
export { serveAdvice } from './serve-advice.ts';
