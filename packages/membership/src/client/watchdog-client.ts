/** The client side of the requests that operate the watchdog. */
import type { WatchdogOrders } from '../contract.ts';
import type { RingFrameBodyOf, WatchdogOperation } from '../protocol/client.ts';

type Ask = <Type extends 'done' | 'watchdog-armed' | 'silent-for'>(
  operation: WatchdogOperation,
  reply: Type,
) => Promise<RingFrameBodyOf<Type>>;

export const createWatchdogClient = (ask: Ask): WatchdogOrders => ({
  async arm(settings) {
    const armed = await ask({ type: 'arm', ...settings }, 'watchdog-armed');
    const { driver, timeoutMs, lastFeedWithinMs, measuredResetMs } = armed;
    return { driver, timeoutMs, lastFeedWithinMs, ...(measuredResetMs > 0 && { measuredResetMs }) };
  },
  disarm: async () => void (await ask({ type: 'disarm' }, 'done')),
  reset: async (isTest) => void (await ask({ type: 'reset', isTest }, 'done')),
  silentMs: async (peer, enforceMs) => (await ask({ type: 'ask-silence', peer, enforceMs }, 'silent-for')).silentMs,
});
