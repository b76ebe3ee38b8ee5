/** Tests the tables that lead from the results on one node to a state and its recovery. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hasSurelyStopped, resourceActivity } from '../../src/index.ts';
import { modelOf, observed, records, type Situation, stateOnA } from './histories.ts';

const PROMOTABLE = { promotable: 'true' };

it.each([
  ['without a result, the state is unknown', '', 'unknown'],
  ['a pending probe shows nothing', 'probe=pending', 'unknown'],
  ['a probe finds the resource stopped', 'probe', 'stopped'],
  ['a probe finds the resource running', 'probe=0', 'Started'],
  ['a probe finds the software missing', 'probe=5', 'stopped'],
  ['a probe rejects the parameters', 'probe=2', 'stopped'],
  ['any other failed probe leaves it possibly active', 'probe=1', 'Started, needs stop'],
  ['so does a probe that times out', 'probe=timed-out', 'Started, needs stop'],
  ['a pending start counts as done', 'probe start=pending', 'Started'],
  ['a pending stop does not', 'start stop=pending', 'Started'],
  ['a failed start may have started parts', 'probe start=7', 'Started, needs stop'],
  ['a monitor does not confirm a stop', 'start monitor=7', 'Started, needs stop'],
  ['a degraded resource is healthy', 'start monitor=190', 'Started'],
  ['a canceled monitor shows nothing', 'start monitor=cancelled', 'Started'],
  ['a monitor of the stopped role finds a stray copy', 'probe monitor-stopped=0', 'Started, needs stop'],
  ['a failed notification shows nothing', 'start notify=1', 'Started'],
  ['a stop recovers', 'start monitor=1 stop', 'stopped'],
  ['so does a later success of the failed monitor', 'start monitor=1 monitor', 'Started'],
  ['another monitor does not', 'start=1 monitor', 'Started, needs stop'],
  ['a start stands for the stop before it', 'monitor=1 start', 'Started'],
  ['a restart that is due outlasts the failure timeout', 'start old:monitor=1', 'Started, needs stop'],
  ['an expired start needs a new probe', 'probe old:start=1', 'unknown'],
  ['so does an expired probe', 'old:probe=5', 'unknown'],
  ['an expired stop confirms nothing', 'start old:stop=1', 'Started'],
  ['a new probe decides about an earlier failure', 'monitor=1 | probe=0', 'Started'],
])('%s: "%s"', (_, a, state) => {
  expect(stateOnA({ a })).toBe(state);
});

it.each([
  ['an instance starts unpromoted', 'start', 'Unpromoted'],
  ['a probe finds it promoted', 'probe=8', 'Promoted'],
  ['a pending promotion counts as done', 'start promote=pending', 'Promoted'],
  ['a pending demotion does not', 'start promote demote=pending', 'Promoted'],
  ['a healthy monitor does not disprove a promotion', 'start promote monitor', 'Promoted'],
  ['a failed promotion may have taken effect', 'start promote=1', 'Promoted, in doubt, needs stop'],
  ['a failed primary is demoted first', 'start promote monitor-promoted=7', 'Promoted, in doubt, needs stop'],
  ['so is an instance that promoted itself', 'start monitor=8', 'Promoted, in doubt, needs stop'],
  ['a demotion does not complete the restart', 'promote monitor-promoted=1 demote', 'Unpromoted, needs stop'],
  ['only a stop ends a failed demotion', 'promote demote=1', 'Promoted, undemoted, needs stop'],
])('%s: "%s"', (_, a, state) => {
  expect(stateOnA({ a, clone: PROMOTABLE })).toBe(state);
});

it.each<[string, string, Situation, string]>([
  ['ignore keeps it running', 'start monitor=7', { onFail: { monitor: 'ignore' } }, 'Started'],
  ['an ignored stop counts as done', 'start stop=1', { onFail: { stop: 'ignore' } }, 'stopped'],
  ['block waits', 'start monitor=1', { onFail: { monitor: 'block' } }, 'Started, blocked'],
  ['block outlasts a probe', 'monitor=1 | probe', { onFail: { monitor: 'block' } }, 'Started, blocked'],
  ['block ends with a healthy monitor', 'monitor=1 | probe=0 monitor', { onFail: { monitor: 'block' } }, 'Started'],
  ['a failed stop blocks without fencing', 'start stop=1', { isUnfenced: true }, 'Started, blocked'],
  ['and on a spared node', 'start stop=1', { nodeA: { blocksOnFailedStop: true } }, 'Started, blocked'],
  [
    'fencing recovers a blocked resource',
    'start stop=1',
    { onFail: { stop: 'block' }, nodeA: { presence: 'lost' } },
    'Started, needs stop',
  ],
  ['no stop confirms an unmanaged resource', 'start monitor=7', { meta: { 'is-managed': 'false' } }, 'stopped'],
  [
    'a start in flight counts as done',
    'probe',
    { inFlight: [{ kind: 'start', node: 'a', resource: 'db' }] },
    'Started',
  ],
  ['a lost node keeps its copies', 'start', { nodeA: { presence: 'lost' } }, 'Started'],
  ['except without fencing', 'start', { nodeA: { presence: 'lost' }, isUnfenced: true }, 'unknown'],
])('%s: "%s"', (_, a, situation, state) => {
  expect(stateOnA({ a, ...situation })).toBe(state);
});

it.each([
  ['promote monitor-promoted=1', 'Promoted, in doubt, needs demote'],
  ['promote monitor-promoted=1 demote', 'Unpromoted'],
  ['promote monitor-promoted=5', 'Promoted, in doubt, needs stop'],
  ['promote monitor-promoted=1 demote=1', 'Promoted, undemoted, needs stop'],
])('on-fail: demote needs no stop, unless the error is hard or the demotion fails: "%s"', (a, state) => {
  expect(stateOnA({ a, clone: PROMOTABLE, onFail: { 'monitor-promoted': 'demote' } })).toBe(state);
});

describe('a crashed former primary that cannot be stopped', () => {
  const FAILURES = 'probe=9 demote=1 stop=1';
  const beside = (a: string): Situation => ({ a, b: 'start promote', clone: PROMOTABLE, isUnfenced: true });
  const shown = (a: string) => resourceActivity(modelOf(beside(a))).map(({ role, blocked }) => [role, blocked]);

  it.each(['', 'probe=9', 'probe=timed-out'])('stays as it was when it is probed again: "%s"', (probe) => {
    expect(observed(beside(`${FAILURES} | ${probe}`)).copies).toEqual(observed(beside(FAILURES)).copies);
    expect(shown(`${FAILURES} | ${probe}`)).toEqual([
      ['Unpromoted', true],
      ['Promoted', false],
    ]);
  });

  it('counts as promoted if the probe confirms that', () => {
    expect(shown(`${FAILURES} | probe=8`)[0]).toEqual(['Promoted', true]);
  });

  it('no longer counts as promoted if the probe disproves that', () => {
    expect(stateOnA(beside(`${FAILURES} | probe`))).toBe('Unpromoted, blocked');
  });
});

it('counts a managed resource as stopped only if a stop or a probe has confirmed that', () => {
  const word = fc
    .tuple(
      fc.constantFrom('', 'old:'),
      fc.constantFrom('probe', 'start', 'stop', 'promote', 'demote', 'monitor', 'monitor-promoted'),
      fc.constantFrom('', '=0', '=1', '=5', '=7', '=8', '=9', '=timed-out'),
    )
    .map((parts) => parts.join(''));
  fc.assert(
    fc.property(fc.array(word, { maxLength: 5 }), (words) => {
      const a = words.join(' ');
      // An expired failure counts as if its operation had never run.
      const recent = records(a).filter((each, index) => !words[index]?.startsWith('old:') || hasSurelyStopped([each]));
      expect(stateOnA({ a, clone: PROMOTABLE }) !== 'stopped' || hasSurelyStopped(recent), a).toBe(true);
    }),
    { seed: 1, numRuns: 2000 },
  );
});
