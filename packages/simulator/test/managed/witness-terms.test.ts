/** Two nodes with a witness: shutdowns, recoveries and failed writes that coincide with a change of the terms. */
import { reportingOf } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { DATA, type DocumentTerms, WITNESS } from '../../src/managed/world/documents.ts';
import { document, GROUP } from './documents.ts';
import { Scene } from './scene.ts';

const [HOLDER, STANDBY] = ['node-1', 'node-2'];
/** Longer than every timeout of the witness and the watchdog. */
const AFTERMATH_MS = 20_000;

const configured = (terms: Partial<DocumentTerms>): string =>
  document('', 2, { witness: WITNESS, fencing: 'none', ...terms });
const arbitrationOn = (scene: Scene, node: string) => scene.core(node).state.arbitration;

function started(terms: Partial<DocumentTerms> = {}): Scene {
  const scene = Scene.started({ document: configured(terms) });
  scene.awaitWitness();
  return scene;
}

function recover(scene: Scene, node: string, peer: string): void {
  scene.kill(peer);
  scene.runFor(AFTERMATH_MS);
  expect(scene.ask(node, { type: 'recover', confirm: [peer] }).refusal).toBeUndefined();
  scene.runFor(AFTERMATH_MS);
}

/** Cuts the standby's power as soon as terms with another witness or none are proposed, before its disk has them. */
function interruptChange(scene: Scene): void {
  scene.host(STANDBY).disk.flushMs = [50, 50];
  scene.runUntil(() => {
    const { terms, change } = arbitrationOn(scene, HOLDER) ?? {};
    return Boolean(change) && change?.terms.witness?.url !== terms?.witness?.url;
  });
  recover(scene, HOLDER, STANDBY);
}

describe('a recovery', () => {
  it('during a fallback to fencing leaves no terms that allow both the casting vote and fencing', () => {
    const scene = started({ fencing: 'devices' });
    scene.cluster.witness.fail('down');
    interruptChange(scene);
    expect(arbitrationOn(scene, HOLDER)?.change?.terms).toMatchObject({
      castingVote: HOLDER,
      witness: { backend: 'etcd' },
    });
  });

  it('during a change of witness keeps the peer from winning at the old one', () => {
    const scene = started();
    const text = configured({ witness: { ...WITNESS, store: 2 } });
    scene.submit(HOLDER, { type: 'configure', document: text, origin: 'nyx.yaml' });
    interruptChange(scene);
    expect(scene.onDisk(STANDBY)?.arbitration?.change?.terms.witness?.url).not.toBe('https://10.2.0.2:2379');
    scene.cut(STANDBY);
    scene.boot(STANDBY);
    scene.runFor(AFTERMATH_MS);
    expect(scene.core(STANDBY).status().witness?.state).toBe('blocked');
    scene.expectService(HOLDER);
  });

  it('forgets the promise that the peer ended by winning', () => {
    const scene = started();
    scene.cut(STANDBY);
    scene.runFor(AFTERMATH_MS);
    recover(scene, STANDBY, HOLDER);
    expect(arbitrationOn(scene, STANDBY)?.terms.watchdogs).toEqual({});
  });

  it.each([
    ['keeps running', false],
    ['reboots', true],
  ])('of each node in turn continues with the state of the later one, which %s', (_, reboots) => {
    const scene = started();
    const repair = scene.cluster.witness.fail('down');
    scene.kill(STANDBY);
    // Each restart raises the ring sequence number, which orders the replicas of other clusters.
    for (let count = 0; count < 3; count++) {
      scene.restartRing(HOLDER, 100);
      scene.runFor(AFTERMATH_MS);
    }
    recover(scene, HOLDER, STANDBY);
    repair();
    scene.runFor(AFTERMATH_MS);
    scene.kill(HOLDER);
    scene.boot(STANDBY);
    recover(scene, STANDBY, HOLDER);
    const text = configured({ witness: { ...WITNESS, watchdogMs: 7000 } });
    expect(scene.ask(STANDBY, { type: 'configure', document: text, origin: 'nyx.yaml' }).refusal).toBeUndefined();
    if (reboots) {
      scene.kill(STANDBY);
      scene.boot(STANDBY);
    }
    scene.boot(HOLDER);
    scene.runFor(AFTERMATH_MS);
    expect(scene.core(HOLDER).state.committed.document).toBe(text);
  });
});

