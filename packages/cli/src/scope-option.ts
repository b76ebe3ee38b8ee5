import type { TokenScope } from '@nyx/api/client';
import type { GivenOptions } from './command.ts';
import { UsageError } from './usage-error.ts';

/** What `--scope` says; `null` where it was not given. Throws a {@link UsageError} for a scope that there is not. */
export function scopeOption(options: GivenOptions): TokenScope | null {
  const scope = options.value('scope');
  if (scope === null || scope === 'read' || scope === 'admin') return scope;
  throw new UsageError(`--scope ${scope} does not exist.`, 'A scope is read or admin.');
}
