/** Entry point of the check that the packages run before this version replaces another; see `deploy/check-files`. */
import { isNyxError } from '@nyx/foundation';
import { readCommandLine } from './command-line.ts';
import { UNUSABLE_CONFIGURATION_STATUS } from './local-configuration.ts';
import { checkNodeFiles } from './upgrade-check.ts';

await checkNodeFiles(readCommandLine([])).catch((error: unknown) => {
  if (!isNyxError(error)) throw error;
  process.stderr.write(`${error.message}\n${error.remedy} (${error.code})\n`);
  process.exitCode = UNUSABLE_CONFIGURATION_STATUS;
});
