/** Two nodes with a witness, one of which cannot write its state: rules 6 and 11, and what `ready` promises. */
import { describe, expect, it } from 'vitest';
import { type DocumentTerms, WITNESS } from '../../src/managed/world/documents.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const [HOLDER, STANDBY] = ['node-1', 'node-2'];
const NODES = [HOLDER, STANDBY];
/** Longer than every timeout of the witness and the watchdog. */
const AFTERMATH_MS = 15_000;

const peerOf = (node: string): string => (node === HOLDER ? STANDBY : HOLDER);
const arbitrationOn = (scene: Scene, node: string) => scene.core(node).state.arbitration;
const witnessStates = (scene: Scene) => NODES.map((node) => scene.core(node).status().witness?.state);
const continuesAlone = (scene: Scene, node: string): boolean =>
  scene.core(node).mayStartNewResources && scene.core(node).state.primary.component.members.length === 1;

function started(fencing: DocumentTerms['fencing']): Scene {
  const scene = Scene.started({ document: document('', 2, { witness: WITNESS, fencing }) });
  scene.awaitWitness();
  scene.runFor(1000);
  return scene;
}

function breakDisk(scene: Scene, node: string, fault: 'fails' | 'hangs'): void {
  const { disk } = scene.host(node);
  if (fault === 'hangs') disk.hungUntilMs = Number.POSITIVE_INFINITY;
  else disk.condition = 'read-only';
}

function failWitness(scene: Scene, node: string | null = null): () => void {
  const repair = scene.cluster.witness.fail('down', node);
  scene.runFor(8000);
  return repair;
}

/** Runs until terms are proposed, but the disk of `node` has not stored them. */
function awaitProposal(scene: Scene, node: string): void {
  scene.host(node).disk.flushMs = [100, 100];
  scene.runUntil(() => Boolean(arbitrationOn(scene, node)?.change));
}

function expectUndisturbed(scene: Scene): void {
  scene.runFor(AFTERMATH_MS);
  expect(
    scene.log.filter((line) => /^(stop \w+|reset|fenced) node-1/.test(line)),
    scene.trace(),
  ).toEqual([]);
  scene.expectService(HOLDER);
}

/** Each history calls `sicken` at the moment when the disk of `sick` breaks. */
const HISTORIES: Record<string, (scene: Scene, sicken: () => void, sick: string) => void> = {
  'before a short outage of the witness': (scene, sicken) => {
    sicken();
    failWitness(scene)();
  },
  'before that node loses the witness': (scene, sicken, sick) => {
    sicken();
    failWitness(scene, sick);
  },
  'before the record is deleted': (scene, sicken) => {
    sicken();
    scene.cluster.witness.damage('deleted');
  },
  'while a fallback is proposed': (scene, sicken, sick) => {
    const repair = scene.cluster.witness.fail('down');
    awaitProposal(scene, sick);
    sicken();
    repair();
  },
  'before the manager of its peer restarts': (scene, sicken, sick) => {
    sicken();
    scene.restartManager(peerOf(sick), 2000);
    scene.runFor(10_000);
  },
  'before its peer announces a restart': (scene, sicken, sick) => {
    sicken();
    scene.ask(peerOf(sick), { type: 'announce-restart', withinMs: 5000 });
  },
};

const HISTORIES_OF_STANDBY: typeof HISTORIES = {
  ...HISTORIES,
  'before its peer loses the witness': (scene, sicken) => {
    sicken();
    failWitness(scene, HOLDER);
  },
  'while the witness comes and goes': (scene, sicken) => {
    failWitness(scene)();
    sicken();
    scene.runFor(8000);
    failWitness(scene);
  },
  'while the return to the witness is proposed': (scene, sicken, sick) => {
    failWitness(scene)();
    awaitProposal(scene, sick);
    sicken();
    failWitness(scene);
  },
};

