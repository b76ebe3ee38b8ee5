import type { ClusterCommand, StatusView } from '@nyx/contract';
import { NyxError, silentLog } from '@nyx/foundation';
import { describe, expect, test } from 'vitest';
import { leaveOnStop } from './manager-leave.ts';

const READY = { seq: 1, version: 1, summary: 'node-1 requested shutdown' };
const NOT_READY = new NyxError('NYX_CLUSTER_NOT_READY', 'this node does not accept commands yet');

/** Simulates a service stop. The manager gives `answers` in order, and the link to the peer is up or down. */
async function stop(
  answers: readonly (NyxError | typeof READY)[],
  peer: 'up' | 'down' = 'up',
  holder = 'node-2',
  hasWatchdog = false,
) {
  const commands: ClusterCommand[] = [];
  const announced: string[] = [];
  const status = {
    seenBy: 'node-1',
    resources: [{ node: holder }],
    nodes: [{ links: [] }, { links: [{ state: peer }] }],
  } as unknown as StatusView;
  const submit = async (command: ClusterCommand) => {
    const answer = answers[commands.push(command) - 1];
    if (answer === undefined || answer instanceof NyxError) throw answer;
    return answer;
  };
  const outcome = await leaveOnStop({
    manager: { status: () => status, submit },
    log: silentLog,
    hasWatchdog,
    announce: (text) => void announced.push(text),
  }).then(
    () => 'left',
    (error: unknown) => error,
  );
  return { outcome, commands, announced };
}

describe('a node whose service is stopped', () => {
  test('leaves without a warning if another node can take over', async () => {
    expect(await stop([READY])).toEqual({
      outcome: 'left',
      commands: [{ type: 'leave', stopServices: false }],
      announced: [],
    });
  });

  test('warns which services will stop if no node can take over, and leaves anyway', async () => {
    const refusal = new NyxError('NYX_CLUSTER_SERVICE_STOPS', 'web would run nowhere without node-1');
    const { outcome, commands, announced } = await stop([refusal, READY]);
    expect(outcome).toBe('left');
    expect(commands.at(-1)).toEqual({ type: 'leave', stopServices: true });
    expect(announced).toEqual([expect.stringContaining('web would run nowhere without node-1')]);
  });

  test('says why it must wait if it cannot launch its stops, and does not exit without them', async () => {
    const refusal = new NyxError('NYX_CLUSTER_NODE_UNFIT', 'cannot stop web');
    expect(await stop([refusal, READY])).toMatchObject({
      outcome: 'left',
      announced: [expect.stringContaining('web')],
    });
  });

  test('waits until it has caught up, so that peers do not treat it as lost', async () => {
    expect(await stop([NOT_READY, NOT_READY, READY])).toMatchObject({ outcome: 'left' });
  });

  test('does not wait to catch up if no peer is reachable', async () => {
    expect(await stop([NOT_READY, READY], 'down')).toMatchObject({ outcome: NOT_READY });
  });

  test('waits for a peer that is being restarted, and hands over to it', async () => {
    const restarts = new NyxError('NYX_CLUSTER_OTHER_RESTARTS', 'node-2 is being restarted');
    expect(await stop([restarts, READY], 'down')).toMatchObject({ outcome: 'left', announced: [] });
  });

  test('waits to catch up without a peer if its watchdog would reset the host', async () => {
    expect(await stop([NOT_READY, READY], 'down', 'node-2', true)).toMatchObject({ outcome: 'left' });
  });

  test('waits to catch up without a peer if a resource would be left running', async () => {
    expect(await stop([NOT_READY, READY], 'down', 'node-1')).toMatchObject({ outcome: 'left' });
  });
});
