/** Tests the order and the overlap of the two nodes' fencing turns on links that fail in any way, in each profile. */
import { fencingGracePeriodOf } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import type { TimingProfile } from '@nyx/membership';
import { TIMING_PROFILES } from '@nyx/membership/timing';
import { describe, expect, it } from 'vitest';
import { SeededRandom } from '../../src/world/seeded-random.ts';
import type { Scene } from './scene.ts';
import { LINKS, PROFILES, timedScene } from './timed-scene.ts';

/** From `at` suspicion timeouts on, the named host receives nothing on the listed links, and everything on the others. */
type Change = readonly [at: number, host: 'active' | 'idle', deafOn: readonly number[]];

/** Faults in which the links never recover. */
const LASTING: Readonly<Record<string, readonly Change[]>> = {
  'the idle host is deaf': [[0, 'idle', LINKS]],
  'the active host is deaf': [[0, 'active', LINKS]],
  'both hosts are deaf': [
    [0, 'idle', LINKS],
    [0, 'active', LINKS],
  ],
  'each host is deaf on another link': [
    [0, 'idle', [0]],
    [0, 'active', [1]],
  ],
  'the links fail one after the other': [
    [0, 'idle', [0]],
    [0.6, 'idle', LINKS],
  ],
  'the idle host is deaf before the active one': [
    [0, 'idle', LINKS],
    [0.6, 'active', LINKS],
  ],
  'the active host is deaf before the idle one': [
    [0, 'active', LINKS],
    [0.6, 'idle', LINKS],
  ],
};

/** Faults in which a host hears its peer again, but the links never work in both directions at once. */
const healing = (first: Change[1], second: Change[1], at: number): readonly (readonly Change[])[] => [
  [
    [0, first, LINKS],
    [0, second, LINKS],
    [at, first, []],
  ],
  [
    [0, first, LINKS],
    [at, second, LINKS],
    [at, first, []],
  ],
  [
    [0, first, LINKS],
    [at, second, LINKS],
    [at + 0.5, first, []],
  ],
  [
    [0, first, LINKS],
    [at, second, LINKS],
    [at, first, []],
    [2 * at, first, LINKS],
    [2 * at, second, []],
  ],
];

function started(profile: TimingProfile, active: string, deviceWorks: () => boolean): Scene {
  const scene = timedScene(profile, { deviceWorks });
  if (scene.placeOf('web') !== active) {
    scene.ask(active, { type: 'standby', nodes: ['node-1'], stopServices: false });
    scene.settle();
    scene.ask(active, { type: 'unstandby', nodes: ['node-1'] });
    scene.settle();
  }
  scene.runFor(2000);
  scene.expectService(active);
  return scene;
}

function play(scene: Scene, profile: TimingProfile, changes: readonly Change[]): void {
  const { hosts, ring } = scene.cluster;
  const active = scene.placeOf('web');
  const beganMs = scene.nowMs;
  for (const [at, role, deafOn] of changes) {
    const waitMs = beganMs + at * TIMING_PROFILES[profile].suspicionTimeoutMs - scene.nowMs;
    if (waitMs > 0) scene.runFor(waitMs);
    const [to, from] = (hosts[0]?.name === active) === (role === 'active') ? hosts : hosts.toReversed();
    assert(to && from, 'the cluster has two hosts');
    for (const link of LINKS) ring.network[deafOn.includes(link) ? 'cut' : 'heal'](from.id, to.id, link);
  }
}

/** The share of the datagrams to a host that is lost. A stall or a burst of loss lasts up to one suspicion timeout. */
type Loss = Readonly<Record<Change[1], number>> & { readonly comesInBursts?: true; readonly withStalls?: true };

const HEAVY_LOSSES: Readonly<Record<string, Loss>> = {
  '90 % of all datagrams': { active: 0.9, idle: 0.9 },
  '97 % of all datagrams': { active: 0.97, idle: 0.97 },
  '98 % of the datagrams to the active host': { active: 0.98, idle: 0 },
  '98 % of the datagrams to the idle host': { active: 0.3, idle: 0.98 },
  'datagrams in bursts': { active: 0.99, idle: 0.99, comesInBursts: true },
  '90 % of all datagrams while the hosts stall': { active: 0.9, idle: 0.9, withStalls: true },
};
const SEEDS = [1, 2, 3, 4];

/** Loses datagrams for up to two suspicion timeouts, and then cuts the links. */
function loseThenCut(scene: Scene, profile: TimingProfile, loss: Loss, seed: number): void {
  const { hosts, ring } = scene.cluster;
  const random = new SeededRandom(`loss ${seed}`);
  const someMs = () => random.unit() * TIMING_PROFILES[profile].suspicionTimeoutMs;
  const activeId = scene.host(scene.placeOf('web') ?? '').id;
  for (let phase = 0; phase < 4; phase++) {
    const lossy = hosts.filter(() => !loss.comesInBursts || random.chance(0.7)).map(({ id }) => id);
    ring.network.loses = ({ to }) => lossy.includes(to) && random.chance(to === activeId ? loss.active : loss.idle);
    if (loss.withStalls) scene.cluster.stall(random.pick(hosts), someMs(), true);
    scene.runFor(someMs() / 2);
  }
  ring.network.loses = () => true;
}

