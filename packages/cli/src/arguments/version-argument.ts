/** Parses the number of a configuration version. */
import { marked } from '@nyx/foundation';
import { UsageError } from './usage-error.ts';

/** Throws a {@link UsageError} for invalid input. */
export function versionIn(text: string): number {
  if (/^[1-9]\d{0,8}$/.test(text)) return Number(text);
  throw new UsageError(`Invalid version number: ${text}.`, marked`List the versions: [[nyxctl config history]]`);
}
