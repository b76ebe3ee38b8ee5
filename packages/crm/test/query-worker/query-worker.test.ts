/** The query worker: an exceeded limit fails only that query, and callers are served fairly. */
import { once } from 'node:events';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import {
  QueryWorker,
  type QueryWorkerLimits,
  RoundRobinQueue,
  rejectIfInvalid,
} from '../../src/query-worker/query-worker.ts';
import { emptyState, withCommitted } from '../../src/replicated/state/cluster-state.ts';

const PROGRAM = new URL('./worker-program.ts', import.meta.url);
const queryWorkers: QueryWorker[] = [];
afterEach(() => {
  for (const queryWorker of queryWorkers.splice(0)) queryWorker.close();
});

const queryWorkerWith = (limits: Partial<QueryWorkerLimits> = {}, program = PROGRAM): QueryWorker => {
  const queryWorker = new QueryWorker(program, limits);
  queryWorkers.push(queryWorker);
  return queryWorker;
};

const document = (key = '/key'): string =>
  `cluster: nyx\nkey-file: ${key}\nnodes:\n  a: { id: 1, links: [10.0.0.1] }\n  b: { id: 2, links: [10.0.0.2] }\nfencing: unfenced\n`;
const check = (queryWorker: QueryWorker, caller: string, text = document()) =>
  queryWorker.ask(caller, 'check', () => [text, 'nyx.yaml', {}]);

describe('the query worker', () => {
  it('answers queries and passes their errors on', async () => {
    const queryWorker = queryWorkerWith();
    expect(await check(queryWorker, 'a')).toEqual({ valid: true, featureLevel: 1, problems: [] });
    const unready = () => {
      throw new Error('not yet');
    };
    await expect(queryWorker.ask('a', 'why', unready)).rejects.toThrow('not yet');
    expect(await check(queryWorker, 'a', 'colour: blue')).toMatchObject({ valid: false });
  });

  it('plans a change on a copy of the state, and returns the errors of an invalid configuration', async () => {
    const queryWorker = queryWorkerWith();
    const version = { sequence: 1, digest: 'd', predecessor: '', ring: '1.1', author: 'a', by: 'a', at: '' };
    const state = withCommitted(emptyState(), { document: document(), version });
    const basis = {
      state,
      partitionRole: 'primary',
      members: ['a', 'b'],
      sender: 'a',
      epochMs: 0,
      clusterMs: 0,
      quorate: true,
      ready: true,
      reason: '',
      isRecovered: false,
      isWaiting: false,
      frozenBy: null,
    } as const;
    const plan = (text: string) =>
      queryWorker.ask('a', 'plan', () => [basis, { document: text, origin: 'nyx.yaml' }, text, {}]);
    expect(await plan(`${document()}defaults: { stickiness: 7 }\n`)).toMatchObject({
      version: 1,
      refusal: null,
      consequences: { changes: [], blocked: [] },
    });
    expect(await plan(`${document()}ring-port: 300\n`)).toMatchObject({ restartKeys: ['ring-port'] });
    expect(state.committed.version).toBe(version);
    expect(await plan('colour: blue')).toMatchObject({ check: { valid: false }, refusal: null, consequences: null });
  });

  it.each([
    ['takes too long', '/endless', { workMs: 2000 }, '(2 s of CPU time)'],
    ['hangs', '/hanging', { hangMs: 1000 }, '(1 s)'],
    ['takes too much memory', '/heavy', { heapMegabytes: 64, workMs: 60_000 }, '(64 MB of memory)'],
  ])('cancels a query that %s, and answers the next one', async (_, file, limits, reason) => {
    const queryWorker = queryWorkerWith(limits);
    const costly = check(queryWorker, 'a', document(file));
    const next = check(queryWorker, 'b');
    await expect(costly).rejects.toMatchObject({
      code: 'NYX_CLUSTER_QUERY_TOO_COSTLY',
      message: expect.stringContaining(reason),
    });
    expect(await next).toMatchObject({ valid: true });
  });

  it('does not count CPU time or waiting for a CPU as a hang', async () => {
    expect(await check(queryWorkerWith({ hangMs: 700 }), 'a', document('/laborious'))).toMatchObject({ valid: true });
  });

  it('does not count a slow thread start as a hang', async () => {
    const program = `Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500); await import('${PROGRAM}');`;
    const queryWorker = queryWorkerWith(
      { hangMs: 1000 },
      new URL(`data:text/javascript,${encodeURIComponent(program)}`),
    );
    expect(await check(queryWorker, 'a', document('/laborious'))).toMatchObject({ valid: true });
  });

  it('does not let a hung file system block a change, and still rejects an invalid configuration', async () => {
    const queryWorker = queryWorkerWith({ hangMs: 1000 });
    const submit = (text: string) =>
      rejectIfInvalid(queryWorker, 'a', { document: text, origin: 'nyx.yaml' }, undefined, () =>
        check(queryWorker, 'a', text),
      );
    await submit(document('/hanging'));
    await expect(submit(`${document('/hanging')}colour: blue\n`)).rejects.toMatchObject({
      code: 'NYX_CONFIG_UNKNOWN_KEY',
    });
  });

  it("limits each caller's queue, and rejects all pending queries when the manager stops", async () => {
    const queryWorker = queryWorkerWith();
    const asked = Array.from({ length: 9 }, () => check(queryWorker, 'a', document('/endless')));
    const answers = Promise.allSettled(asked);
    await expect(asked.at(-1)).rejects.toMatchObject({ code: 'NYX_CLUSTER_TOO_MANY_QUERIES' });
    queryWorker.close();
    const codes = (await answers).map((answer) => answer.status === 'rejected' && answer.reason.code);
    expect(codes.filter((code) => code === 'NYX_CLUSTER_NOT_READY')).toHaveLength(5);
    await expect(check(queryWorker, 'b')).rejects.toMatchObject({ code: 'NYX_CLUSTER_NOT_READY' });
  });

  it('stops its thread when idle and starts a new one for the next query', async () => {
    const queryWorker = queryWorkerWith({ idleMs: 1 });
    // Threads from earlier tests may still be exiting, so track this thread instead of counting them.
    const started = once(process, 'worker');
    const answer = check(queryWorker, 'a');
    const [thread] = await started;
    await Promise.all([answer, once(thread, 'exit')]);
    expect(await check(queryWorker, 'a')).toMatchObject({ valid: true });
  });
});

describe('the round-robin queue', () => {
  it('makes a caller wait for at most one query from each other caller', () => {
    fc.assert(
      fc.property(fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 30 }), (callers) => {
        const turns = new RoundRobinQueue<string>();
        for (const caller of callers) turns.add(caller, caller);
        turns.add('last', 'last');
        const order: (string | null)[] = [];
        while (order.at(-1) !== 'last') order.push(turns.take());
        expect(order).toHaveLength(new Set(callers).size + 1);
        expect(new Set(order).size).toBe(order.length);
      }),
    );
  });
});