/** Lets every order fail, and checks that the turns in which the hosts try lie on one grid, and that no turn has both. */
function expectSeparateTurns(profile: TimingProfile, active: string, fail: (scene: Scene) => void): void {
  let deviceWorks = true;
  const scene = started(profile, active, () => deviceWorks);
  const windows: { readonly host: string; readonly endMs: number }[] = [];
  scene.cluster.addChecker({
    property: 'no property: this checker only records',
    evaluations: 0,
    onStep({ name, ring }, _, { send }) {
      for (const body of send)
        if (body.type === 'fencing' && body.step === 'started' && body.orderByMs)
          windows.push({ host: name, endMs: scene.nowMs + body.orderByMs - ring.clockMs });
    },
  });
  deviceWorks = false;
  fail(scene);
  // An earlier attempt may belong to a partition that has ended since.
  windows.length = 0;
  scene.runUntil(() => new Set(windows.map(({ host }) => host)).size === 2, 200_000, 'a turn of each host');
  const { detectionSkewMs } = scene.cluster.terms;
  // A window of 2.7 s, a check of 0.1 s and the devices' `power_timeout` of 3 s.
  const turnMs = 5800 + detectionSkewMs;
  const [first, last] = [windows[0]?.endMs ?? 0, windows.at(-1)?.endMs ?? 0];
  const turns = Math.round((last - first) / turnMs);
  expect(turns, scene.trace()).toBeGreaterThan(0);
  expect(Math.abs(last - first - turns * turnMs), scene.trace()).toBeLessThanOrEqual(detectionSkewMs);
}

describe.each(PROFILES)('with timing: %s', (profile) => {
  describe.each(['node-1', 'node-2'])('and the service on %s', (active) => {
    const idle = active === 'node-1' ? 'node-2' : 'node-1';

    it.each(Object.entries(LASTING))('the active host fences first, after the grace period, if %s', (_, changes) => {
      const scene = started(profile, active, () => true);
      const { configuration } = scene.core(active);
      assert(configuration, 'the cluster has a configuration');
      play(scene, profile, changes);
      const { network } = scene.cluster.ring;
      const closedMs = network.closedSinceMs(scene.host(active).id, scene.host(idle).id) ?? 0;
      scene.runUntil(() => scene.fenced.length > 0);
      const earliestMs = fencingGracePeriodOf(configuration) - scene.cluster.terms.detectionSkewMs;
      expect(scene.nowMs - closedMs).toBeGreaterThanOrEqual(earliestMs);
      scene.runFor(10_000);
      expect(scene.fenced, scene.trace()).toEqual([`fenced ${idle} by ${active}`]);
    });

    it.each(SEEDS)(
      'the active host fences first if the links lose half of the datagrams before they fail (%i)',
      (seed) => {
        const scene = started(profile, active, () => true);
        loseThenCut(scene, profile, { active: 0.5, idle: 0.5 }, seed);
        scene.runUntil(() => scene.fenced.length > 0);
        scene.runFor(10_000);
        expect(scene.fenced, scene.trace()).toEqual([`fenced ${idle} by ${active}`]);
      },
    );

    it.each([0.3, 0.6, 0.85])('the active host fences first if it stalls at %f of the suspicion timeout', (at) => {
      const scene = started(profile, active, () => true);
      const { suspicionTimeoutMs } = TIMING_PROFILES[profile];
      play(scene, profile, [[0, 'idle', LINKS]]);
      scene.runFor(at * suspicionTimeoutMs);
      scene.cluster.stall(scene.host(active), suspicionTimeoutMs / 8, true);
      scene.runUntil(() => scene.fenced.length > 0);
      expect(scene.fenced, scene.trace()).toEqual([`fenced ${idle} by ${active}`]);
    });
  });

  it.each(Object.entries(LASTING))('the turns do not overlap if %s', (_, changes) =>
    expectSeparateTurns(profile, 'node-2', (scene) => play(scene, profile, changes)),
  );

  it.each(
    [0.45, 1.1]
      .flatMap((at) => [...healing('idle', 'active', at), ...healing('active', 'idle', at)])
      .map((changes) => [changes]),
  )('the turns do not overlap if one direction heals: %j', (changes) =>
    expectSeparateTurns(profile, 'node-2', (scene) => play(scene, profile, changes)),
  );

  it.each(Object.entries(HEAVY_LOSSES))('the turns do not overlap if the links lose %s before they fail', (_, loss) => {
    for (const seed of SEEDS)
      expectSeparateTurns(profile, 'node-2', (scene) => loseThenCut(scene, profile, loss, seed));
  });

  it.each([
    ['has lost its network', (scene: Scene) => scene.impair('node-1', 'no carrier')],
    ['is shutting down', (scene: Scene) => scene.cluster.stopDaemon(scene.host('node-1'))],
  ])('an active host that %s goes second, whichever host is deaf', (_, weaken) => {
    for (const deaf of ['active', 'idle'] as const) {
      const scene = started(profile, 'node-1', () => true);
      play(scene, profile, [[0, deaf, LINKS]]);
      weaken(scene);
      scene.runUntil(() => scene.fenced.length > 0);
      expect(scene.fenced, scene.trace()).toEqual(['fenced node-1 by node-2']);
    }
  });
});
