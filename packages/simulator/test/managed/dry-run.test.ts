/** Tests that a dry run predicts what a change really does. */
import {
  type ClusterCommand,
  cachingEnvironment,
  dryRunCommand,
  fencingOperations,
  predictRefusal,
  statePredictor,
  whatIfQuestion,
} from '@nyx/crm/core';
import { whatIf } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { DATA, type DocumentTerms, documentOf, SERVICE_MEMBERS } from '../../src/managed/world/documents.ts';
import { Scene } from './scene.ts';
import { ON_DISK, spreadOut } from './verdict-scenes.ts';

const TERMS: DocumentTerms = {
  nodes: [1, 2],
  resources: [...SERVICE_MEMBERS, 'mail'],
  stickiness: 0,
  variants: { address: 1 },
  unmanaged: [],
  failureTimeout: 'never',
  fencing: 'devices',
  fenceAction: 'off',
};

const change = (terms: Partial<DocumentTerms>): ClusterCommand => ({
  type: 'configure',
  document: documentOf({ ...TERMS, ...terms }),
  origin: 'new.yaml',
});

function dryRunOf(cluster: Scene, command: ClusterCommand) {
  const basis = structuredClone(cluster.core('node-2').dryRunBasis());
  return dryRunCommand(basis, cachingEnvironment(), command, { by: 'alice', reason: '' });
}

/** Returns the predicted changes of a command and the operations that it really causes, such as `stop mail`. */
function saidAndDone(cluster: Scene, command: ClusterCommand) {
  const { changes = [], blocked = [] } = dryRunOf(cluster, command).consequences ?? {};
  const before = cluster.log.length;
  cluster.ask('node-1', command);
  cluster.settle();
  const done = cluster.log.slice(before).map((line) => line.split(' ').slice(0, 2).join(' '));
  return { said: [...changes, ...blocked].map(({ sentence }) => sentence), done: done.toSorted() };
}

