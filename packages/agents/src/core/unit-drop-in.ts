/**
 * The systemd drop-in file that Nyx installs for a unit while the cluster runs it.
 *
 * systemd stops units in the reverse of their start order, so `Before=nyxd.service` keeps the unit running at shutdown
 * until nyxd has stopped or moved its resources in the right order. `Restart=no` leaves failure recovery to the
 * cluster.
 */
export const CLUSTER_UNIT = 'nyxd.service';

const DIRECTORY = '/run/systemd/system';

export const dropInPath = (unit: string): string => `${DIRECTORY}/${unit}.d/50-nyx.conf`;

export const dropInText = (unit: string): string =>
  [
    '# Written by Nyx, which manages this unit. Nyx removes this file after stopping the unit.',
    '[Unit]',
    `Before=${CLUSTER_UNIT}`,
    ...(unit.endsWith('.service') ? ['[Service]', 'Restart=no'] : []),
    '',
  ].join('\n');
