/** The table of procedures: each procedure of `docs/guides` on the reference shape, alone and with one fault in each phase. */
import { crc32 } from 'node:zlib';
import type { ClusterCommand } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { SeededRandom } from '../../world/seeded-random.ts';
import { RingReloads } from '../scenario/changing-votes.ts';
import { releaseOf } from '../scenario/mixed-releases.ts';
import { replacementCommands } from '../scenario/replacements.ts';
import { DATA, nameOfNode, SERVICE, SERVICE_MEMBERS } from '../world/documents.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { replaceHost } from '../world/replaced-host.ts';
import { renamed } from '../world/things.ts';
import type { Cell } from './cell.ts';
import { type Disturbance, type Fault, ProcedureRun } from './procedure-run.ts';
import { ARBITERS, type Arbiter, referenceDocument } from './reference-cluster.ts';
import { HOME, PEER } from './shapes.ts';

type Steps = (run: ProcedureRun, host: ManagedHost) => void;

interface Procedure {
  /** The node that the procedure works on. By default, the active one. */
  readonly node?: string;
  /** The phases that get a fault. A witness and a third node are listed where they change the outcome. */
  readonly phases: Readonly<Partial<Record<Arbiter, readonly string[]>>>;
  readonly furtherFault?: Fault;
  /** Without a fault, the procedure stops and demotes nothing. */
  readonly interruptsNothing?: true;
  /** Runs before any fault. */
  readonly prepare?: Steps;
  readonly steps: Steps;
}

const FAULTS: readonly Fault[] = ['short-cut', 'lasting-cut', 'peer-dies', 'manager-restarts'];
const THIRD = nameOfNode(3);
/** Within the timeout of 60 s. */
const SLOW_START_MS = 50_000;

const maintenance = (begins: boolean): ClusterCommand => ({ type: 'maintenance', begins, nodes: [], resources: [] });
const configure = (document: string): ClusterCommand => ({ type: 'configure', document, origin: 'changed.yaml' });

const REFERENCE = referenceDocument('bmc');
const DUMMY = '{ agent: "ocf:heartbeat:Dummy" }';
/** Adds the kinds of resource that the reference shape lacks: a clone, and a primitive that depends on it. */
const EXTENDED = `${REFERENCE.replace('resources:\n', `$&  cache: { clone: {}, primitive: ${DUMMY} }\n  queue: ${DUMMY}\n`)}  - { order: [cache, queue] }\n`;
const CHANGED = REFERENCE.replace('address: { ', '$&parameters: { ip: 10.1.0.200 }, ');

/** Renames the resources wherever the document names them. The DRBD volume keeps its own name. */
const withRenamed = (document: string, ...ids: readonly string[]): string =>
  document.replace(new RegExp(`(?<!drbd_resource: )\\b(${ids.join('|')})\\b`, 'g'), renamed);

/** Removes each entry that names one of the IDs, with its nested lines. */
const without = (document: string, ...ids: readonly string[]): string =>
  document
    .replace(new RegExp(`^( *)(?! ).*\\b(${ids.join('|')})\\b.*\n(\\1 .*\n)*`, 'gm'), '')
    .replace(/constraints:\n$/, '');

const change = (from: string, to: string, ...phases: readonly string[]): Procedure => ({
  phases: { bmc: phases },
  furtherFault: 'host-dies',
  prepare: (run) => run.perform(configure(from)),
  steps: (run) => run.perform(configure(to)),
});

const recordFailure: Steps = (run, { agents }) => {
  agents?.crashResource('address');
  run.waitUntil('the service has recovered', () => run.availability.isRunning);
  run.awaitSettled();
};

const shutDown: Steps = (run, host) => {
  run.powerOff(host);
  run.outlastFault();
  run.start(host);
};

const reboot: Steps = (run, host) => {
  run.powerOff(host);
  run.start(host);
};

/** Also disables `nyxd`, so that it stays down even if the host is fenced and boots again. */
const retire: Steps = (run, host) => {
  host.canStartDaemon = false;
  run.powerOff(host);
};

const removeNode: Steps = (run, host) => {
  run.cluster.addChecker(new RingReloads(run.cluster));
  retire(run, host);
  run.perform(configure(REFERENCE));
};

const joinWithEmptyDisk: Steps = (run, host) => {
  run.cluster.cutPower(host, 'it is being replaced');
  replaceHost(run.cluster, host, new SeededRandom('new host'));
  host.canStartDaemon = true;
  run.start(host);
};