describe('the dry run of a configuration change', () => {
  it.each<[string, Partial<DocumentTerms>, readonly string[], readonly string[]]>([
    ['an irrelevant setting', { stickiness: 7 }, [], []],
    [
      'a removed resource',
      { resources: SERVICE_MEMBERS },
      ['stop mail on node-2: it is no longer configured'],
      ['stop mail'],
    ],
    [
      'a changed parameter',
      { variants: { address: 2 } },
      ['restart address and web on node-1: the parameters of address have changed'],
      ['start address', 'start web', 'stop address', 'stop web'],
    ],
    [
      'a renamed resource',
      { resources: [...SERVICE_MEMBERS, 'queue'] },
      ['stop mail on node-2: it is no longer configured', 'start queue on node-2'],
      ['start queue', 'stop mail'],
    ],
    ['a new resource', { resources: [...TERMS.resources, 'queue'] }, ['start queue on node-2'], ['start queue']],
  ])('predicts the real operations: %s', (_, terms, said, done) => {
    const cluster = Scene.started({ document: documentOf(TERMS) });
    expect(saidAndDone(cluster, change(terms))).toEqual({ said, done });
  });

  it.each<[string, Partial<DocumentTerms>, string]>([
    ['a removal', { resources: SERVICE_MEMBERS }, 'stop mail on node-2'],
    ['a changed parameter', { variants: { address: 2 } }, 'restart address and web on node-1'],
  ])('lists the interruption that %s causes when maintenance mode ends', (_, terms, interruption) => {
    const cluster = Scene.started({ document: documentOf(TERMS) });
    const maintenance = (begins: boolean) =>
      saidAndDone(cluster, { type: 'maintenance', begins, nodes: [], resources: [] });
    maintenance(true);
    const { said, done } = saidAndDone(cluster, change(terms));
    expect(said).toContainEqual(expect.stringContaining(`when maintenance mode ends, ${interruption}`));
    expect(done).toEqual([]);
    expect(maintenance(false).done).toContain(`stop ${interruption.split(' ')[1]}`);
  });

  it('names the removed member of a group as the cause of the other stops', () => {
    const cluster = Scene.started({ document: documentOf(TERMS) });
    const { said } = saidAndDone(cluster, change({ resources: TERMS.resources.filter((id) => id !== 'address') }));
    expect(said[0]).toBe('stop address and web on node-1: the configuration no longer has address');
  });

  it('reports a resource as blocked if a gate would hold back its start', () => {
    const cluster = Scene.started({ document: documentOf(TERMS) });
    cluster.host('node-2').unlaunchable.add('queue');
    cluster.ask('node-1', change({ resources: [...TERMS.resources, 'queue'] }));
    cluster.ask('node-1', { type: 'stop', resource: 'queue' });
    cluster.settle();
    const [basis, command] = [cluster.core('node-2').dryRunBasis(), { type: 'start', resource: 'queue' } as const];
    expect(
      dryRunCommand(structuredClone(basis), cachingEnvironment(), command, { by: 'alice', reason: '' }).consequences
        ?.blocked,
    ).toEqual([{ resource: 'queue', sentence: 'the resource may still be running or promoted on another node' }]);
  });

  it('also predicts the moves caused by a standby command', () => {
    const cluster = Scene.started({ document: documentOf(TERMS) });
    const { said } = saidAndDone(cluster, { type: 'standby', nodes: ['node-1'], stopServices: true });
    expect(said).toEqual(['move service from node-1 to node-2: node-1 is in standby']);
    cluster.expectService('node-2');
  });

  it('has one line for a service and its disk, with the action of each resource as details', () => {
    const cluster = Scene.started(ON_DISK);
    const { consequences } = dryRunOf(cluster, { type: 'standby', nodes: ['node-1'], stopServices: true });
    expect(consequences?.changes).toMatchObject([
      { sentence: expect.stringMatching(/^move service /), interrupts: true },
    ]);
    expect(consequences?.changes[0]?.actions?.map((action) => action.split(/[ :]/, 2).join(' ')).toSorted()).toEqual([
      'move address',
      'move disk',
      'move web',
      'promote data',
      'stop data',
    ]);
  });

  it('changes nothing, and returns the same error as the real command', () => {
    const cluster = Scene.started({ document: documentOf(TERMS) });
    cluster.ask('node-1', change({ unmanaged: ['mail'] }));
    const removal = change({ resources: SERVICE_MEMBERS });
    const { refusal } = dryRunOf(cluster, removal);
    expect(refusal?.code).toBe('NYX_CLUSTER_RESOURCE_IN_USE');
    expect(cluster.ask('node-1', removal).refusal).toEqual(refusal);
  });
});

describe('the dry run of a command', () => {
  const maintenance = (begins: boolean): ClusterCommand => ({ type: 'maintenance', begins, nodes: [], resources: [] });
  const RECOVER: ClusterCommand = { type: 'recover', confirm: ['node-1'] };
  const startsOn = (node: string) => ({
    said: [`start service on ${node}`],
    done: SERVICE_MEMBERS.map((id) => `start ${id}`).toSorted(),
  });

  it('predicts only the starts requested during maintenance mode when it ends', () => {
    const cluster = Scene.started();
    for (const begins of [true, false])
      expect(saidAndDone(cluster, maintenance(begins))).toEqual({ said: [], done: [] });
    saidAndDone(cluster, { type: 'stop', resource: 'service' });
    saidAndDone(cluster, maintenance(true));
    expect(saidAndDone(cluster, { type: 'start', resource: 'service' })).toEqual({ said: [], done: [] });
    expect(saidAndDone(cluster, maintenance(false))).toEqual(startsOn('node-1'));
  });

  it('predicts no start for the cleanup of a running resource', () => {
    expect(saidAndDone(Scene.started(), { type: 'cleanup', resource: 'service', node: null })).toEqual({
      said: [],
      done: [],
    });
  });

  it('lists the resources taken over from a node that an operator confirms is off', () => {
    const cluster = Scene.started({ deviceWorks: () => false });
    cluster.kill('node-1');
    cluster.runUntil(
      () => (fencingOperations(cluster.core('node-2').state)[0]?.attempt ?? 0) > 1,
      60_000,
      'a failed fencing attempt',
    );
    const { consequences } = dryRunOf(cluster, RECOVER);
    expect(consequences?.changes.map(({ sentence }) => sentence)).toEqual(startsOn('node-2').said);
    expect(consequences?.blocked).toEqual([]);
  });

  it('says that it cannot predict the result while the node is waiting for its peer', () => {
    const cluster = Scene.started();
    cluster.lose('node-2');
    cluster.kill('node-1');
    cluster.boot('node-2');
    cluster.runFor(20_000);
    expect(dryRunOf(cluster, RECOVER).refusal?.message).toContain('cannot predict which resources would start');
  });
});

