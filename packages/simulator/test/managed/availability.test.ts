/** Tests that the availability checker rejects an outage, and grants each exception only while its cause lasts. */
import { expect, test } from 'vitest';
import { type AvailabilityException, ServiceIsAvailable } from '../../src/managed/checkers/availability.ts';
import { UnfitHosts } from '../../src/managed/checkers/unfit-hosts.ts';
import { type Arbiter, ReferenceCluster, referenceDocument } from '../../src/managed/matrix/reference-cluster.ts';
import type { ManagedHost } from '../../src/managed/world/managed-host.ts';

const started = (arbiter: Arbiter = 'bmc'): ReferenceCluster => new ReferenceCluster(arbiter, 'node-1');
const observe = ({ availability }: ReferenceCluster): string => availability.observe(5000, 15_000);

function kill({ cluster }: ReferenceCluster, ...names: readonly string[]): void {
  for (const name of names) cluster.cutPower(cluster.host(name), 'test');
}

function loseTheOnlyCurrentDisk(run: ReferenceCluster): void {
  run.volume.isLinkBroken = true;
  observe(run);
  kill(run, 'node-1');
}

test('an outage is a violation although the status reports it', () => {
  const run = started();
  // The checker is not told of this fault, so it sees fit nodes that do not start the service.
  for (const node of run.nodes) run.behavior.agents.set(`web start ${node}`, 'fails');
  run.active.agents?.crashResource('web');
  expect(() => observe(run)).toThrow(/the service is down after 120 s/);
  expect(run.idle.manager?.core.status().verdict.state).toBe('down');
});

test('without fencing, a failed stop excuses an outage, and failed starts do not', () => {
  const document = referenceDocument('bmc').replace(/^fencing:(\n {2}.*)+/m, 'fencing: unfenced');
  const crashedWith = (operation: string): ReferenceCluster => {
    const run = started();
    run.ask({ type: 'configure', document, origin: 'unfenced.yaml' });
    observe(run);
    for (const node of run.nodes) run.behavior.agents.set(`web ${operation} ${node}`, 'fails');
    run.active.agents?.crashResource('web');
    return run;
  };
  expect(observe(crashedWith('stop'))).toBe('exception: failed stop');
  expect(() => observe(crashedWith('start'))).toThrow(/the service is down after 120 s/);
});

test('a service whose writes stay frozen does not count as running', () => {
  const run = started();
  for (const { manager } of run.cluster.hosts) manager?.stall(600_000);
  run.volume.isLinkBroken = true;
  expect(() => observe(run)).toThrow(/the service is frozen after 120 s/);
});

test('no exception excuses a broken promise', () => {
  const run = started();
  run.cluster.devices.disconnect(null, 'node-1');
  expect(() => run.availability.failHost(run.active)).toThrow(/promised that node-2 takes over/);
  expect(run.availability.exception).toBe('unfenceable peer');
});

test('the promotion of an outdated disk is a violation', () => {
  const run = started();
  loseTheOnlyCurrentDisk(run);
  observe(run);
  run.ask({ type: 'release-promotion', resource: 'data' });
  expect(() => observe(run)).toThrow(/node-2 may write alone, but node-1 has done so/);
});

function restartDaemon(run: ReferenceCluster): void {
  run.ask({ type: 'announce-restart', withinMs: 15_000 }, 'node-2');
  run.runFor(100);
  run.cluster.crashRing(run.idle);
  run.cluster.startRing(run.idle);
}

function setVolume(run: ReferenceCluster, type: 'start' | 'stop'): void {
  run.ask({ type, resource: 'data' });
  run.runFor(5000);
}

test('a restart of nyxd or of the volume excuses no outage once the peers have met again', () => {
  const run = started();
  restartDaemon(run);
  run.runFor(5000);
  setVolume(run, 'stop');
  setVolume(run, 'start');
  kill(run, 'node-1');
  run.idle.agents?.crashResource('data');
  run.behavior.agents.set('data start node-2', 'fails');
  expect(() => observe(run)).toThrow(/the service is down after 120 s/);
});

test.each<readonly [string, Arbiter, (run: ReferenceCluster) => void]>([
  [
    'a boot of the last survivor',
    'bmc',
    (run) => {
      run.active.isUnplugged = true;
      kill(run, 'node-1');
      run.runFor(100_000);
      kill(run, 'node-2');
      run.cluster.boot(run.idle);
    },
  ],
  [
    'a witness that the fence devices have replaced',
    'witness',
    (run) => {
      run.cluster.witness.fail('down');
      run.runFor(100_000);
      kill(run, 'node-1');
    },
  ],
])('%s excuses no outage', (_, arbiter, cause) => {
  const run = started(arbiter);
  cause(run);
  run.behavior.agents.set('web start node-2', 'fails');
  expect(() => observe(run)).toThrow(/the service is down after 120 s/);
});

test('a missing agent permits a fencing only while it keeps a wanted service down', () => {
  const run = started();
  const mayBeFenced = (host: ManagedHost): boolean => new UnfitHosts(run.cluster).mayBeFenced(host);
  run.ask({ type: 'stop', resource: 'web' });
  run.runFor(5000);
  run.active.missingAgents.add('address');
  run.idle.missingSecrets.add('unused');
  expect(mayBeFenced(run.active)).toBe(false);
  run.active.agents?.crashResource('address');
  expect([mayBeFenced(run.active), mayBeFenced(run.idle)]).toEqual([true, false]);
});

