/** Polling for data that is not part of the live status stream. */
import { useEffect, useState } from 'preact/hooks';
import { get } from '../session.ts';

const DEFAULT_INTERVAL_MS = 10_000;

/** Polls `GET path` while the tab is visible. Returns the latest response, or null until the first one arrives. */
export function useLatest<Answer>(path: string, everyMs = DEFAULT_INTERVAL_MS): Answer | null {
  const [answer, setAnswer] = useState<Answer | null>(null);
  useEffect(() => {
    const own = new AbortController();
    const look = (): void => {
      if (document.visibilityState === 'visible') get<Answer>(path, own.signal).then(setAnswer, () => {});
    };
    look();
    const timer = setInterval(look, everyMs);
    return () => {
      clearInterval(timer);
      own.abort();
    };
  }, [path, everyMs]);
  return answer;
}
