/** Loads a screen's code when the screen is first opened. */
import type { StatusView } from '@nyx/contract';
import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { texts } from '../texts/index.ts';

type Loaded = ComponentType<{ readonly status: StatusView }>;

export function LazyScreen({ load, status }: { readonly load: () => Promise<Loaded>; readonly status: StatusView }) {
  const [Screen, setScreen] = useState<Loaded | null>(null);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    void load().then(
      (loaded) => setScreen(() => loaded),
      () => setFailed(true),
    );
  }, []);
  // The address was failing over, or has moved to a node with another release. Browsers do not retry a failed import.
  if (hasFailed) {
    return (
      <p role="alert" class="waiting">
        {texts().page.notLoaded}{' '}
        <button type="button" onClick={() => location.reload()}>
          {texts().page.reload}
        </button>
      </p>
    );
  }
  return Screen === null ? <p class="muted">{texts().page.loading}</p> : <Screen status={status} />;
}
