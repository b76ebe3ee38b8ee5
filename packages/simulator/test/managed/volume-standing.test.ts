/** Tests what the cluster remembers of a DRBD disk beyond the disk's own state (decision 0108). */
import type { InputBody } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { ARBITERS, ReferenceCluster, referenceDocument } from '../../src/managed/matrix/reference-cluster.ts';
import { parseFenceRun } from '../../src/managed/script/scripted-behavior.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';

type Copy = Extract<InputBody, { type: 'copies' }>['copies'][number];

function perform(run: ReferenceCluster, command: Parameters<ReferenceCluster['ask']>[0]): void {
  const request = run.ask(command, run.idle.name);
  run.runFor(5000);
  expect(request.answer).toHaveProperty('acceptance');
}

function killActive(run: ReferenceCluster): void {
  run.active.isUnplugged = true;
  run.cluster.cutPower(run.active, 'test action');
  run.runFor(10_000);
}

const setMaintenance = (run: ReferenceCluster, begins: boolean): void =>
  perform(run, { type: 'maintenance', begins, nodes: [], resources: ['data'] });

function isIdlePromoted(run: ReferenceCluster): boolean | undefined {
  run.runFor(25_000);
  return run.idle.agents?.promoted.has('data');
}

/** Reports a state that the simulated volume, which has `resource-and-stonith`, never reaches. */
function report(run: ReferenceCluster, { manager }: ManagedHost, copy: Partial<Copy>): void {
  const parted = { name: 'data', disk: 'UpToDate', connection: 'Connecting', donePercent: null, differingKib: 0 };
  manager?.take({ type: 'copies', copies: [{ ...parted, ...copy }] });
  run.runFor(5000);
}

describe('a disk that restarts without its peer', () => {
  it.each<[string, boolean, (run: ReferenceCluster) => void]>([
    ['no node has been promoted meanwhile', true, killActive],
    [
      'it was unmanaged meanwhile',
      false,
      (run) => {
        for (const begins of [true, false]) setMaintenance(run, begins);
        killActive(run);
      },
    ],
    [
      'an operator has forced the node to continue',
      false,
      (run) => {
        run.cluster.devices.disconnect(null, run.active.name);
        killActive(run);
        perform(run, { type: 'recover', confirm: [run.active.name] });
      },
    ],
    [
      'the peer was promoted meanwhile, and no claim says so',
      false,
      (run) => {
        perform(run, { type: 'standby', nodes: [run.idle.name], stopServices: true });
        perform(run, { type: 'start', resource: 'data' });
        run.runUntil(() => run.availability.isRunning, 'the service runs');
        killActive(run);
        perform(run, { type: 'release-promotion', resource: 'data' });
        perform(run, { type: 'unstandby', nodes: [run.idle.name] });
      },
    ],
  ])('if %s, is promoted: %s', (_, isPromoted, meanwhile) => {
    const run = new ReferenceCluster('bmc', 'node-1');
    perform(run, { type: 'stop', resource: 'data' });
    meanwhile(run);
    perform(run, { type: 'start', resource: 'data' });
    expect(isIdlePromoted(run)).toBe(isPromoted);
  });
});

describe('the peer of an unmanaged primary that writes alone', () => {
  function parted(): ReferenceCluster {
    const run = new ReferenceCluster('bmc', 'node-1');
    setMaintenance(run, true);
    report(run, run.idle, {});
    report(run, run.active, { primary: true });
    return run;
  }

  it('is shown as outdated, and is not promoted until an operator gives up the newer data', () => {
    const run = parted();
    const status = () => run.idle.manager?.core.status();
    expect(status()?.replicas.map(({ outdated }) => outdated)).toEqual([false, true]);
    killActive(run);
    expect(status()?.overrides).toMatchObject([{ kind: 'maintenance' }]);
    setMaintenance(run, false);
    expect(isIdlePromoted(run)).toBe(false);
    expect(status()?.overrides).toMatchObject([{ kind: 'promotion', node: run.active.name }]);
    perform(run, { type: 'use-local-data', resources: ['data'], confirm: [run.active.name] });
    expect(isIdlePromoted(run)).toBe(true);
  });

  it('is promised no takeover until it has resynchronized', () => {
    const run = parted();
    setMaintenance(run, false);
    expect(run.availability.promises()).toEqual([]);
    report(run, run.active, { primary: true, connection: 'Connected', peerDisk: 'UpToDate' });
    run.runUntil(() => run.availability.promises().length > 0, 'a takeover is promised');
  });
});