test('running prerequisites excuse an outage only until a cleanup', () => {
  const run = started();
  const availability = new ServiceIsAvailable(run.cluster, {
    resources: ['data', 'disk', 'address', 'web'],
    boundMs: 30_000,
    hasBrokenAgent: (host) => host === run.idle,
  });
  run.cluster.addChecker(availability);
  for (const node of run.nodes) run.behavior.agents.set(`web start ${node}`, 'fails');
  run.active.agents?.crashResource('web');
  expect(availability.observe(5000, 15_000)).toBe('exception: running prerequisites');
  run.behavior.agents.delete('web start node-1');
  run.ask({ type: 'cleanup', resource: null, node: null });
  expect(availability.observe(5000, 2000)).toMatch(/^down for/);
});

/** Runs `db` on node-2, and then leaves the service no other node. `broken` are the nodes on which it cannot start. */
function besideDb(priority: number, constraints: string, broken = ['node-1']): ServiceIsAvailable {
  const run = started();
  const document = referenceDocument('bmc').replace(
    'constraints:\n',
    `  db: { agent: ocf:heartbeat:Dummy, priority: ${priority} }\nconstraints:\n  - ${constraints}\n`,
  );
  run.ask({ type: 'configure', document, origin: 'db.yaml' });
  run.runUntil(() => run.idle.agents?.active.has('db') === true, 'db runs');
  run.settle();
  const availability = new ServiceIsAvailable(run.cluster, {
    resources: ['data', 'disk', 'address', 'web'],
    boundMs: 30_000,
    hasBrokenAgent: (host) => host === run.active,
  });
  run.cluster.addChecker(availability);
  availability.restartClock();
  for (const node of broken) run.behavior.agents.set(`disk start ${node}`, 'fails');
  run.active.agents?.crashResource('disk');
  run.runFor(15_000);
  return availability;
}

const YIELDS = '{ separate: service, from: db }';

test('a separated resource of higher priority excuses an outage', () => {
  expect(besideDb(10, YIELDS).observe(5000, 15_000)).toBe('exception: higher priority');
});

test('a separated resource of equal priority makes room', () => {
  expect(besideDb(0, YIELDS).observe(5000, 15_000)).toMatch(/^down for/);
});

test.each([
  ['has an equal priority', 0, `${YIELDS}\n  - { locate: db, prefer: node-2, score: must }`, undefined],
  ['is only preferably separate', 10, '{ separate: service, from: db, score: 10 }', ['node-1', 'node-2']],
  ['is the one that yields', 10, '{ separate: db, from: service }', ['node-1', 'node-2']],
])('a separated resource that %s excuses no outage', (_, priority, constraints, broken) => {
  const availability = besideDb(priority, constraints, broken);
  expect(availability.exception).not.toBe('higher priority');
  if (!broken) expect(() => availability.observe(5000, 15_000)).toThrow(/the service is down after 30 s/);
});

/** Each cause returns its repair. */
const CAUSES: readonly (readonly [AvailabilityException, Arbiter, (run: ReferenceCluster) => () => unknown])[] = [
  [
    'no authority',
    'bmc',
    (run) => {
      restartDaemon(run);
      kill(run, 'node-1');
      return () => run.ask({ type: 'recover', confirm: ['node-1'] });
    },
  ],
  [
    'operator setting',
    'bmc',
    (run) => {
      run.ask({ type: 'stop', resource: 'service' });
      return () => run.ask({ type: 'start', resource: 'service' });
    },
  ],
  [
    'no fit node',
    'bmc',
    (run) => {
      run.idle.unlaunchable.add('all');
      kill(run, 'node-1');
      return () => run.idle.unlaunchable.clear();
    },
  ],
  [
    'no authority',
    'bmc',
    (run) => {
      kill(run, 'node-1', 'node-2');
      run.cluster.boot(run.idle);
      return () => run.boot();
    },
  ],
  [
    'no authority',
    'three-nodes',
    (run) => {
      kill(run, 'node-1', 'node-3');
      return () => run.boot();
    },
  ],
  [
    'no authority',
    'witness',
    (run) => {
      kill(run, 'node-1');
      return run.cluster.witness.fail('down');
    },
  ],
  [
    'unfenceable peer',
    'bmc',
    (run) => {
      kill(run, 'node-1');
      return run.cluster.devices.disconnect(null, 'node-1');
    },
  ],
  [
    'data not provably current',
    'bmc',
    (run) => {
      loseTheOnlyCurrentDisk(run);
      return () => run.boot();
    },
  ],
  [
    'failed stop',
    'bmc',
    (run) => {
      run.behavior.agents.set('web stop node-1', 'fails');
      run.active.agents?.crashResource('address');
      return run.cluster.devices.disconnect(null, 'node-1');
    },
  ],
];

test.each(CAUSES)('the exception "%s" applies with %s until its cause ends', (exception, arbiter, cause) => {
  const run = started(arbiter);
  const repair = cause(run);
  expect(observe(run)).toBe(`exception: ${exception}`);
  repair();
  expect(observe(run)).toMatch(/^down for/);
});
