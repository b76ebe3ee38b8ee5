/** Submits the changes that users make to their own credentials. Each is written to the disks of all nodes. */
import type { ClusterCommand } from '@nyx/contract';
import { NyxError, t } from '@nyx/foundation';
import { rateLimit } from './rate-limit.ts';
import type { RouteOptions } from './route-options.ts';

const CHANGES_PER_HOUR = 10;

/**
 * Returns a function that submits a user's command, or rejects with `NYX_API_TOO_MANY_CHANGES`. Each type of command has its own
 * limit, so that sign-outs cannot block a password change.
 */
export function selfService({ service, clock }: Pick<RouteOptions, 'service' | 'clock'>) {
  const waitMs = rateLimit(clock, CHANGES_PER_HOUR, 3_600_000);
  return async (user: string, command: ClusterCommand): Promise<void> => {
    const retryAfterS = Math.ceil(waitMs(`${command.type} ${user}`) / 1000);
    if (retryAfterS > 0) {
      const detail = t`${user} has made this change ${CHANGES_PER_HOUR} times in an hour. Try again in ${Math.ceil(retryAfterS / 60)} min.`;
      throw new NyxError('NYX_API_TOO_MANY_CHANGES', detail, { data: { retryAfterS } });
    }
    await service.submit(command, { by: user, reason: '', isSelfService: true });
  };
}
