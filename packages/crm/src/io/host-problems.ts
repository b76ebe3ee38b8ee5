/** Describes what the manager's shell finds on this host, for the node's list of problems. */

import type { NodeProblem } from '@nyx/contract';
import { t } from '@nyx/foundation';
import type { AddressConflict } from '../ports.ts';
import { warning } from '../reporting/warning.ts';

export const undeliveredAlerts = (node: string, alerts: string | null): NodeProblem[] =>
  alerts === null
    ? []
    : [{ ...warning('NYX_CLUSTER_ALERT_UNDELIVERED', t`${node} could not deliver ${alerts}`), nodes: [node] }];

export const fullDisk = (node: string, path: string | null): NodeProblem[] =>
  path === null
    ? []
    : [
        {
          ...warning('NYX_CLUSTER_DISK_FULL', t`the file system that holds ${path} on ${node} is full`),
          nodes: [node],
        },
      ];

/** It belongs to no node, so that the problem and its acknowledgment last when the address moves. */
export const addressConflict = (
  node: string,
  { address, hardwareAddress, interfaceName }: AddressConflict,
): NodeProblem => ({
  ...warning(
    'NYX_CLUSTER_ADDRESS_CONFLICT',
    t`another host (${hardwareAddress}) uses the floating address ${address}, so clients may not reach ${node}`,
    t`Find the host with the MAC address ${hardwareAddress} on the network of ${interfaceName}, and remove ${address} from it.`,
  ),
  nodes: [],
  subject: `${address} ${hardwareAddress}`,
});
