/** Polling for data that is not part of the live status stream. */

import type { ApiRequest } from '@nyx/api/requests';
import { useEffect, useRef, useState } from 'preact/hooks';
import { ask } from '../session.ts';

const DEFAULT_INTERVAL_MS = 10_000;

/**
 * Repeats the request while the tab is visible, and also whenever `version` changes. Returns the latest response, or null
 * until the first one arrives.
 */
export function useLatest<Answer>(
  request: ApiRequest<Answer>,
  everyMs = DEFAULT_INTERVAL_MS,
  version = 0,
): Answer | null {
  const [answer, setAnswer] = useState<Answer | null>(null);
  const poll = useRef(() => {});
  useEffect(() => poll.current(), [version]);
  useEffect(() => {
    const own = new AbortController();
    let [sent, shown] = [0, 0];
    let [isWaiting, isOutdated] = [false, false];
    const load = async (): Promise<void> => {
      if (document.visibilityState !== 'visible') return;
      const number = ++sent;
      [isWaiting, isOutdated] = [true, false];
      const response = await ask(request, own.signal).catch(() => null);
      if (number === sent) isWaiting = false;
      if (isOutdated && !isWaiting) void load();
      // Responses can overtake each other.
      if (response === null || number < shown) return;
      shown = number;
      setAnswer(response);
    };
    // Changes wait for the pending response, so that they do not flood a busy node. The timer replaces a lost request.
    poll.current = () => {
      if (isWaiting) isOutdated = true;
      else void load();
    };
    void load();
    const timer = setInterval(load, everyMs);
    return () => {
      clearInterval(timer);
      own.abort();
    };
  }, [request.target, everyMs]);
  return answer;
}
