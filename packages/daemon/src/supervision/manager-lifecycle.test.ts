import { describe, expect, test } from 'vitest';
import { initialTransition, type SnapshotFrom, transition } from 'xstate';
import { type LifecycleEvent, managerLifecycle, restartDelayMs } from './manager-lifecycle.ts';

type Snapshot = SnapshotFrom<typeof managerLifecycle>;

/** Sends events to the machine. Returns the final snapshot, the actions performed and the pending delays. */
function live(events: readonly (LifecycleEvent | 'rest' | 'stable' | 'unkillable')[]) {
  let [snapshot, actions] = initialTransition(managerLifecycle);
  const performed = actions.map(({ type }) => type);
  let delayed = actions.filter(({ type }) => type === 'xstate.raise');
  const advance = (event: Parameters<typeof transition<typeof managerLifecycle>>[2]) => {
    [snapshot, actions] = transition(managerLifecycle, snapshot as Snapshot, event);
    performed.push(...actions.map(({ type }) => type));
    const raised = actions.filter(({ type }) => type === 'xstate.raise');
    if (raised.length > 0) delayed = raised;
  };
  for (const event of events) {
    if (typeof event !== 'string') {
      advance(event);
      continue;
    }
    const timer = delayed.at(-1);
    if (timer === undefined) throw new Error(`no timer is pending for ${event}`);
    advance((timer.params as { event: LifecycleEvent }).event);
  }
  const rests = delayed.map(({ params }) => (params as { delay: number }).delay);
  return { snapshot: snapshot as Snapshot, performed, rests };
}

const died: LifecycleEvent = { type: 'exited', reason: 'signal SIGKILL' };

describe('manager supervision', () => {
  test('spawns the manager as soon as the daemon starts', () => {
    expect(live([]).performed).toEqual(['spawn']);
  });

  test('restarts immediately after the first crash and records the reason', () => {
    const { snapshot, rests } = live([{ type: 'spawned' }, died]);
    expect(snapshot.value).toBe('resting');
    expect(rests).toEqual([0]);
    expect(snapshot.context).toMatchObject({ restarts: 1, reason: 'signal SIGKILL' });
  });

  test('increases the restart delay with each consecutive crash, up to a limit', () => {
    expect([1, 2, 3, 4, 50].map(restartDelayMs)).toEqual([0, 250, 500, 1000, 10_000]);
  });

  test('resets the backoff once the manager has run long enough', () => {
    const { snapshot } = live([{ type: 'spawned' }, died, 'rest', { type: 'spawned' }, 'stable']);
    expect(snapshot.context).toMatchObject({ deaths: 0, restarts: 1 });
  });

  test('kills and restarts an unresponsive manager', () => {
    const { performed, snapshot } = live([{ type: 'spawned' }, { type: 'unresponsive' }, died, 'rest']);
    expect(performed).toContain('kill');
    expect(snapshot.value).toBe('starting');
  });

  test('asks the next manager to leave if there is none, or if it crashes during the shutdown', () => {
    const [leave, spawned] = [{ type: 'leave' }, { type: 'spawned' }] as const;
    const requests = (...events: Parameters<typeof live>[0]) =>
      live(events).performed.filter((action) => action === 'requestLeave');
    expect(requests(spawned, leave, died, 'rest', spawned)).toHaveLength(2);
    expect(requests(spawned, died, leave, 'rest', spawned)).toHaveLength(1);
    expect(requests(leave, spawned)).toHaveLength(1);
  });

  test('gives up a shutdown if the manager keeps crashing', () => {
    const crashes = [died, 'rest', died, 'rest', died, 'rest', died] as const;
    expect(live(crashes).snapshot.value).toBe('resting');
    expect(live([{ type: 'leave' }, ...crashes]).snapshot.value).toBe('stopped');
    expect(live([...crashes, { type: 'leave' }]).snapshot.value).toBe('stopped');
  });

  test('gives up a shutdown if the manager keeps hanging', () => {
    const hang = [{ type: 'spawned' }, 'stable', { type: 'unresponsive' }, died] as const;
    const hangs = [...hang, 'rest', ...hang, 'rest', ...hang, 'rest', ...hang] as const;
    expect(live([{ type: 'leave' }, ...hangs]).performed).toContain('reportEnd');
  });

  test('gives up a shutdown if the killed manager cannot exit', () => {
    const stuck = [{ type: 'spawned' }, { type: 'unresponsive' }, 'unkillable'] as const;
    expect(live(stuck).performed).not.toContain('reportEnd');
    expect(live([{ type: 'leave' }, ...stuck]).performed).toContain('reportEnd');
    expect(live([...stuck, { type: 'leave' }]).performed).toContain('reportEnd');
  });

  test('does not restart the manager after a stop', () => {
    expect(live([{ type: 'spawned' }, { type: 'stop' }, died]).snapshot.value).toBe('stopped');
    expect(live([{ type: 'spawned' }, died, { type: 'stop' }]).snapshot.value).toBe('stopped');
  });
});
