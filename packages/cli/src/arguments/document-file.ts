/** Reads a configuration file that is named on the command line. */
import { documentText, LIMITS } from '@nyx/config';
import { originOf, readInputStart } from './input-file.ts';

/** Reads only as much of an oversized file as validation needs to refuse it. */
export const readDocumentBytes = (path: string): Buffer => readInputStart(path, LIMITS.characters);

/** Throws `NYX_CLI_FILE_UNREADABLE`, `NYX_CONFIG_TOO_LARGE` or `NYX_CONFIG_NOT_TEXT`. */
export const readDocumentFile = (path: string): string => documentText(readDocumentBytes(path), originOf(path));