const HOST_PROCEDURES: Readonly<Record<string, Procedure>> = {
  'shut-down-active': {
    phases: {
      bmc: ['signal', 'stop-web', 'demote-data', 'stop-data', 'promote-data'],
      witness: ['signal', 'stop-web', 'stop-data'],
      'three-nodes': ['stop-web'],
    },
    furtherFault: 'peer-and-bmc-die',
    steps: shutDown,
  },
  'shut-down-idle': {
    node: PEER,
    phases: { bmc: ['signal', 'stop-data'], witness: ['stop-data'] },
    furtherFault: 'peer-and-bmc-die',
    steps: shutDown,
  },
  'reboot-active': { phases: { bmc: ['absent', 'rejoin', 'start-data'], witness: ['rejoin'] }, steps: reboot },
  'reboot-idle': { node: PEER, phases: { bmc: ['absent', 'rejoin'] }, steps: reboot },
  'reboot-both': {
    phases: { bmc: ['signal', 'stop-web', 'rejoin'], witness: ['stop-web'], 'three-nodes': ['stop-web'] },
    steps(run) {
      run.powerOff(run.active, run.idle);
      run.start(run.active, run.idle);
    },
  },
  'stop-nyxd': {
    phases: { bmc: ['stop-disk', 'absent'] },
    steps(run, host) {
      run.stopDaemon(host);
      run.outlastFault();
      run.start(host);
    },
  },
  'restart-nyxd': {
    phases: { bmc: ['announce-restart', 'absent', 'rejoin', 'probe-web'], witness: ['announce-restart', 'absent'] },
    interruptsNothing: true,
    steps: (run, host) => run.restartDaemon(host),
  },
  'restart-nyxd-in-slow-start': {
    phases: { bmc: ['absent', 'rejoin'] },
    interruptsNothing: true,
    prepare(run, { name }) {
      run.perform({ type: 'stop', resource: 'web' });
      run.behavior.agents.set(`web start ${name}`, SLOW_START_MS);
      run.submit({ type: 'start', resource: 'web' });
      run.runFor(1000);
      run.behavior.agents.clear();
    },
    steps: (run, host) => run.restartDaemon(host),
  },
  upgrade: {
    node: PEER,
    phases: { bmc: ['absent', 'rejoin'], 'three-nodes': ['absent'] },
    interruptsNothing: true,
    steps(run, first) {
      for (const host of new Set([first, ...run.cluster.hosts])) {
        host.release = releaseOf('next', () => false);
        run.restartDaemon(host);
        run.awaitRedundancy();
      }
    },
  },
  'patch-in-standby': {
    phases: { bmc: ['standby', 'stop-web', 'promote-data', 'signal', 'unstandby'] },
    steps(run, host) {
      run.perform({ type: 'standby', nodes: [host.name], stopServices: false });
      reboot(run, host);
      run.perform({ type: 'unstandby', nodes: [host.name] });
      run.awaitRedundancy();
    },
  },
  'stop-and-start-cluster': {
    phases: { bmc: ['stop-web', 'maintenance', 'signal', 'promote-data'], witness: ['maintenance'] },
    steps(run) {
      run.perform({ type: 'standby', nodes: 'all', stopServices: true }, maintenance(true), {
        type: 'unstandby',
        nodes: 'all',
      });
      run.awaitSettled();
      for (const host of run.cluster.hosts) run.powerOff(host);
      run.start(...run.cluster.hosts);
      run.awaitSettled();
      run.perform(maintenance(false));
    },
  },
  'test-failover': {
    phases: { bmc: ['fencing', 'promote-data', 'rejoin'] },
    steps(run, host) {
      run.submit({ type: 'test-failover', node: host.name }, run.idle);
      run.awaitRedundancy();
    },
  },
  'remove-node': {
    node: THIRD,
    phases: { 'three-nodes': ['signal', 'configure'] },
    interruptsNothing: true,
    steps: removeNode,
  },
  'add-node': {
    node: THIRD,
    phases: { 'three-nodes': ['configure', 'rejoin'] },
    interruptsNothing: true,
    prepare: removeNode,
    steps(run, host) {
      run.submit(configure(referenceDocument('three-nodes')));
      joinWithEmptyDisk(run, host);
    },
  },
  'replace-node': {
    node: PEER,
    phases: { bmc: ['create-invitation', 'rejoin'], witness: ['rejoin'] },
    steps(run, host) {
      retire(run, host);
      run.perform(...replacementCommands('replacement', host.name));
      joinWithEmptyDisk(run, host);
    },
  },
};

const SERVICE_PROCEDURES: Readonly<Record<string, Procedure>> = {
  move: {
    phases: { bmc: ['move', 'stop-web', 'demote-data', 'promote-data', 'start-web'] },
    steps: (run) => run.perform({ type: 'move', resource: SERVICE, node: PEER }),
  },
  restart: {
    phases: { bmc: ['restart', 'stop-web', 'start-web'] },
    steps: (run) => run.perform({ type: 'restart', resource: SERVICE }),
  },
  'stop-and-start': {
    phases: { bmc: ['stop', 'stop-data', 'start-data'] },
    steps: (run) => run.perform({ type: 'stop', resource: DATA }, { type: 'start', resource: DATA }),
  },
  maintenance: {
    phases: { bmc: ['maintenance', 'probe-web'], witness: ['maintenance'] },
    interruptsNothing: true,
    steps: (run) => run.perform(maintenance(true), maintenance(false)),
  },
  cleanup: {
    phases: { bmc: ['cleanup', 'probe-address'] },
    interruptsNothing: true,
    prepare: recordFailure,
    steps: (run) => run.perform({ type: 'cleanup', resource: null, node: null }),
  },
};

