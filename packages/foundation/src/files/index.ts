/** Files that are kept, for shells. */
export { replaceFile } from './replace-file.ts';
