/**
 * The agents in Debian's packages that cannot do their job on Nyx, because they need a call of a Pacemaker program that
 * Nyx does not answer. A test compares them with "Unsupported calls" in docs/reference/agent-programs.md.
 */
import type { ResourceAgent } from '@nyx/scheduler';

const STATUS_PAGE =
  'ClusterMon needs "crm_mon -d", which Nyx does not support. Remove the resource, and use the web console or alerts';

const OBSTACLES: ReadonlyMap<string, string> = new Map([
  ['heartbeat:ClusterMon', STATUS_PAGE],
  ['pacemaker:ClusterMon', STATUS_PAGE],
  [
    'heartbeat:azure-events',
    'azure-events needs "crm_attribute -n standby -v on", which Nyx does not support. Use azure-events-az instead',
  ],
  [
    'heartbeat:storage-mon',
    'storage-mon of Debian 12 calls /usr/sbin/attrd_updater, so its results never reach Nyx. Remove the resource. With the agent of Debian 13, add it again after the import',
  ],
]);

/** Returns why the agent cannot work on Nyx and what to do instead, or `null` if no such call is known. */
export const unsupportedCallOf = ({ provider, type }: ResourceAgent): string | null =>
  OBSTACLES.get(`${provider}:${type}`) ?? null;
