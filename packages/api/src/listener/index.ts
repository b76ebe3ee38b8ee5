/** The code of the listener process. */
export { Pages } from './pages.ts';
export { serveListener } from './serve-listener.ts';
