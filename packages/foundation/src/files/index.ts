/**
 * The only way in which Nyx creates files and directories. Root writes them, sometimes where another user has prepared a
 * name (CWE-59, CWE-377). The repository rule `file-creation` rejects the corresponding functions of `node:fs` elsewhere.
 */
export {
  createControlGroup,
  openDeviceForWriting,
  openPipeForWriting,
  setOomScoreAdjustment,
} from './kernel-interfaces.ts';
export { isReadFault, LastGood } from './last-good.ts';
export { overwrite } from './overwrite.ts';
export { type Entry, PLACEHOLDER_NAME, placeEntry, removeEntry } from './place-entry.ts';
export { readStart } from './read-start.ts';
export { previousFileOf, RotatingFile, readRotatedJson } from './rotating-file.ts';
export { exposureOf, isPlanted, isRedirected, isSharedDirectory, readSecretFile } from './secret-file.ts';
export {
  createDirectories,
  ensureOwnDirectory,
  ensureOwnDirectorySync,
  isOwnFile,
  isRefusedPath,
  openForUpdate,
  shareWithGroup,
  trustedRealPath,
  withPlainFile,
  withTrustedPath,
} from './trusted-path.ts';
export { createFile, replaceFile, replaceFileSync, syncDirectory, updateFile } from './write-file.ts';
