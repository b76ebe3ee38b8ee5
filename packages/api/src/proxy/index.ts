/** The entry point of the proxy thread. */
export { serveProxy } from './serve-proxy.ts';
