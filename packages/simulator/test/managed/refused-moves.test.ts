/** Tests that a move which would interrupt a service in vain is refused with its cause, and with commands that work. */
import { applyEntryChange } from '@nyx/config/editing';
import { dryRunCommand, predictRefusal, statePredictor } from '@nyx/crm/core';
import { describe, expect, it } from 'vitest';
import { sharedEnvironment } from '../../src/managed/world/shared-environment.ts';
import { document } from './documents.ts';
import { Scene } from './scene.ts';

const DUMMY = 'agent: ocf:heartbeat:Dummy';

/** A site on a mounted volume, which runs on node-1. `mail` is colocated with nothing. */
function started(constraints: readonly string[], edit = (text: string): string => text) {
  const text = edit(
    document().replace(
      /^resources:[\s\S]*/m,
      `resources:
  data: { promotable: {}, primitive: { agent: ocf:heartbeat:Stateful } }
  files: { ${DUMMY} }
  site: { group: { address: { ${DUMMY} }, page: { ${DUMMY} } } }
  mail: { ${DUMMY} }
constraints:
  - { colocate: files, with: promoted data }
  - { order: [promote data, files, site] }
  - { colocate: site, with: files }
  - { locate: [site, mail], prefer: node-1, score: 2 }
${constraints.map((each) => `  - { ${each} }\n`).join('')}defaults: { stickiness: 100 }
`,
    ),
  );
  const scene = Scene.started({ document: text });
  expect(scene.placeOf('page')).toBe('node-1');
  const basis = () => structuredClone(scene.core('node-1').dryRunBasis());
  /** Expects that the move changes nothing, and returns the refusal as `nyxctl` gets it. */
  const refused = (resource: string, node: string | null) => {
    const command = { type: 'move', resource, node } as const;
    const from = scene.log.length;
    expect(scene.ask('node-1', command).refusal?.code).toBe('NYX_CLUSTER_MOVE_REFUSED');
    scene.settle();
    expect(scene.log.slice(from)).toEqual([]);
    return predictRefusal(basis(), sharedEnvironment(), command) ?? expect.fail();
  };
  return { scene, text, basis, refused };
}

const banned = (resource: string): string => `locate: ${resource}, avoid: node-2, score: must`;
const MOVES = ['site', 'files', 'data'].flatMap((resource) =>
  [null, 'node-2'].map((node) => [resource, node] as const),
);

it.each([
  ['page', [banned('page')]],
  ['files', [banned('files')]],
  ['mail', [banned('mail'), 'colocate: mail, with: files']],
])('no move leaves %s stopped, and the refusal names its ban instead of a colocation', (resource, constraints) => {
  const { refused } = started(constraints);
  for (const move of MOVES) {
    const { message, remedy } = refused(...move);
    expect(message).toMatch(new RegExp(`^cannot move [^;]*; constraint 5 bans ${resource} from node-2$`));
    expect(remedy).not.toMatch(/nyxctl (ban|standby)/);
  }
});

it('what-if refuses a move with the same cause', () => {
  const cluster = statePredictor(started([banned('page')]).basis(), sharedEnvironment());
  expect(() => cluster.assume({ edits: [], events: [{ kind: 'move', resource: 'site', node: 'node-2' }] })).toThrow(
    'constraint 5 bans page from node-2',
  );
});

it.each<[string, string, string[], string]>([
  ['a member that is not critical', 'page', [banned('page')], 'critical: false,'],
  [
    'another service that yields',
    'mail',
    ['separate: mail, from: site, influence: false', 'locate: mail, avoid: node-1, score: must'],
    '',
  ],
])('a move may stop %s, which its preview names', (_, stopped, constraints, setting) => {
  const { scene, basis } = started(constraints, (text) => text.replace('page: {', `$& ${setting}`));
  const command = { type: 'move', resource: 'site', node: null } as const;
  const { consequences } = dryRunCommand(basis(), sharedEnvironment(), command, { by: 'test', reason: '' });
  expect(consequences?.changes.map(({ sentence }) => sentence).join('\n')).toContain(`stop ${stopped} on`);
  expect(scene.ask('node-1', command).refusal).toBeUndefined();
  scene.settle();
  expect([scene.placeOf('address'), scene.placeOf(stopped)]).toEqual(['node-2', null]);
});

