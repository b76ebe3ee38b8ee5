/** Tables for the built-in nginx agent: which pid file it finds, which process it takes for its nginx, and what it signals. */
import { chmodSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { nginxAgent } from '../../src/builtin/nginx-agent.ts';
import { FAILS, type HostModel, runOn } from './modeled-host.ts';

type Files = Readonly<Record<string, string | null>>;

let directory = '';
beforeEach(() => {
  directory = realpathSync(mkdtempSync(join(tmpdir(), 'nyx-modeled-')));
});
afterEach(() => rmSync(directory, { recursive: true }));

/** `@` stands for the test's directory. Any user can write a file whose text ends with a space. */
async function run(action: string, files: Files, host: HostModel, parameters = {}) {
  const placed = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value).replaceAll('@', directory));
  for (const [name, text] of Object.entries(placed<Files>({ conf: 'pid @/pid;', ...files }))) {
    const path = join(directory, name);
    mkdirSync(dirname(path), { recursive: true });
    if (text === null) continue;
    writeFileSync(path, text);
    chmodSync(path, text.endsWith(' ') ? 0o666 : 0o644);
  }
  const model = placed({ ...host, kernel: { '/proc/self/ns/pid': 'host', ...host.kernel } });
  const { outcome, log } = await runOn(model, nginxAgent, action, placed({ configfile: '@/conf', ...parameters }));
  return { outcome, log: log.map((line) => line.replaceAll(directory, '@')) };
}

const MASTER = 'nginx: master process /usr/sbin/nginx -c @/conf';

function processOf(
  pid: number,
  { title = MASTER, stat = '(nginx) S', uid = process.getuid?.(), namespace = 'host' } = {},
): HostModel {
  const files = {
    stat: `${pid} ${stat} 1`,
    cmdline: `${title}\0`,
    status: `Name:\nUid:\t${uid}\t0`,
    'ns/pid': namespace,
  };
  return { kernel: Object.fromEntries(Object.entries(files).map(([name, text]) => [`/proc/${pid}/${name}`, text])) };
}