describe('a dry run lists exactly the instances that are stopped or demoted', () => {
  function expectInterruptions(cluster: Scene, command: ClusterCommand, expected: string): void {
    const { changes = [] } = dryRunOf(cluster, command).consequences ?? {};
    const listed = changes
      .flatMap(({ interrupts, sentence, actions }) => (interrupts ? (actions ?? [sentence]) : []))
      .flatMap(
        (action) =>
          /^(?:stop|move|restart|recover|demote) (\w+)\S* \w+ (node-\d)/.exec(action)?.slice(1).join(' ') ?? [],
      );
    const before = cluster.log.length;
    cluster.ask('node-1', command);
    cluster.settle();
    const done = cluster.log.slice(before).flatMap((line) => /^(?:stop|demote) (.*)/.exec(line)?.[1] ?? []);
    expect(done).toContain(expected);
    expect(new Set(listed)).toEqual(new Set(done));
  }
  const withDisk = { resources: [DATA, ...SERVICE_MEMBERS], stickiness: 100 };
  const started = (terms: Partial<DocumentTerms>) => Scene.started({ document: documentOf({ ...TERMS, ...terms }) });

  it.each([DATA, 'address', 'web'])('when a parameter of %s is corrected after a failure', (resource) => {
    const cluster = started(withDisk);
    cluster.crash(resource);
    cluster.runFor(15_000);
    const corrected = change({ ...withDisk, variants: { ...TERMS.variants, [resource]: 2 } });
    expectInterruptions(cluster, corrected, `web ${cluster.placeOf('web')}`);
  });

  it('when maintenance mode ends after a change of a parameter', () => {
    const cluster = started(withDisk);
    const maintenance = { type: 'maintenance' as const, nodes: [], resources: [] };
    cluster.ask('node-1', { ...maintenance, begins: true });
    cluster.ask('node-1', change({ ...withDisk, variants: { address: 2 } }));
    cluster.settle();
    expectInterruptions(cluster, { ...maintenance, begins: false }, 'address node-1');
  });

  it('when a cleanup lets the service return to its preferred node', () => {
    let isBroken = true;
    const cluster = Scene.started({
      document: `${documentOf({ ...TERMS, resources: SERVICE_MEMBERS })}constraints: [{ locate: service, prefer: node-1 }]`,
      agent: ({ operation, resource }, node) =>
        isBroken && `${operation} ${resource} ${node}` === 'start web node-1'
          ? { exitCode: 1, takesEffect: false }
          : null,
    });
    isBroken = false;
    expectInterruptions(cluster, { type: 'cleanup', resource: null, node: null }, 'web node-2');
  });

  it.each<ClusterCommand>([
    { type: 'restart', resource: DATA },
    { type: 'restart', resource: 'address' },
    { type: 'stop', resource: DATA },
    { type: 'move', resource: 'service', node: null },
    { type: 'standby', nodes: ['node-1'], stopServices: false },
  ])('for %j', (command) => expectInterruptions(started(withDisk), command, 'web node-1'));
});

