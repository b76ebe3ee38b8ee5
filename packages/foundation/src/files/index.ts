/** Durable file writes, for I/O code outside the deterministic cores. */
export { createFile, replaceFile } from './replace-file.ts';