describe.each(['5000', 'must'])('with a preference of %s for the present node', (score) => {
  const PREFERENCE = [`locate: site, prefer: node-1, score: ${score}`];

  it('every move is refused, and offers no ban of the volume', () => {
    const { refused } = started(PREFERENCE);
    for (const [resource, node] of MOVES) {
      const { remedy = '' } = refused(resource, node);
      expect(remedy).toContain('nyxctl standby node-1');
      expect(remedy.includes(`nyxctl ban ${resource} node-1`)).toBe(resource !== 'data');
    }
  });

  it('the offered ban moves the service', () => {
    const { scene, text } = started(PREFERENCE);
    const document = applyEntryChange(text, { noun: 'constraint', add: 'locate site avoid node-1 score must' });
    scene.ask('node-1', { type: 'configure', document, origin: 'test' });
    scene.settle();
    expect(scene.placeOf('page')).toBe('node-2');
  });

  it('a standby is not offered if it would stop another service', () => {
    const { remedy } = started([...PREFERENCE, banned('mail')]).refused('site', 'node-2');
    expect([remedy?.includes('nyxctl ban'), remedy?.includes('nyxctl standby')]).toEqual([true, false]);
  });
});

it('a higher promotion score of the present primary refuses no move, because the agent will set new scores', () => {
  const { scene } = started([]);
  scene.write('node-1', { scope: 'transient', owner: 'node-1', name: 'master-data', value: '10000', delayMs: null });
  scene.settle();
  expect(scene.ask('node-1', { type: 'move', resource: 'data', node: 'node-2' }).refusal).toBeUndefined();
});

it('a move is refused if a later plan would undo it, after an agent has set its attribute on the destination', () => {
  const { scene, refused } = started(
    [
      'colocate: gate, with: files',
      'colocate: mail, with: files',
      'locate: mail, avoid: "pingd > 0 and #uname = node-2", score: must',
    ],
    (text) =>
      text.replace(
        'constraints:',
        '  gate: { agent: ocf:pacemaker:ping, parameters: { host_list: 10.0.0.254 } }\nconstraints:',
      ),
  );
  scene.write('node-1', { scope: 'transient', owner: 'node-1', name: 'pingd', value: '1', delayMs: 0 });
  scene.settle();
  for (const move of MOVES)
    expect(refused(...move).message).toMatch(
      /^cannot move [^;]*; constraint 7 bans mail from nodes where attribute pingd/,
    );
});

/** Adds a service that is separated from `mail`, and `slow`, which no constraint names. */
const withNeighbors = (text: string): string =>
  text.replace('constraints:', `  batch: { ${DUMMY} }\n  slow: { ${DUMMY} }\nconstraints:`);

it('a move that would be undone is also refused while other work is in progress', () => {
  const { scene } = started(['locate: mail, prefer: node-1, score: 500'], withNeighbors);
  scene.ask('node-1', { type: 'restart', resource: 'slow' });
  expect(scene.core('node-1').state.settled).toBe(false);
  const { refusal } = scene.ask('node-1', { type: 'move', resource: 'mail', node: 'node-2' });
  expect(refusal?.message).toContain('mail would not stay on node-2');
});

it('a move that would be undone to make room names the resource that needs the node', () => {
  const { refused } = started(
    ['separate: batch, from: mail', 'locate: batch, avoid: node-1, score: must'],
    withNeighbors,
  );
  expect(refused('mail', 'node-2').message).toContain('because batch cannot run otherwise');
});

it('the refusal for a promoted role advises the stickiness of its dependents, because the role has none', () => {
  const { refused } = started(['locate: promoted data, prefer: node-1, score: 5000']);
  expect(refused('data', 'node-2').remedy).toContain('a resource that is colocated with the promoted role');
});
