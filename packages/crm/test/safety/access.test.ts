/** Tables for fabric fencing: who has access (`rules/access.ts`), and when the DC unfences a node. */
import type { GraphAction } from '@nyx/scheduler';
import { expect, it } from 'vitest';
import { UnfencingReconciler } from '../../src/dc/fencing/unfencing-reconciler.ts';
import { noEffects } from '../../src/effects.ts';
import { ACCESS_PHASES, type AccessRecord } from '../../src/replicated/machines/access-region.ts';
import {
  accessDefinitionOf,
  awaitsAccess,
  canBeFabricFenced,
  describeAccessWait,
  describeFailedStops,
  hasAccess,
  isFabricDevice,
  mayUnfenceItself,
  mustBeUnfenced,
  unfencingError,
} from '../../src/replicated/rules/access.ts';
import { phraseText } from '../../src/reporting/phrases.ts';
import {
  access,
  action,
  CACHE,
  cluster,
  configurationOf,
  DUMMY,
  failure,
  fencing,
  migration,
  operation,
  SHARED_DISK,
  type Situation,
} from './situation.ts';

const definition = accessDefinitionOf(configurationOf({ fencing: SHARED_DISK }), 'alpha');
const GRANTED = { definition, unfencedMs: 1, attempt: 1 };
const WITHOUT_DISK = { fencing: 'unfenced' };
const RUNNING: Situation = { on: { 'web@alpha': 'started' } };

/** Returns a cluster with a shared disk, in which alpha has this access. */
const sharing = (phase: AccessRecord['phase'], changes: Partial<AccessRecord> = {}, situation: Situation = {}) =>
  cluster({ fencing: SHARED_DISK, ...situation, alpha: { ...access(phase, changes), ...(situation.alpha as object) } });

const phasesWhere = (holds: (phase: AccessRecord['phase']) => boolean): string => ACCESS_PHASES.filter(holds).join(' ');

const UNPROVEN = 'not-unfenced unfencing-failed unverified';
const WHEN_IDLE = 'not-unfenced fabric-fenced unfencing-failed unverified unknown';

it.each<[string, Partial<AccessRecord>, Situation, string]>([
  [
    'runs nothing',
    GRANTED,
    { on: { 'web@beta': { pending: [operation('start')] }, 'web@alpha': { pending: [operation('monitor')] } } },
    WHEN_IDLE,
  ],
  ['has changed devices', {}, {}, 'not-unfenced fabric-fenced unfencing-failed unfenced unverified unknown'],
  ['has rebooted', { ...GRANTED, incarnation: 0 }, {}, ACCESS_PHASES.join(' ')],
  ['has no device', {}, WITHOUT_DISK, 'fabric-fenced'],
  ['shuts down', {}, { alpha: { condition: 'leaving' } }, ''],
  ['is being fenced', {}, { alpha: { fencing: fencing('running') } }, ''],
  ['is not probed', GRANTED, { on: { 'web@alpha': null } }, UNPROVEN],
  ['is busy', GRANTED, { on: { 'web@alpha': { pending: [operation('monitor'), operation('probe')] } } }, UNPROVEN],
  ['runs a resource alone', GRANTED, RUNNING, `${UNPROVEN} unknown`],
  [
    'runs a resource twice',
    GRANTED,
    { on: { 'web@alpha': 'started', 'web@beta': 'started', 'old@alpha': 'started' } },
    UNPROVEN,
  ],
  ['has an uncertain peer', GRANTED, { ...RUNNING, beta: { uncertain: true } }, UNPROVEN],
  ['has an unprobed peer', GRANTED, { on: { 'web@alpha': 'started', 'web@beta': null } }, UNPROVEN],
  [
    'has a fenced peer',
    GRANTED,
    { beta: 'fenced', on: { 'web@alpha': 'started', 'web@beta': null } },
    `${UNPROVEN} unknown`,
  ],
  [
    'runs a clone and a removed resource',
    GRANTED,
    { resources: CACHE, beta: { uncertain: true }, on: { 'cache@alpha': 'started', 'old@alpha': 'started' } },
    `${UNPROVEN} unknown`,
  ],
])('a node that %s is unfenced in the listed phases', (_, changes, situation, expected) => {
  const phases = phasesWhere((phase) => {
    const { state, configuration } = sharing(phase, changes, situation);
    return mustBeUnfenced(state, configuration, state.nodes[0] ?? expect.fail());
  });
  expect(phases).toBe(expected);
});

it.each([
  ['its plug', 'plugs: { alpha: c, beta: b }', true],
  ["its peer's plug", 'plugs: { alpha: a, beta: c }', false],
  ['a parameter', 'plugs: { alpha: a, beta: b }, parameters: { devices: /dev/sdb }', true],
])('whether a change of %s gives a node a new access definition', (_, keys, isNew) => {
  const definitionWith = (settings: string) =>
    accessDefinitionOf(configurationOf({ fencing: SHARED_DISK.replace('unfence', `${settings}, $&`) }), 'alpha');
  expect(definitionWith(keys) !== definitionWith('plugs: { alpha: a, beta: b }')).toBe(isNew);
});

const START = action('start web alpha');

