/** The three clusters of the console's browser tests and screenshots. */
import { readFileSync } from 'node:fs';
import type { ClusterSession } from './cluster-session.ts';
import { isServing } from './cluster-session.ts';
import { DEADLINE_MS } from './deadline.ts';

const read = (name: string): string => readFileSync(new URL(`clusters/${name}.yaml`, import.meta.url), 'utf8');

export const CONSOLE_CLUSTERS = {
  simple: { nodes: 2 },
  reference: { nodes: 2, configuration: read('reference') },
  large: { nodes: 5, configuration: read('large') },
} as const;

/**
 * Resolves once all nodes are online and all resources but the spare are started. Does not wait for steady client
 * responses, because the browser's CPU load can cause gaps.
 */
export const untilWhole = (session: ClusterSession): Promise<unknown> =>
  session.untilStatus('all nodes online and the services running', 3 * DEADLINE_MS, (status) =>
    isServing({ ...status, resources: status.resources.filter(({ id }) => id !== 'spare-application-server') }),
  );
