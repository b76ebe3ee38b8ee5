/** What the stream of the cluster does not tell is asked for, as long as somebody looks. */
import { useEffect, useState } from 'preact/hooks';
import { get } from '../session.ts';

const AS_A_RULE_MS = 10_000;

/** What `GET` answers for the path, asked again and again while somebody looks. */
export function useLatest<Answer>(path: string, everyMs = AS_A_RULE_MS): Answer | null {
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
