/** The query worker: an exceeded limit fails only that query, and callers are served fairly. */
import { once } from 'node:events';
import fc from 'fast-check';
import { afterEach, describe, expect, it } from 'vitest';
import { Advisor, type AdvisorLimits } from '../../src/advice/advisor.ts';
import { CallerTurns } from '../../src/advice/caller-turns.ts';
import { refuseMistakes } from '../../src/advice/refuse-mistakes.ts';
import { emptyState } from '../../src/controller/state/cluster-state.ts';

const PROGRAM = new URL('./advisor-program.ts', import.meta.url);
const advisors: Advisor[] = [];
afterEach(() => {
  for (const advisor of advisors.splice(0)) advisor.close();
});

const advisorWith = (limits: Partial<AdvisorLimits> = {}, program = PROGRAM): Advisor => {
  const advisor = new Advisor(program, limits);
  advisors.push(advisor);
  return advisor;
};

const document = (key = '/key'): string =>
  `cluster: nyx\nkey: ${key}\nnodes:\n  a: { id: 1, links: [10.0.0.1] }\n  b: { id: 2, links: [10.0.0.2] }\nfencing: unfenced\n`;
const check = (advisor: Advisor, caller: string, text = document()) =>
  advisor.ask(caller, 'check', () => [text, 'nyx.yaml', null]);

describe('the query worker', () => {
  it('answers queries and passes their errors on', async () => {
    const advisor = advisorWith();
    expect(await check(advisor, 'a')).toEqual({ valid: true, problems: [] });
    const unready = () => {
      throw new Error('not yet');
    };
    await expect(advisor.ask('a', 'why', unready)).rejects.toThrow('not yet');
    expect(await check(advisor, 'a', 'colour: blue')).toMatchObject({ valid: false });
  });

  it('plans a change on a copy of the state, and returns the errors of an invalid configuration', async () => {
    const advisor = advisorWith();
    const version = { sequence: 1, digest: 'd', predecessor: '', ring: '1.1', author: 'a', by: 'a', at: '' };
    const state = { ...emptyState(), document: document(), version };
    const basis = { state, standing: 'primary', members: ['a', 'b'], sender: 'a', epochMs: 0, quorate: true } as const;
    const plan = (text: string) =>
      advisor.ask('a', 'plan', () => [basis, { document: text, origin: 'nyx.yaml' }, null]);
    expect(await plan(`${document()}defaults: { stickiness: 7 }\n`)).toMatchObject({
      version: 1,
      refusal: null,
      consequences: { changes: [], blocked: [] },
    });
    expect(state.version).toBe(version);
    expect(await plan('colour: blue')).toMatchObject({ check: { valid: false }, refusal: null, consequences: null });
  });

  it.each([
    ['takes too long', '/endless', { workMs: 2000 }, '(2 s of CPU time)'],
    ['hangs', '/hanging', { hangMs: 1000 }, '(1 s)'],
    ['takes too much memory', '/heavy', { heapMegabytes: 64, workMs: 60_000 }, '(64 MB of memory)'],
  ])('cancels a query that %s, and answers the next one', async (_, file, limits, reason) => {
    const advisor = advisorWith(limits);
    const costly = check(advisor, 'a', document(file));
    const next = check(advisor, 'b');
    await expect(costly).rejects.toMatchObject({
      code: 'NYX_CLUSTER_QUERY_TOO_COSTLY',
      message: expect.stringContaining(reason),
    });
    expect(await next).toMatchObject({ valid: true });
  });

  it('does not count CPU time or waiting for a CPU as a hang', async () => {
    expect(await check(advisorWith({ hangMs: 700 }), 'a', document('/laborious'))).toMatchObject({ valid: true });
  });

  it('does not count a slow thread start as a hang', async () => {
    const program = `Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500); await import('${PROGRAM}');`;
    const advisor = advisorWith({ hangMs: 1000 }, new URL(`data:text/javascript,${encodeURIComponent(program)}`));
    expect(await check(advisor, 'a', document('/laborious'))).toMatchObject({ valid: true });
  });

  it('does not let a hung file system block a change, and still rejects an invalid configuration', async () => {
    const advisor = advisorWith({ hangMs: 1000 });
    const submit = (text: string) =>
      refuseMistakes(advisor, 'a', { document: text, origin: 'nyx.yaml' }, () => check(advisor, 'a', text));
    await submit(document('/hanging'));
    await expect(submit(`${document('/hanging')}colour: blue\n`)).rejects.toMatchObject({
      code: 'NYX_CONFIG_UNKNOWN_KEY',
    });
  });

  it("limits each caller's queue, and rejects all pending queries when the manager stops", async () => {
    const advisor = advisorWith();
    const asked = Array.from({ length: 9 }, () => check(advisor, 'a', document('/endless')));
    const answers = Promise.allSettled(asked);
    await expect(asked.at(-1)).rejects.toMatchObject({ code: 'NYX_CLUSTER_TOO_MANY_QUERIES' });
    advisor.close();
    const codes = (await answers).map((answer) => answer.status === 'rejected' && answer.reason.code);
    expect(codes.filter((code) => code === 'NYX_CLUSTER_NOT_READY')).toHaveLength(5);
    await expect(check(advisor, 'b')).rejects.toMatchObject({ code: 'NYX_CLUSTER_NOT_READY' });
  });

  it('stops its thread when idle and starts a new one for the next query', async () => {
    const advisor = advisorWith({ idleMs: 1 });
    // Threads from earlier tests may still be exiting, so track this thread instead of counting them.
    const started = once(process, 'worker');
    const answer = check(advisor, 'a');
    const [thread] = await started;
    await Promise.all([answer, once(thread, 'exit')]);
    expect(await check(advisor, 'a')).toMatchObject({ valid: true });
  });
});

describe('the round-robin queue', () => {
  it('makes a caller wait for at most one query from each other caller', () => {
    fc.assert(
      fc.property(fc.array(fc.constantFrom('a', 'b', 'c'), { maxLength: 30 }), (callers) => {
        const turns = new CallerTurns<string>();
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