const VOLUME_RENAMED = withRenamed(REFERENCE, DATA);
const ALL_RENAMED = withRenamed(REFERENCE, DATA, SERVICE, ...SERVICE_MEMBERS);

const CONFIGURATION_PROCEDURES: Readonly<Record<string, Procedure>> = {
  'change-parameter': change(REFERENCE, CHANGED, 'configure', 'stop-address', 'start-address'),
  'change-parameter-after-failure': { ...change(REFERENCE, CHANGED, 'stop-address'), prepare: recordFailure },
  'roll-back': change(ALL_RENAMED, REFERENCE, 'stop-disk'),
  'roll-back-at-once': {
    phases: { bmc: ['stop-web'] },
    steps(run) {
      run.submit(configure(ALL_RENAMED));
      run.submit(configure(REFERENCE));
    },
  },
  'rename-volume': change(
    REFERENCE,
    VOLUME_RENAMED,
    'configure',
    'stop-disk',
    'demote-data',
    'stop-data',
    'probe-data',
    'promote-data',
  ),
  'rename-member': change(REFERENCE, withRenamed(REFERENCE, 'disk'), 'stop-disk', 'probe-disk'),
  'rename-group': { ...change(REFERENCE, withRenamed(REFERENCE, SERVICE), 'configure'), interruptsNothing: true },
  'rename-clone': change(EXTENDED, withRenamed(EXTENDED, 'cache'), 'stop-cache', 'probe-cache'),
  'rename-primitive': change(EXTENDED, withRenamed(EXTENDED, 'queue'), 'stop-queue', 'probe-queue'),
  'rename-all': change(REFERENCE, ALL_RENAMED, 'stop-web', 'probe-disk'),
  'rename-without-peer': {
    phases: { bmc: [] },
    prepare: (run) => run.powerOff(run.idle),
    steps(run) {
      run.attempt(configure(VOLUME_RENAMED));
      run.awaitSettled();
      run.outlastFault();
      run.start(run.idle);
    },
  },
  'rename-in-maintenance': {
    phases: { bmc: ['configure'] },
    steps(run, host) {
      run.perform(maintenance(true));
      run.stopDaemon(host);
      run.attempt(configure(ALL_RENAMED));
      run.attempt(maintenance(false));
      run.runFor(5000);
      run.start(host);
      // A peer that has rebooted meanwhile accepts commands only now.
      run.perform(maintenance(false));
    },
  },
  'remove-volume': change(EXTENDED, without(EXTENDED, DATA, SERVICE), 'configure', 'stop-disk', 'demote-data'),
  'remove-member': change(REFERENCE, without(REFERENCE, 'address', 'clients'), 'stop-address'),
  'remove-group': change(REFERENCE, without(REFERENCE, SERVICE), 'stop-web'),
  'remove-clone': change(EXTENDED, without(EXTENDED, 'cache'), 'stop-cache'),
  'remove-primitive': change(EXTENDED, without(EXTENDED, 'queue'), 'stop-queue'),
};

function cellOf(id: string, procedure: Procedure, arbiter: Arbiter, when: Omit<Disturbance, 'host'> | null): Cell {
  const name = [id, arbiter, when?.phase ?? 'alone', when?.fault ?? 'none'].join('/');
  const perform = (usesPreviews: boolean, onTrace?: (line: string) => void) => {
    // The lowest bits of the checksum select the part of the table.
    const run = new ProcedureRun(arbiter, crc32(name) < 2 ** 31 ? HOME : PEER, onTrace);
    const host = run.cluster.host(procedure.node ?? HOME);
    procedure.prepare?.(run, host);
    run.begin(when && { ...when, host }, usesPreviews);
    procedure.steps(run, host);
    return { digest: run.finish(), run };
  };
  return {
    name,
    run(onTrace) {
      const { digest, run } = perform(when === null, onTrace);
      const interruption = run.operations.find((each) => /^(stop|demote)-/.test(each));
      if (!when && procedure.interruptsNothing && interruption)
        throw new Violation('no needless disturbance', `the procedure causes ${interruption}`);
      // The simulation is deterministic, so any difference is due to the previews.
      if (run.hasPreviewed && perform(false).digest !== digest)
        throw new Violation('a preview changes nothing', 'the states, messages or agent runs differ without previews');
      return [...run.remarks].join('; ');
    },
  };
}

function cellsOf(id: string, procedure: Procedure, arbiter: Arbiter): readonly Cell[] {
  const faults = FAULTS.concat(procedure.furtherFault ?? []);
  const disturbances = procedure.phases[arbiter]?.flatMap((phase) => faults.map((fault) => ({ phase, fault })));
  return disturbances ? [null, ...disturbances].map((when) => cellOf(id, procedure, arbiter, when)) : [];
}

/** Returns all cells, named `PROCEDURE/ARBITER/PHASE/FAULT`. */
export const procedureCells = (): readonly Cell[] =>
  Object.entries({ ...HOST_PROCEDURES, ...SERVICE_PROCEDURES, ...CONFIGURATION_PROCEDURES }).flatMap(
    ([id, procedure]) => ARBITERS.flatMap((arbiter) => cellsOf(id, procedure, arbiter)),
  );