const RUNNING = processOf(70);
const OTHER = processOf(70, { title: 'nginx: master process /usr/sbin/nginx -c @/other' });
const [TRUSTED, UNTRUSTED] = [{ pid: '70\n' }, { pid: '70 ', other: '' }];
const many = (count: number, name: string): Files =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${name}/${index}`, '']));

test.each<[string, Files, RegExp]>([
  ['a commented and a longer directive', { conf: '# pid @/no;\npid @/no extra;\n{ pid  "@/pid"; }' }, /^0$/],
  ['an include', { conf: 'include gone; include conf; include sub/a;', 'sub/a': 'pid @/pid;' }, /^0$/],
  ['a pattern', { conf: 'include sub/*b*;', 'sub/a': 'pid @/no;', 'sub/b': 'pid @/pid;' }, /^0$/],
  ['no file', { conf: null }, /^7$/],
  ['a directory as an include', { conf: 'include sub;', 'sub/a': '' }, /^script: .*not a regular file/],
  ['a pattern for directories', { conf: 'include */a;' }, /^script: the include pattern/],
  ['a pattern with three stars', { conf: 'include *a*a*;' }, /^script: the include pattern/],
  ['a pattern with parentheses', { conf: 'include *(a);' }, /^script: the include pattern/],
  ['a long pattern', { conf: `include *${'a'.repeat(255)};` }, /^script: the include pattern/],
  ['a large directory', { conf: 'include sub/*x;', ...many(201, 'sub') }, /^script: the include pattern/],
  ['too many files', { conf: 'include sub/*;', ...many(200, 'sub') }, /^script: .*more than 200 files/],
  ['too many patterns', { conf: Object.keys(many(201, 'include sub')).join('*;') }, /^script: .*more than 200 files/],
  [
    'large includes',
    { conf: 'include sub/*;', ...Object.fromEntries([...'abc'].map((name) => [`sub/${name}`, '#'.repeat(700_000)])) },
    /^script: .*too large$/,
  ],
])('the search for the pid file in a configuration with %s', async (_, files, outcome) => {
  expect((await run('monitor', { ...TRUSTED, ...files }, RUNNING)).outcome).toMatch(outcome);
});

test.each<[string, Files, HostModel, string]>([
  ['its own pid file', TRUSTED, OTHER, '0'],
  ['the pid file of a binary upgrade', { 'pid.oldbin': '70' }, RUNNING, '0'],
  ['no process', TRUSTED, {}, '7'],
  ['another program', TRUSTED, processOf(70, { stat: '(x) S 1 (nginx) S' }), '7'],
  ['a zombie', TRUSTED, processOf(70, { stat: '(nginx) Z' }), '7'],
  ['a dead process', TRUSTED, processOf(70, { stat: '(nginx) X' }), '7'],
  ['the pid 1', { pid: '1' }, processOf(1), '7'],
  ['an untrusted file and its configuration', UNTRUSTED, RUNNING, '0'],
  ['an untrusted file and -cFILE', UNTRUSTED, processOf(70, { title: 'nginx -c@/conf' }), '0'],
  ['an untrusted file and another configuration', UNTRUSTED, { ...OTHER, group: [71] }, '7'],
  ['an untrusted file and its cgroup', UNTRUSTED, { ...OTHER, group: [69, 70] }, '0'],
  [
    'an untrusted file and the default configuration',
    UNTRUSTED,
    { ...processOf(70, { title: 'nginx: master process' }), files: { '/etc/nginx/nginx.conf': '@/conf' } },
    '0',
  ],
  [
    'an untrusted file and a worker',
    UNTRUSTED,
    { ...processOf(70, { title: 'nginx: worker process' }), files: { '/etc/nginx/nginx.conf': '@/conf' } },
    '7',
  ],
  ['an untrusted file and a container', UNTRUSTED, processOf(70, { namespace: 'container' }), '7'],
  ['no pid file, outside its cgroup', {}, RUNNING, '7'],
  ['no pid file, in its cgroup', {}, { ...RUNNING, group: [70] }, '0'],
  ['no configuration, in its cgroup', { conf: null }, { ...RUNNING, group: [70] }, '7'],
  ['no pid file and another master', {}, { ...OTHER, group: [70] }, '7'],
  ['no pid file and a configuration test', {}, { ...processOf(70, { title: 'nginx -t -c @/conf' }), group: [70] }, '7'],
  ['no pid file and an impostor', {}, { ...processOf(70, { stat: '(cat) S' }), group: [70] }, '7'],
])('a monitor with %s', async (_, files, host, outcome) => {
  expect(await run('monitor', files, host)).toEqual({ outcome, log: [] });
});

test('a deep monitor fails if it gets no response', async () => {
  const { outcome } = await run(
    'monitor',
    TRUSTED,
    { ...RUNNING, call: { checkLevel: 10 } },
    { status10url: 'no URL' },
  );
  expect(outcome).toMatch(/^1 nginx runs, but does not respond/);
});

const [LAUNCH, TEST] = ['resource: /usr/sbin/nginx -c @/conf', '/usr/sbin/nginx -t -q -c @/conf'];

test.each<[string, Files, HostModel, RegExp, readonly string[]]>([
  ['a stopped nginx', TRUSTED, { reactions: { [LAUNCH]: RUNNING } }, /^0$/, [LAUNCH]],
  ['a running nginx', TRUSTED, RUNNING, /^0$/, []],
  ['no configuration', { conf: null }, {}, /^script: .* does not exist/, []],
  ['a failing nginx', {}, { reactions: { [LAUNCH]: FAILS } }, /^1 it failed/, [LAUNCH, TEST]],
  ['a broken configuration', {}, { reactions: { [LAUNCH]: FAILS, [TEST]: FAILS } }, /^5 it failed/, [LAUNCH, TEST]],
  ['no pid file afterward', {}, { reactions: { [LAUNCH]: RUNNING } }, /^1 nginx started, but/, [LAUNCH]],
])('a start with %s', async (_, files, host, outcome, log) => {
  expect(await run('start', files, host)).toEqual({ outcome: expect.stringMatching(outcome), log });
});

const signals = (name: string, pid: number) => [`${name} ${pid}`, `SIGCONT ${pid}`];
const endsOn = (name: string, pid: number) => ({ [`${name} ${pid}`]: processOf(pid, { stat: '(nginx) Z' }) });
const TWO = {
  kernel: { ...RUNNING.kernel, ...processOf(71).kernel },
  reactions: { ...endsOn('SIGTERM', 70), ...endsOn('SIGTERM', 71) },
};
const BOTH = [...signals('SIGTERM', 70), ...signals('SIGTERM', 71)];
const ESCALATES = [...signals('SIGTERM', 70), ...signals('SIGKILL', 70)];

test.each<[string, Files, HostModel, RegExp, readonly string[]]>([
  ['no process', TRUSTED, {}, /^0$/, []],
  ['a process that ignores SIGTERM', TRUSTED, { ...OTHER, reactions: endsOn('SIGKILL', 70) }, /^0$/, ESCALATES],
  ['a process that survives SIGKILL', TRUSTED, RUNNING, /^error: .* still running/, ESCALATES],
  ['two masters in its cgroup', TRUSTED, { ...TWO, group: [70, 71] }, /^0$/, signals('SIGTERM', 70)],
  ['two masters outside its cgroup', TRUSTED, { ...TWO, group: [69] }, /^0$/, BOTH],
  ['no configuration', { conf: null }, TWO, /^0$/, BOTH],
  ['another configuration', {}, OTHER, /^0$/, []],
  ['another program', {}, processOf(70, { title: 'nginx -c @/conf' }), /^0$/, []],
  ['another user', {}, processOf(70, { uid: 123_456 }), /^0$/, []],
  ['a container', {}, processOf(70, { namespace: 'container' }), /^0$/, []],
])('a stop with %s', async (_, files, host, outcome, log) => {
  expect(await run('stop', files, host)).toEqual({ outcome: expect.stringMatching(outcome), log });
});
