/** Durable file writes, for I/O code outside the deterministic cores. */
export { replaceFile } from './replace-file.ts';
