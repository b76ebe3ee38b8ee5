/**
 * Recovery reports, which an operator reviews before confirming that absent nodes are off. Used to test screens and
 * schemas.
 */
import type { Recovery, UnconfirmedNode } from '@nyx/contract';

export const nothingPending = (): Recovery => ({
  seenBy: 'nyx-secondary',
  at: '2026-01-01T12:05:00.000Z',
  blockedBy: null,
  absent: [],
  needsRoot: false,
  lastRan: [],
  disks: [],
  risk: null,
});

const SERVICE = ['res_filesystem', 'res_ip', 'res_nginx', 'res_mattermost'];

const primary = (change: Partial<UnconfirmedNode> = {}): UnconfirmedNode => ({
  name: 'nyx-primary',
  how: 'nyx-primary stopped responding; it may be down, unreachable or hung',
  at: '2026-01-01T12:00:00.000Z',
  addresses: ['10.0.1.1', '10.77.1.1', '192.168.2.235'],
  answers: null,
  mayRun: SERVICE,
  ...change,
});

/** A recovery report in which the active node has failed together with its BMC. */
export const deadWithItsBmc = (): Recovery => ({
  ...nothingPending(),
  blockedBy: 'Failover is blocked: nyx-primary could not be fenced: no route to 10.0.9.1',
  absent: [primary()],
  lastRan: SERVICE.map((resource) => ({ resource, node: 'nyx-primary' })),
  disks: [
    {
      node: 'nyx-secondary',
      version: 4,
      decidedWith: ['nyx-primary', 'nyx-secondary'],
      lastEventAt: '2026-01-01T12:04:31.000Z',
    },
  ],
  risk: 'If nyx-primary is not off, nyx-service runs twice, which can destroy its data.',
});

/** A recovery report in which the active node has lost its heartbeat links but still responds on another network. */
export const stillAnswering = (): Recovery => ({
  ...deadWithItsBmc(),
  absent: [primary({ answers: '192.168.2.235 answers on enp2s0 (ARP, 52:54:00:aa:bb:01)' })],
});

/**
 * A recovery report in which only one of three nodes is back after a power failure, and that node was not in the last
 * quorate partition.
 */
export const severalPending = (): Recovery => ({
  ...deadWithItsBmc(),
  blockedBy:
    'nyx-secondary is waiting: the managers here have restarted, and only a majority of the nodes knows the latest state',
  absent: [primary({ at: null, how: 'nyx-secondary has never seen it', mayRun: [] }), primary({ name: 'nyx-third' })],
  disks: [{ node: 'nyx-secondary', version: 0, decidedWith: ['nyx-secondary'], lastEventAt: null }],
  risk:
    'nyx-primary and nyx-third may have run without nyx-secondary. Their configuration changes will be superseded, ' +
    'and if one of them is not off, nyx-service runs twice, which can destroy its data.',
});
