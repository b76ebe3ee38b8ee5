/** The ways in which a host stays in the ring, but cannot store state or launch agents. */
import type { ManagedHost } from './managed-host.ts';

type Sickness = (host: ManagedHost, isSick: boolean) => void;

const failDisk: Sickness = ({ disk }, isSick) => {
  disk.condition = isSick ? 'read-only' : 'well';
};

const failLaunches: Sickness = (host, isSick) => {
  host.launchesFenceAgents = !isSick;
  if (isSick) host.unlaunchable.add('all');
  else host.unlaunchable.delete('all');
};

/** A reboot cures none of these. */
export const SICKNESSES = {
  'disk-full': ({ disk }, isSick) => {
    disk.hasReserve = true;
    disk.condition = isSick ? 'full' : 'well';
  },
  'disk-failing': failDisk,
  'disk-hung': ({ disk }, isSick) => {
    disk.hungUntilMs = isSick ? Number.POSITIVE_INFINITY : 0;
  },
  'no-launch': failLaunches,
  // The daemon runs on from memory, but the host cannot start it again.
  'system-disk': (host, isSick) => {
    failDisk(host, isSick);
    failLaunches(host, isSick);
    host.canStartDaemon = !isSick;
  },
} as const satisfies Record<string, Sickness>;