it.each(ARBITERS)(
  'a claim changes hands only for a managed volume whose peer is confirmed to be off: %s',
  (arbiter) => {
    const run = new ReferenceCluster(arbiter, 'node-1');
    const status = () => run.idle.manager?.core.status();
    const answerTo = (confirm: string[], resources = ['data']): string => {
      const request = run.ask({ type: 'use-local-data', resources, confirm }, run.idle.name);
      run.runFor(2000);
      return JSON.stringify(request.answer);
    };
    perform(run, { type: 'standby', nodes: [run.idle.name], stopServices: true });
    expect(answerTo(['node-1'])).toContain('NYX_CLUSTER_PEER_ANSWERS');
    killActive(run);
    perform(run, { type: 'unstandby', nodes: [run.idle.name] });
    expect(status()?.verdict.problems[0]?.nextStep?.text).toMatch(
      /^Start node-1.*--confirm=node-1 --use-local-data=data` on node-2/,
    );
    expect(answerTo([])).toContain('NYX_CLUSTER_CONFIRMATION');
    expect(answerTo(['node-1'], ['data', 'disk'])).toContain('NYX_CLUSTER_UNKNOWN_RESOURCE');
    setMaintenance(run, true);
    expect(answerTo(['node-1'])).toContain('maintenance');
    setMaintenance(run, false);
    expect(status()?.overrides).toMatchObject([{ kind: 'promotion', node: 'node-1' }]);
    answerTo(['node-1']);
    expect(status()?.overrides).toMatchObject([{ kind: 'promotion', node: 'node-2' }]);
    expect(status()?.verdict.problems.map(({ summary }) => summary)).toContain(
      'Only node-2 may be promoted for data, but its disk is outdated.',
    );
  },
);

it('without fencing, the status names the last resort although the peer is only lost', () => {
  const run = new ReferenceCluster('bmc', 'node-1');
  const unfenced = 'fencing: unfenced\noptions: { accept-data-loss: true }\n';
  const document = referenceDocument('bmc').replace(/^fencing:\n( .*\n)+/m, unfenced);
  perform(run, { type: 'configure', document, origin: 'test' });
  perform(run, { type: 'standby', nodes: [run.idle.name], stopServices: true });
  killActive(run);
  perform(run, { type: 'unstandby', nodes: [run.idle.name] });
  expect(run.idle.manager?.core.status().verdict.problems[0]?.nextStep?.text).toMatch(/^Start node-1.*last resort/);
});

it('the choice of the local data outlasts the return of a host that was recovered more often', () => {
  const run = new ReferenceCluster('bmc', 'node-1');
  const { cluster, behavior, active, idle } = run;
  const recover = (host: ManagedHost, peer: ManagedHost): void => {
    cluster.boot(host);
    run.runFor(20_000);
    const request = run.ask({ type: 'recover', confirm: [peer.name] }, host.name);
    run.runFor(5000);
    expect(request.answer).toHaveProperty('acceptance');
  };
  for (const { name } of [active, idle]) {
    behavior.devices.set(name, parseFenceRun(['fails']));
    behavior.brokenDevices.add(name);
  }
  cluster.cutPower(idle, 'test action');
  for (let boots = 0; boots < 2; boots++) {
    recover(active, idle);
    cluster.cutPower(active, 'test action');
  }
  recover(idle, active);
  perform(run, { type: 'use-local-data', resources: ['data'], confirm: [active.name] });
  cluster.cutPower(idle, 'the choice must be on its disk');
  for (const host of [active, idle]) cluster.boot(host);
  const diverged = () => idle.manager?.core.state.divergences.map(({ node }) => node) ?? [];
  run.runUntil(() => diverged().length > 0, 'the histories have met');
  expect(diverged()).toEqual([active.name]);
});

describe('of two hosts that have each continued with their own data', () => {
  type Step = 'chooses' | 'loses a year';

  /** Boots and recovers each host alone for its steps, and then both. Returns the holder of the claim on each host. */
  function holdersAfter(turns: readonly (readonly [string, ...Step[]])[]) {
    const run = new ReferenceCluster('bmc', 'node-1');
    const { cluster, behavior } = run;
    for (const host of cluster.hosts) {
      behavior.devices.set(host.name, parseFenceRun(['fails']));
      behavior.brokenDevices.add(host.name);
      cluster.cutPower(host, 'blackout');
    }
    for (const [name, ...steps] of turns) {
      const host = cluster.host(name);
      const confirm = cluster.hosts.flatMap((each) => (each === host ? [] : each.name));
      cluster.boot(host);
      run.runFor(25_000);
      run.ask({ type: 'recover', confirm }, name);
      run.runFor(5000);
      for (const step of steps) {
        if (step === 'loses a year') host.clockSkewMs -= 365 * 86_400_000;
        if (step !== 'chooses') continue;
        const request = run.ask({ type: 'use-local-data', resources: ['data'], confirm }, name);
        run.runFor(3000);
        expect(request.answer).toHaveProperty('acceptance');
      }
      cluster.cutPower(host, 'test action');
    }
    // The model of DRBD cannot give up data, so the disks stay apart.
    run.volume.isLinkBroken = true;
    for (const host of cluster.hosts) cluster.boot(host);
    run.runUntil(
      () => cluster.hosts.every(({ manager }) => (manager?.core.state.divergences.length ?? 0) > 0),
      'the histories have met',
    );
    return cluster.hosts.map(({ manager }) => manager?.core.state.committed.overrides[0]?.node);
  }

  it.each<[string, Parameters<typeof holdersAfter>[0], string]>([
    [
      'the later wins over a repeated choice',
      [
        ['node-1', 'chooses', 'chooses'],
        ['node-2', 'chooses'],
      ],
      'node-2',
    ],
    ['the later wins over more boots', [['node-2', 'chooses'], ['node-2'], ['node-1', 'chooses']], 'node-1'],
    [
      'the first wins if it chooses again',
      [
        ['node-1', 'chooses'],
        ['node-2', 'chooses', 'chooses', 'chooses'],
        ['node-1', 'chooses'],
      ],
      'node-1',
    ],
    [
      'a clock that was set back undoes no choice',
      [
        ['node-1', 'chooses'],
        ['node-2', 'chooses', 'loses a year', 'chooses'],
      ],
      'node-2',
    ],
  ])('%s', (_, turns, holder) => {
    expect(holdersAfter(turns)).toEqual([holder, holder]);
  });
});
