/**
 * Scenarios in the lifecycle of the reference deployment, each with a sentence that states the intended behavior. Each
 * model is derived from an earlier one by applying its plan, as a real cluster would.
 */
import { applyPlan, type ClusterModel, type Injection, inject, schedule } from '../../src/index.ts';
import { PRIMARY, REFERENCE_CLUSTER, SECONDARY } from './cluster.ts';

export interface LifecycleScenario {
  readonly name: string;
  /** The intended behavior, in one sentence. */
  readonly intent: string;
  readonly model: ClusterModel;
}

/** Promotion scores that the DRBD agent sets: for an up-to-date disk, and for a diskless node. */
const IN_SYNC = '10000';
const NO_DISK = '5';

const promotionScore = (node: string, value: string): Injection => ({
  kind: 'attribute',
  node,
  name: 'master-res_drbd_nyx',
  value,
});

const carriedOut = (model: ClusterModel, options: Parameters<typeof applyPlan>[2] = {}): ClusterModel =>
  applyPlan(model, schedule(model), options).model;

const nodeIs = (node: string, state: (Injection & { kind: 'node' })['state']): Injection => ({
  kind: 'node',
  node,
  state,
});

const nginxDied: Injection = {
  kind: 'operation',
  resource: 'res_nginx',
  operation: 'monitor',
  intervalMs: 10_000,
  node: PRIMARY,
  exitCode: 7,
};

/** DRBD is running on both nodes, and its agent has set both promotion scores. */
const replicating = inject(carriedOut(REFERENCE_CLUSTER), [
  promotionScore(PRIMARY, IN_SYNC),
  promotionScore(SECONDARY, IN_SYNC),
]);
/** The service is running on the primary node. */
const serving = carriedOut(replicating);
const primaryLost = inject(serving, [nodeIs(PRIMARY, 'unclean')]);
const takenOver = carriedOut(primaryLost);
const restarted = carriedOut(inject(serving, [nginxDied]));
const diskGone = inject(serving, [promotionScore(PRIMARY, NO_DISK)]);
const inStandby = inject(serving, [nodeIs(PRIMARY, 'standby')]);
const movedAway = carriedOut(inStandby);
const backInSync = inject(carriedOut(inject(takenOver, [nodeIs(PRIMARY, 'up')])), [promotionScore(PRIMARY, IN_SYNC)]);

export const LIFECYCLE: readonly LifecycleScenario[] = [
  {
    name: '01-first-start',
    intent: 'At the first start, every resource is probed on every node, and then DRBD starts on both nodes.',
    model: REFERENCE_CLUSTER,
  },
  {
    name: '02-first-promotion',
    intent:
      'DRBD reports both disks as up to date: one instance is promoted, and the service starts in order on that node.',
    model: replicating,
  },
  { name: '03-settled', intent: 'All resources are running and monitored, so no action is needed.', model: serving },
  {
    name: '04-host-lost',
    intent:
      'The active node is lost: it is fenced first, and only then is DRBD promoted and the service started on its peer.',
    model: primaryLost,
  },
  { name: '05-taken-over', intent: 'After the failover, no further action is needed.', model: takenOver },
  {
    name: '06-fencing-failed',
    intent: 'Fencing failed: it is retried, and no resource of the lost node starts elsewhere until it succeeds.',
    model: carriedOut(primaryLost, { fencingFails: [PRIMARY] }),
  },
  {
    name: '07-no-way-to-fence',
    intent: 'No fence device is configured, so the resources of the lost node do not fail over.',
    model: { ...primaryLost, fenceDevices: [] },
  },
  {
    name: '08-heartbeat-lost-at-the-holder',
    intent: 'All cluster links fail, as seen from the active node: it fences its peer, and the service keeps running.',
    model: inject(serving, [nodeIs(SECONDARY, 'unclean')]),
  },
  {
    name: '09-heartbeat-lost-at-the-other',
    intent:
      'All cluster links fail, as seen from the passive node: it must fence the active node before it takes over.',
    model: { ...inject(serving, [nodeIs(PRIMARY, 'unclean')]), dc: SECONDARY },
  },
  {
    name: '10-resource-broken',
    intent:
      'The web server fails: it and the later group members restart on the same node; other resources are unaffected.',
    model: inject(serving, [nginxDied]),
  },
  {
    name: '11-resource-broken-for-the-third-time',
    intent:
      'The web server reaches its migration threshold: the service and the promoted DRBD role move to the other node.',
    model: inject(carriedOut(inject(restarted, [nginxDied])), [nginxDied]),
  },
  {
    name: '12-disk-failed',
    intent:
      'The disk of the active node fails and DRBD detaches it: the up-to-date peer is promoted and takes the service.',
    model: diskGone,
  },
  {
    name: '13-disk-failed-and-seen-by-the-monitor',
    intent:
      'DRBD detaches its disk and its monitor fails: the peer is promoted, and the failed DRBD instance is recovered.',
    model: inject(diskGone, [
      {
        kind: 'operation',
        resource: 'res_drbd_nyx',
        operation: 'monitor',
        intervalMs: 10_000,
        node: PRIMARY,
        exitCode: 1,
      },
    ]),
  },
  {
    name: '14-standby',
    intent: 'The active node is put in standby: the service moves in order, and no resource remains on that node.',
    model: inStandby,
  },
  {
    name: '15-unstandby',
    intent: 'The node leaves standby: DRBD starts on it, and the service does not move back.',
    model: inject(movedAway, [nodeIs(PRIMARY, 'online')]),
  },
  {
    name: '16-lost-host-back',
    intent:
      'The fenced node rejoins: its resources are probed and DRBD starts on it, but the service does not move back.',
    model: inject(takenOver, [nodeIs(PRIMARY, 'up')]),
  },
  {
    name: '17-both-back',
    intent: 'Both nodes are online and up to date again: no action is needed, and the service does not move back.',
    model: backInSync,
  },
];
