/**
 * Loads `node:http` without side effects. An `import` reads every export of the module, and one of its getters loads a
 * second HTTP client, which costs 6 MB per thread and a third of a command's startup time.
 */
export const { createServer, IncomingMessage, request } = process.getBuiltinModule('node:http');
