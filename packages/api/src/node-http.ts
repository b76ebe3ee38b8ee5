/**
 * Node's HTTP, by the way that loads nothing else. An `import` of `node:http` reads all that the module exports, and one of its getters loads a second
 * HTTP client: 6 MB for each thread, and a third of the time that a command takes to start.
 */
export const { createServer, request } = process.getBuiltinModule('node:http');