describe.each(['none', 'devices'] as const)('with fencing: %s', (fencing) => {
  const WITNESS_STATES = ['works', 'has just failed', 'has long been down'];
  const outages = ({ log }: Scene) => log.filter((line) => /^(stop|demote|reset|fenced) /.test(line));

  function withWitnessThat(condition: string, terms: Partial<DocumentTerms> = {}): Scene {
    const scene = started({ fencing, resources: [...GROUP, DATA], ...terms });
    if (condition !== 'works') scene.cluster.witness.fail('cut');
    if (condition === 'has long been down') scene.runFor(AFTERMATH_MS);
    return scene;
  }

  /** Does what `deploy/nyxd-stop` does, and returns as soon as `nyxd` is killed. */
  function restart(scene: Scene, node: string, restMs: number): void {
    const announce = () => scene.ask(node, { type: 'announce-restart', withinMs: 15_000 }).refusal;
    scene.runUntil(() => announce() === undefined);
    scene.restartRing(node, restMs);
  }

  describe.each(WITNESS_STATES)('and a witness that %s', (condition) => {
    it.each([HOLDER, STANDBY])('the peer of %s keeps the service after a shutdown, despite a stall', (node) => {
      const scene = withWitnessThat(condition);
      const peer = node === HOLDER ? STANDBY : HOLDER;
      scene.ask(node, { type: 'leave', stopServices: true });
      scene.host(peer).manager?.stall(8000);
      scene.runUntil(() => scene.host(node).hasLeft);
      scene.host(peer).manager?.stall(8000);
      scene.runFor(AFTERMATH_MS);
      scene.expectService(peer);
      expect(outages(scene).filter((line) => !line.endsWith(node) || line.startsWith('reset'))).toEqual([]);
      scene.cluster.witness.repair();
      if (arbitrationOn(scene, peer)?.terms.witness)
        scene.runUntil(() => scene.cluster.witness.members.join() === peer);
    });

    it.each([
      [HOLDER, STANDBY],
      [STANDBY, HOLDER],
    ])('a restart of %s and at once of %s stops nothing', (first, second) => {
      const scene = withWitnessThat(condition);
      restart(scene, first, 1000);
      restart(scene, second, 8000);
      scene.runFor(AFTERMATH_MS);
      expect(outages(scene), scene.trace()).toEqual([]);
    });
  });

  it('the casting vote takes nothing over from a restarting node, not even a resource that needs no fencing', () => {
    const scene = withWitnessThat('works', { requires: { address: 'quorum' }, stickiness: 100 });
    const from = scene.log.length;
    restart(scene, HOLDER, 12_000);
    scene.runFor(AFTERMATH_MS);
    expect(scene.log.slice(from).filter((line) => !line.startsWith('notify'))).toEqual([]);
  });

  it('a restart that is announced and never happens arms the watchdogs again', () => {
    const scene = withWitnessThat('works');
    scene.ask(HOLDER, { type: 'announce-restart', withinMs: 15_000 });
    scene.awaitWitness();
    scene.kill(HOLDER);
    scene.runUntil(() => scene.placeOf('web') === STANDBY, AFTERMATH_MS);
  });
});

it.each([HOLDER, STANDBY])('a shutdown is refused if %s cannot store the handover of the casting vote', (node) => {
  const scene = started();
  scene.cluster.witness.fail('down');
  scene.runUntil(() => arbitrationOn(scene, HOLDER)?.terms.castingVote === HOLDER);
  scene.settle();
  scene.host(node).disk.condition = 'full';
  scene.ask(HOLDER, { type: 'restart', resource: 'web' });
  scene.runFor(AFTERMATH_MS);
  const { refusal } = scene.ask(HOLDER, { type: 'leave', stopServices: false });
  expect(refusal?.message).toContain(node === HOLDER ? `cannot be written on ${node}` : `${node} is unfit`);
  scene.expectService(HOLDER);
});

it('a node withdraws its reported watchdog before it arms another one', () => {
  const scene = started({ witness: { ...WITNESS, watchdogMs: null } });
  const { watchdogs } = scene.cluster;
  const configure = (watchdogMs: number) =>
    scene.ask(HOLDER, {
      type: 'configure',
      document: configured({ witness: { ...WITNESS, watchdogMs } }),
      origin: 'nyx.yaml',
    });
  // The DC cannot propose the reported watchdog while it waits for the record.
  scene.cluster.witness.damage('deleted');
  scene.host(STANDBY).disk.flushMs = [20, 20];
  scene.runUntil(() => Boolean(arbitrationOn(scene, HOLDER)?.change));
  scene.cluster.witness.fail('late-replies');
  scene.runUntil(() => scene.cluster.witness.members.length === 2);
  configure(3000);
  scene.runUntil(() => Boolean(arbitrationOn(scene, HOLDER)?.reports[STANDBY]?.watchdog));
  const request = watchdogs.request.bind(watchdogs);
  watchdogs.request = (host, work, answer) =>
    scene.cluster.queue.after(work.kind === 'arm' ? 500 : 0, () => request(host, work, answer));
  configure(5000);
  scene.runFor(100);
  expect(watchdogs.isArmed(scene.host(STANDBY))).toBe(false);
  expect(arbitrationOn(scene, HOLDER)?.reports[STANDBY]?.watchdog).toBeNull();
});

it('a winner does not trust a stored fencing result that may predate the return of its peer', () => {
  const scene = started({ fencing: 'devices' });
  scene.runFor(1000);
  scene.kill(HOLDER, STANDBY);
  const state = scene.onDisk(STANDBY);
  const nodes = state?.nodes.map((node) => (node.name === HOLDER ? { ...node, condition: 'fenced' } : node));
  const text = JSON.stringify({ ...state, nodes, instances: [] });
  scene.host(STANDBY).disk.write({ type: 'state', text, token: null }, () => scene.boot(STANDBY));
  scene.cluster.devices.disconnect(null, HOLDER);
  scene.runUntil(() => scene.placeOf('web') === STANDBY);
  expect(reportingOf(scene.core(STANDBY).state).journal.map((entry) => entry.code)).toContain('self-fenced');
});
