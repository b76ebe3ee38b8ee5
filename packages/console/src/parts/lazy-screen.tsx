/** Loads a screen's code when the screen is first opened. */
import type { StatusView } from '@nyx/contract';
import type { ComponentType } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { texts } from '../texts/index.ts';

type Loaded = ComponentType<{ readonly status: StatusView }>;

const PROBE_TIMEOUT_MS = 5000;
const RETRY_MS = 1000;

const modules = new Map<string, Promise<unknown>>();

async function untilReachable(): Promise<void> {
  for (;;) {
    try {
      await fetch('/icon.svg', { cache: 'no-store', signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) });
      return;
    } catch {
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS));
    }
  }
}

/** Imports a part of the console once the node responds. Browsers do not retry an import that fails during a failover. */
export function loadPart<Part>(name: string, load: () => Promise<Part>): Promise<Part> {
  if (!modules.has(name)) modules.set(name, untilReachable().then(load));
  return modules.get(name) as Promise<Part>;
}

interface LazyProperties {
  /** Identifies what `load` imports. */
  readonly name: string;
  readonly load: () => Promise<Loaded>;
  readonly status: StatusView;
}

export const LazyScreen = (properties: LazyProperties) => <Loading key={properties.name} {...properties} />;

function Loading({ name, load, status }: LazyProperties) {
  const [Screen, setScreen] = useState<Loaded | null>(null);
  const [hasFailed, setFailed] = useState(false);
  useEffect(() => {
    void loadPart(name, load).then(
      (loaded) => setScreen(() => loaded),
      () => setFailed(true),
    );
  }, []);
  // The address has moved to a node with another release, or went away during the import.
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