it.each<[string, GraphAction, Partial<AccessRecord>, Situation, string]>([
  ['a start without access', START, {}, {}, ACCESS_PHASES.join(' ')],
  ['a start with access', START, GRANTED, {}, 'not-unfenced fabric-fenced granting contested unverified unknown'],
  ['a start during a retry', START, { ...GRANTED, attempt: 2 }, {}, 'not-unfenced fabric-fenced unverified unknown'],
  [
    'a start with changed devices',
    START,
    { ...GRANTED, attempt: 2, definition: '' },
    {},
    'not-unfenced fabric-fenced unfenced unverified unknown',
  ],
  ['a start of a removed resource', action('start old alpha'), {}, {}, ACCESS_PHASES.join(' ')],
  [
    'a start that requires unfencing',
    START,
    {},
    { resources: `web: { ${DUMMY}, requires: unfencing }` },
    ACCESS_PHASES.join(' '),
  ],
  ['a start that requires fencing', START, {}, { resources: `web: { ${DUMMY}, requires: fencing }` }, ''],
  ['a start without a device', START, {}, WITHOUT_DISK, ''],
  ['a start of no resource', action('start - alpha'), {}, {}, ''],
  ['a stop', action('stop web alpha'), {}, {}, ''],
  ['a migration to a node with access', migration('migrateTo'), {}, { beta: access('unfenced', GRANTED) }, ''],
])('%s waits in the listed phases', (_, checked, changes, situation, expected) => {
  const phases = phasesWhere((phase) => {
    const { state, configuration } = sharing(phase, changes, situation);
    return awaitsAccess(state, configuration, checked);
  });
  expect(phases).toBe(expected);
});

it.each<[Situation['on'], string]>([
  [{ 'web@alpha': 'started' }, 'granting contested'],
  [{ 'web@alpha': { pending: [operation('probe'), operation('start')] } }, 'granting contested'],
  [{ 'web@alpha': { pending: [operation('probe')] }, 'web@beta': { pending: [operation('start')] } }, ''],
])('with the instances %j, a node may unfence itself in the phases [%s]', (on = {}, expected) => {
  expect(phasesWhere((phase) => mayUnfenceItself(sharing(phase, {}, { on }).state, 'alpha'))).toBe(expected);
});

it('access lasts for one incarnation', () => {
  const records = [GRANTED, { ...GRANTED, incarnation: 0 }, {}];
  expect(records.map((changes) => hasAccess(sharing('unfenced', changes).state, 'alpha'))).toEqual([
    true,
    false,
    false,
  ]);
});

it('the status says why a node waits for unfencing', () => {
  const node = 'alpha';
  const waitOf = ({ state, configuration }: ReturnType<typeof sharing>) =>
    describeAccessWait(state, configuration, node);
  const errorOf = ({ state, configuration }: ReturnType<typeof sharing>) => unfencingError(state, configuration, node);
  const failed = (situation: Situation) => sharing('unfencing-failed', { failure: 'busy' }, situation);
  expect(phasesWhere((phase) => waitOf(sharing(phase)) === null)).toBe('unfenced unverified unknown');
  expect(waitOf(sharing('granting'))).toBe(phraseText('being-unfenced', { node }));
  expect([waitOf(failed({})), errorOf(failed({}))]).toEqual([
    phraseText('unfencing-retried', { node, error: 'busy' }),
    'busy',
  ]);
  expect([waitOf(failed(WITHOUT_DISK)), errorOf(failed(WITHOUT_DISK))]).toEqual([null, null]);
  const others = { 'web@alpha': { failures: [failure('start')] }, 'web@beta': { failures: [failure('stop')] } };
  expect(waitOf(sharing('fabric-fenced', {}, { on: others }))).toBe(phraseText('unfencing-awaits-stops', { node }));
  const stuck = { on: { 'web@alpha': { failures: [failure('stop')] } } };
  expect(waitOf(sharing('fabric-fenced', {}, stuck))).toMatch(/web \(/);
  expect(describeFailedStops(sharing('unfenced', {}, stuck).state, node)).toBeNull();
});

it('a level is fabric fencing only if all of its devices are', () => {
  const disk = 'agent: fence_disk, targets: [alpha, beta], unfence: true';
  const configuration = configurationOf({
    fencing: `{ power: { agent: fence_lab, targets: [alpha, beta] }, disk: { ${disk} }, mixed: { ${disk}, with: [second] }, second: { agent: fence_lab, targets: [alpha, beta] } }`,
  });
  expect(['power', 'disk', 'mixed', 'gone', null].filter((id) => isFabricDevice(configuration, id))).toEqual(['disk']);
  expect([configuration, configurationOf({}), null].map((each) => canBeFabricFenced(each, 'alpha'))).toEqual([
    true,
    false,
    false,
  ]);
  expect(isFabricDevice(null, 'disk')).toBe(false);
});

it('the DC retries a failed unfencing after a backoff, and at once with changed devices', () => {
  const reconciler = new UnfencingReconciler();
  const id = 'unfencing/alpha/2';
  const reconcile = (phase: AccessRecord['phase'], changes: Partial<AccessRecord>) => {
    const effects = noEffects();
    reconciler.reconcile(sharing(phase, { attempt: 2, ...changes }, { beta: 'fenced' }), effects);
    return [
      ...effects.timers.map(({ type }) => type),
      ...effects.send.map((body) => 'attempt' in body && body.attempt),
    ];
  };
  const retry = () => reconcile('unfencing-failed', { definition });
  expect([reconciler.takeTimer('other'), reconciler.takeTimer(id)]).toEqual([false, true]);
  expect([retry(), retry(), reconciler.takeTimer(id), retry()]).toEqual([['arm'], [], true, ['cancel', 3]]);
  expect([retry(), reconcile('unfencing-failed', {}), reconcile('unverified', { definition })]).toEqual([
    ['arm'],
    ['cancel', 1],
    [1],
  ]);
  retry();
  const effects = noEffects();
  reconciler.reset(effects);
  expect([effects.timers, retry()]).toEqual([[{ type: 'cancel', id }], ['arm']]);
});