describe('a dry run follows the node attributes of agents', () => {
  const PING = '  cache: { clone: {}, primitive: { agent: "ocf:pacemaker:ping" } }\n';
  const document = `${documentOf({ ...TERMS, resources: SERVICE_MEMBERS }).replace('resources:\n', `$&${PING}`)}constraints:
  - { locate: service, prefer: node-1 }
  - { locate: service, avoid: "not defined pingd", score: must }`;
  const connect = (cluster: Scene, owner: string): void => {
    cluster.write(owner, { scope: 'transient', owner, name: 'pingd', value: '1', delayMs: 0 });
    cluster.settle();
  };
  const interruption = (words: string) =>
    expect.objectContaining({ interrupts: true, sentence: expect.stringContaining(words) });

  it.each<ClusterCommand>([
    { type: 'stop', resource: 'cache' },
    { type: 'configure', document: document.replace(PING, ''), origin: 'new.yaml' },
  ])('to the stop of a service, after $type has stopped the agent', (command) => {
    const cluster = Scene.started({ document });
    connect(cluster, 'node-1');
    expect(dryRunOf(cluster, command).consequences?.changes).toContainEqual(interruption('stop service on node-1'));
  });

  it('to the return of a service, after the agent has started on its preferred node', () => {
    const cluster = Scene.started({ document });
    cluster.ask('node-1', { type: 'standby', nodes: ['node-1'], stopServices: true });
    connect(cluster, 'node-2');
    const { consequences } = dryRunOf(cluster, { type: 'unstandby', nodes: ['node-1'] });
    expect(consequences?.changes).toContainEqual(interruption('move service from node-2 to node-1'));
  });
});

describe('the predicted refusal of a command', () => {
  const COMMANDS: readonly ClusterCommand[] = [
    { type: 'move', resource: 'service', node: 'node-1' },
    { type: 'move', resource: 'service', node: 'node-2' },
    { type: 'restart', resource: 'web' },
    { type: 'cleanup', resource: 'web', node: null },
    { type: 'standby', nodes: ['node-1'], stopServices: false },
    { type: 'stop', resource: 'service' },
    { type: 'start', resource: 'web' },
    { type: 'recover', confirm: ['node-2'] },
    { type: 'fence', node: 'node-2', confirm: 'node-2' },
  ];
  const reboot = (cluster: Scene): void => {
    cluster.lose('node-1');
    cluster.kill('node-2');
    cluster.boot('node-1');
  };

  it.each<[string, Partial<DocumentTerms>, (cluster: Scene) => unknown]>([
    ['without a fence device', { fencing: 'unfenced' }, () => {}],
    [
      'with a node in standby',
      {},
      (each) => each.ask('node-1', { type: 'standby', nodes: ['node-2'], stopServices: false }),
    ],
    [
      'in maintenance mode',
      {},
      (each) => each.ask('node-1', { type: 'maintenance', begins: true, nodes: [], resources: [] }),
    ],
    ['without quorum', { nodes: [1, 2, 3] }, (each) => each.kill('node-2', 'node-3')],
    ['while the node waits for its peer', {}, reboot],
  ])('is the real one %s', (_, terms, prepare) => {
    const cluster = Scene.started({
      nodeCount: terms.nodes?.length ?? 2,
      document: documentOf({ ...TERMS, ...terms }),
    });
    prepare(cluster);
    cluster.runFor(10_000);
    const environment = cachingEnvironment();
    for (const command of COMMANDS) {
      const predicted = predictRefusal(cluster.core('node-1').dryRunBasis(), environment, command);
      const { refusal } = cluster.ask('node-1', command);
      expect([command, predicted?.code]).toEqual([command, refusal?.code]);
      expect(predicted?.message ?? '').toContain(refusal?.message ?? '');
      cluster.runFor(2000);
    }
  });

  it.each([null, 'node-2'])('names the constraint that forbids a move to %s', (node) => {
    const document = `${documentOf(TERMS)}\nconstraints: [{ locate: service, avoid: node-2, score: must }]\n`;
    const basis = Scene.started({ document }).core('node-1').dryRunBasis();
    const refusal = predictRefusal(basis, cachingEnvironment(), { type: 'move', resource: 'service', node });
    expect(refusal?.message).toMatch(/^cannot move service.*; .*constraint.*node-2/);
  });
});