describe.each(['fails', 'hangs'] as const)('a disk that %s', (fault) => {
  describe.each(['none', 'devices'] as const)('with fencing: %s', (fencing) => {
    describe.each(Object.entries(HISTORIES_OF_STANDBY))('on the idle node %s', (_, history) => {
      it.each(['kill', 'cut'] as const)('lets the active node continue after a %s', (loss) => {
        const scene = started(fencing);
        history(scene, () => breakDisk(scene, STANDBY, fault), STANDBY);
        scene.runFor(AFTERMATH_MS);
        scene[loss](STANDBY);
        scene.runUntil(() => continuesAlone(scene, HOLDER));
        expectUndisturbed(scene);
      });
    });

    describe.each(NODES)('on %s at a cold start', (sick) => {
      it.each(['neither', 'that node', 'its peer'])('lets the peer serve, if %s was the last survivor', (last) => {
        const scene = started(fencing);
        const healthy = peerOf(sick);
        if (last !== 'neither') scene.lose(last === 'that node' ? healthy : sick);
        scene.runFor(1000);
        scene.kill(...NODES);
        breakDisk(scene, sick, fault);
        scene.host(sick).missingAgents.add('web');
        scene.boot();
        scene.runUntil(() => scene.placeOf('web') === healthy, 180_000);
        scene.runFor(AFTERMATH_MS);
        scene.kill(sick);
        scene.runFor(AFTERMATH_MS);
        expect(continuesAlone(scene, healthy)).toBe(true);
        scene.expectService(healthy);
      });
    });
  });

  it.each(Object.entries(HISTORIES))('on the active node %s lets the peer fence it and take over', (_, history) => {
    const scene = started('devices');
    history(scene, () => breakDisk(scene, HOLDER, fault), HOLDER);
    scene.runFor(AFTERMATH_MS);
    scene.submit(STANDBY, { type: 'fence', node: HOLDER, confirm: HOLDER });
    scene.runUntil(() => scene.placeOf('web') === STANDBY, AFTERMATH_MS);
  });

  it('keeps a casting vote that it has stored, because its next manager would use it', () => {
    const scene = started('none');
    failWitness(scene)();
    breakDisk(scene, HOLDER, fault);
    scene.runFor(AFTERMATH_MS);
    scene.cut(HOLDER);
    scene.restartManager(HOLDER);
    scene.runFor(AFTERMATH_MS);
    expect(continuesAlone(scene, STANDBY)).toBe(false);
  });

  it('cannot use the casting vote on its disk after a resignation, and gets its rights back when it heals', () => {
    const scene = started('none');
    scene.lose(STANDBY);
    scene.runFor(1000);
    scene.kill(HOLDER);
    breakDisk(scene, HOLDER, fault);
    scene.boot();
    scene.runUntil(() => scene.onDisk(STANDBY)?.arbitration?.terms.castingVote === STANDBY);
    scene.cut(HOLDER);
    scene.restartManager(HOLDER);
    Object.assign(scene.host(HOLDER).disk, { condition: 'well', hungUntilMs: 0 });
    scene.runFor(AFTERMATH_MS);
    expect(witnessStates(scene)).toEqual(['blocked', 'alone']);
    scene.heal();
    scene.awaitWitness();
  });
});

describe.each(['to', 'from'])('during a change %s fencing', (direction) => {
  function between(unstored: string): Scene {
    const scene = started('devices');
    if (direction === 'to') scene.cluster.witness.fail('down');
    else failWitness(scene)();
    awaitProposal(scene, unstored);
    breakDisk(scene, unstored, 'fails');
    scene.cluster.witness.repair();
    scene.runFor(50);
    return scene;
  }

  describe.each(NODES)('that %s has not stored', (unstored) => {
    it.each(NODES)('the peer of a dead %s wins, fences and serves', (lost) => {
      const scene = between(unstored);
      scene.kill(lost);
      scene.runUntil(() => continuesAlone(scene, peerOf(lost)));
      expect([scene.cluster.witness.members, scene.fenced.length]).toEqual([[peerOf(lost)], 1]);
      if (lost === STANDBY) expectUndisturbed(scene);
      else scene.runUntil(() => scene.placeOf('web') === STANDBY);
      scene.host(unstored).disk.condition = 'well';
      scene.boot(lost);
      scene.awaitWitness();
    });

    it('a winner that cannot fence keeps its services, and has no authority until it has fenced', () => {
      const scene = between(unstored);
      const reconnect = scene.cluster.devices.disconnect(null, STANDBY);
      scene.cut(STANDBY);
      expectUndisturbed(scene);
      expect(continuesAlone(scene, HOLDER)).toBe(false);
      reconnect();
      scene.runUntil(() => continuesAlone(scene, HOLDER));
      expect(scene.host(STANDBY).isPowered).toBe(false);
    });

    it('fencing does not replace the win', () => {
      const scene = between(unstored);
      scene.cluster.witness.fail('down');
      scene.kill(HOLDER);
      scene.runFor(AFTERMATH_MS);
      expect(continuesAlone(scene, STANDBY)).toBe(false);
    });
  });

  it('a node that starts from its disk does not win', () => {
    const scene = between(STANDBY);
    scene.kill(...NODES);
    scene.boot(HOLDER);
    scene.runFor(AFTERMATH_MS);
    expect(scene.core(HOLDER).status().witness?.state).toBe('blocked');
  });
});

it('the terms change on a disk that is slower than the first deadline', () => {
  const scene = started('none');
  scene.host(STANDBY).disk.flushMs = [6000, 6000];
  scene.cluster.witness.fail('down');
  scene.runUntil(() => arbitrationOn(scene, HOLDER)?.terms.castingVote === HOLDER, 300_000);
});

it.each(NODES)('the witness is not ready while %s has records of its own, and fencing decides', (node) => {
  const scene = started('devices');
  scene.cluster.witness.separated.add(node);
  scene.runFor(2500);
  for (let count = 0; count < 100; count++) {
    expect(witnessStates(scene)).not.toContain('ready');
    scene.runFor(200);
  }
  expect(scene.core(HOLDER).status().witness).toMatchObject({ state: 'degraded', arbiter: 'fencing' });
  scene.cluster.witness.separated.clear();
  scene.awaitWitness();
});
