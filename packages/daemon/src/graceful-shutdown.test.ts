import { EventEmitter } from 'node:events';
import { silentLog } from '@nyx/foundation';
import { describe, expect, test } from 'vitest';
import { awaitShutdown } from './graceful-shutdown.ts';
import type { ManagerExit } from './supervision/manager-child.ts';

/** Creates a fake ring and a fake manager. The test controls when and how each exits. */
function fixture() {
  const signals = new EventEmitter();
  const ended = Promise.withResolvers<'left' | 'closed'>();
  const managerExit = Promise.withResolvers<ManagerExit>();
  const calls: string[] = [];
  const errors: string[] = [];
  const outcome = awaitShutdown({
    signals,
    notices: { stopping: () => calls.push('stopping') },
    manager: { leave: () => {}, exited: managerExit.promise },
    ring: {
      ended: ended.promise,
      leave: async () => void calls.push('leave'),
      close: async () => void calls.push('close'),
    },
    log: { ...silentLog, log: (level, message) => void (level === 'error' && errors.push(message)) },
  });
  return { signals, ended, managerExit, calls, errors, outcome };
}

describe('graceful shutdown of a node', () => {
  test('announces the shutdown to peers once the manager has moved all resources away', async () => {
    const { signals, managerExit, calls, errors, outcome } = fixture();
    signals.emit('SIGTERM', 'SIGTERM');
    managerExit.resolve('left');
    expect(await outcome).toBe('left');
    expect(calls).toEqual(['stopping', 'leave']);
    expect(errors).toEqual([]);
  });

  test('does not announce the shutdown if the manager dies first', async () => {
    const { signals, managerExit, calls, errors, outcome } = fixture();
    signals.emit('SIGTERM', 'SIGTERM');
    managerExit.resolve('unclean');
    expect(await outcome).toBe('unclean');
    expect(calls).toEqual(['stopping', 'close']);
    expect(errors).toHaveLength(1);
  });

  test('succeeds if the ring has left, even if the manager is killed afterwards', async () => {
    const { signals, ended, managerExit, errors, outcome } = fixture();
    signals.emit('SIGTERM', 'SIGTERM');
    ended.resolve('left');
    await ended.promise;
    managerExit.resolve('unclean');
    expect(await outcome).toBe('left');
    expect(errors).toEqual([]);
  });

  test('stops waiting on a second signal', async () => {
    const { signals, calls, outcome } = fixture();
    signals.emit('SIGTERM', 'SIGTERM');
    signals.emit('SIGINT', 'SIGINT');
    expect(await outcome).toBe('unclean');
    expect(calls).toEqual(['stopping', 'close']);
  });
});
