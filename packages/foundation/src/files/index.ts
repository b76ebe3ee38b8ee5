/** Durable file writes, for I/O code outside the deterministic cores. */
export { createFile, replaceFile } from './replace-file.ts';
export { previousFileOf, RotatingFile } from './rotating-file.ts';
