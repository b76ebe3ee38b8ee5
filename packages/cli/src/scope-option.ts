import type { TokenScope } from '@nyx/api/client';
import type { GivenOptions } from './command.ts';
import { UsageError } from './usage-error.ts';

/** Returns the value of `--scope`, or `null` if it was not given. Throws a {@link UsageError} for an unknown scope. */
export function scopeOption(options: GivenOptions): TokenScope | null {
  const scope = options.value('scope');
  if (scope === null || scope === 'read' || scope === 'admin') return scope;
  throw new UsageError(`Invalid value for --scope: ${scope}.`, 'Use read or admin.');
}
