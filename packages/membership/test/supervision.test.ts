/** Tests supervision of real processes that stop responding, crash or hang. */
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { RingFixture, type RingUnderTest, reached } from './real-rings.ts';

const PROGRAM = fileURLToPath(new URL('supervised-program.ts', import.meta.url));

const fixtures: RingFixture[] = [];
const children: ChildProcess[] = [];
const lines = (path: string): readonly string[] =>
  existsSync(path) ? readFileSync(path, 'utf8').trimEnd().split('\n') : [];
const instances = (path: string): readonly string[] => lines(path).filter((line) => line.startsWith('instance'));
const processIdOf = (line: string | undefined): number => Number(/pid (\d+)/.exec(line ?? '')?.[1]);

function newFixture(nodes: number): RingFixture {
  const fixture = new RingFixture(nodes);
  fixtures.push(fixture);
  return fixture;
}

function run({ ring }: RingUnderTest, fixture: RingFixture, ...words: string[]): string {
  const output = join(fixture.directory, 'output');
  const [check = 'event', ...rest] = words;
  const child = spawn(process.execPath, [PROGRAM, ring.socketPath, check, output, ...rest], {
    stdio: 'inherit',
    env: { ...process.env, NYX_TEST_WORD: 'kept' },
  });
  children.push(child);
  return output;
}

afterEach(async () => {
  for (const fixture of fixtures.splice(0)) {
    const running = fixture.rings.flatMap(({ ring }) => ring.status().supervised.map(({ processId }) => processId));
    await fixture.close();
    for (const processId of running)
      if (processId !== null && processId !== process.pid) process.kill(processId, 'SIGKILL');
  }
  for (const child of children.splice(0)) child.kill('SIGKILL');
});

describe('a supervised program', () => {
  it.each(['ping', 'event'])(
    'that stops responding (%s) is terminated and restarted with its environment and state',
    async (check) => {
      const fixture = newFixture(1);
      const one = await fixture.start(0);
      const output = run(one, fixture, check);
      await reached(
        () => instances(output).length === 1,
        () => one.ring.status().supervised,
      );
      expect(instances(output)[0]).toMatch(/^instance 0 count 1 pid \d+ kept$/);
      process.kill(processIdOf(instances(output)[0]), 'SIGUSR1');
      await reached(
        () => instances(output).length === 2,
        () => one.ring.status().supervised,
      );
      expect(lines(output)).toContain('warned');
      expect(instances(output)[1]).toMatch(/^instance 1 count 2 pid \d+ kept$/);
      await reached(
        () => one.ring.status().supervised[0]?.phase === 'checked',
        () => one.ring.status().supervised,
      );
    },
  );

  it('is restarted exactly once after a hang and once after a crash', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const output = run(one, fixture, 'ping');
    await reached(
      () => instances(output).length === 1,
      () => one.ring.status().supervised,
    );
    process.kill(processIdOf(instances(output)[0]), 'SIGSTOP');
    await reached(
      () => instances(output).length === 2,
      () => one.ring.status().supervised,
    );
    process.kill(processIdOf(instances(output)[1]), 'SIGKILL');
    await reached(
      () => instances(output).length === 3,
      () => one.ring.status().supervised,
    );
    expect(instances(output).map((line) => line.split(' ')[3])).toEqual(['1', '2', '3']);
    expect(() => process.kill(processIdOf(instances(output)[1]), 0)).toThrow();
  });

  it('that requires quorum waits for it, and is restarted when quorum is lost', async () => {
    const fixture = newFixture(3);
    const one = await fixture.start(0);
    const output = run(one, fixture, 'event', 'while-quorate');
    await reached(
      () => one.ring.status().supervised[0]?.phase === 'waiting-for-quorum',
      () => one.ring.status(),
    );
    expect(instances(output)).toEqual([]);
    const two = await fixture.start(1);
    await reached(
      () => instances(output).length === 1,
      () => one.ring.status().supervised,
    );
    await two.ring.close();
    await reached(
      () =>
        one.ring.status().supervised[0]?.instance === 1 &&
        one.ring.status().supervised[0]?.phase === 'waiting-for-quorum',
      () => one.ring.status().supervised,
    );
  });

  it('that keeps its socket open leaves its groups when it is disconnected, and other clients stay', async () => {
    const one = await newFixture(1).start(0);
    const joined = async (name: string) => {
      const client = await one.client();
      await client.supervise({ name, intervalMs: 0, recovery: 'report' });
      return client.join('work');
    };
    await joined('stuck');
    const { events } = await joined('healthy');
    one.ring.disconnectSupervised('stuck');
    const reasons: string[] = [];
    for await (const event of events) {
      if (event.type === 'configuration') reasons.push(...event.left.map(({ reason }) => reason));
      if (reasons.length > 0) break;
    }
    expect(reasons).toEqual(['process-died']);
  });

  it('in another PID namespace can only be reported, because its PID names an unrelated process', async ({ skip }) => {
    const contained = ['--map-root-user', '--pid', '--fork'];
    skip(spawnSync('unshare', [...contained, 'true']).status !== 0);
    const { ring } = await newFixture(1).start(0);
    const unrelated = spawn('sleep', ['infinity']);
    children.push(unrelated);
    const script = `
      import { connectRing } from '${new URL('../src/client/index.ts', import.meta.url)}';
      Object.defineProperty(process, 'pid', { value: ${unrelated.pid} });
      for (const recovery of ['quit', 'restart', 'report']) {
        const ring = await connectRing({ socketPath: '${ring.socketPath}' });
        console.log(await ring.supervise({ name: recovery, intervalMs: 0, recovery }).then(() => 'accepted', String));
        await ring.close();
      }`;
    const { stdout } = await promisify(execFile)('unshare', [...contained, process.execPath, '--eval', script]);
    expect(stdout).toMatch(/^(.*PID namespace.*\n){2}accepted\n$/);
  });

  it('cannot be the ring process itself or use a name that is taken', async () => {
    const fixture = newFixture(1);
    const one = await fixture.start(0);
    const refused = { code: 'NYX_RING_REQUEST_INVALID' };
    const first = await one.client();
    await expect(first.supervise({ name: 'self', intervalMs: 0, recovery: 'quit' })).rejects.toMatchObject(refused);
    await first.supervise({ name: 'a', intervalMs: 0, recovery: 'report' });
    const second = await one.client();
    await expect(second.supervise({ name: 'a', intervalMs: 0, recovery: 'report' })).rejects.toMatchObject(refused);
  });
});