describe('what-if with a promotable resource', () => {
  it.each([
    ['the active node', 'interrupted', [0]],
    ['an idle node', 'none', [1]],
    ['the majority', 'down', [1, 2]],
  ])('predicts the real placement after the loss of %s', (_, impact, victims) => {
    const document = documentOf({ ...TERMS, nodes: [1, 2, 3], stickiness: 100, resources: [DATA, ...SERVICE_MEMBERS] });
    const cluster = Scene.started({ nodeCount: 3, document });
    const nodes = [...new Set([cluster.placeOf('web') ?? '', 'node-1', 'node-2', 'node-3'])];
    const lost = nodes.filter((_, index) => victims.includes(index));
    const core = cluster.core(nodes.find((node) => !lost.includes(node)) ?? '');
    const question = whatIfQuestion(
      core,
      lost.map((node) => `node ${node} lost`),
    );
    const { placements } = whatIf(
      statePredictor(core.dryRunBasis(), cluster.cluster.environment),
      question.assumptions,
    );
    expect(placements.map((each) => each.impact)).toEqual(Array(4).fill(impact));
    cluster.kill(...lost);
    cluster.runFor(30_000);
    const real = core
      .status()
      .resources.flatMap(({ id, instances, activeOn }) =>
        (instances ?? activeOn.map((node) => ({ node, role: 'Started' }))).map(
          ({ node, role }) => `${id} ${role} ${node}`,
        ),
      );
    const predicted = placements.flatMap(({ resource, after }) =>
      after.map(({ node, role }) => `${resource} ${role} ${node}`),
    );
    expect(predicted.sort()).toEqual(real.sort());
  });
});

it('lists the starts that wait for a confirmation among its effects', () => {
  const scene = Scene.started({ ...spreadOut(), deviceWorks: () => false });
  scene.kill('node-2');
  scene.runFor(30_000);
  const basis = structuredClone(scene.core('node-1').dryRunBasis());
  const { consequences } = dryRunCommand(
    basis,
    cachingEnvironment(),
    { type: 'recover', confirm: ['node-2'] },
    { by: 'alice', reason: '' },
  );
  expect(consequences?.changes.map(({ sentence }) => sentence)).toContain('start service on node-1');
});

describe('the words of a preview', () => {
  it('do not call a resource removed that takes over the parameters of another one', () => {
    const withStates = (mail: string, queue: string): string =>
      documentOf({ ...TERMS, resources: SERVICE_MEMBERS }).replace(
        'resources:\n',
        `$&  mail: { agent: ocf:heartbeat:Dummy${mail} }\n  queue: { agent: ocf:heartbeat:Dummy${queue} }\n`,
      );
    const parameters = ', parameters: { state: /run/a }';
    const cluster = Scene.started({ document: withStates(parameters, ''), isUnjudged: true });
    const command = { type: 'configure', document: withStates('', parameters), origin: 'new.yaml' } as const;
    const said = dryRunOf(cluster, command).consequences?.changes.map(({ sentence }) => sentence);
    expect(said?.join()).toMatch(/stop mail on node-.: mail stops first, so that its new definition.*start mail/);
    expect(said?.join()).not.toMatch(/no longer|removed/);
  });

  it.each(['service', 'address', 'mail'])('do not say that %s was stopped', (resource) => {
    const cluster = Scene.started({ document: documentOf(TERMS) });
    const { consequences } = dryRunOf(cluster, { type: 'stop', resource });
    expect(consequences?.changes).toMatchObject([{ sentence: expect.stringMatching(/^stop /) }]);
    expect(JSON.stringify(consequences)).not.toContain('was stopped');
  });
});
