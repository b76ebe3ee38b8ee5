/**
 * Checks the contract for scripts (docs/guides/automation.md) for every command in the table, with a real API, real managers
 * and real rings. Each test continues from the state that the previous test left.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { STABLE_COMMANDS, STABLE_FIELDS } from '@nyx/foundation/stable-interfaces';
import { afterAll, beforeAll, describe, expect, it, onTestFailed, vi } from 'vitest';
import { createCertificate } from '../../api/test/openssl.ts';
import { document } from '../../crm/test/core/two-nodes.ts';
import { ManagerFixture, reached } from '../../crm/test/io/managers-on-rings.ts';
import { findCommand } from '../src/arguments/command-line.ts';
import { ENTRIES } from '../src/command-table.ts';
import { nyxctlFixture, runHere } from './nyxctl-fixture.ts';

/** Command lines in the order in which they run. `@` is the test's directory. Each declaration makes a change. */
const LINES =
  `key generate @cluster.key; backup @backup; config check @new.yaml; config plan @new.yaml; config apply @new.yaml
  backup @backup; config rollback 1; config show; config history; config diff 1; config schema; config edit; completion
  status; events; outages; logs web; audit; doctor; agents; attributes; ring; links; quorum; groups; recover; witness status
  why web; why web beta; what-if node alpha lost; what-if --run
  standby alpha; unstandby --all; move service alpha; stop web; ack PROBLEM --reason planned; unack PROBLEM
  start service; restart web; cleanup
  maintenance on web beta; maintenance on; maintenance off
  cluster stop --all --yes; cluster start --all; ban service beta; unban service beta; defaults show
  resource add db ocf:heartbeat:Dummy password=hunter2-secret --group store; resource list; resource show db
  resource set db stickiness=200; resource unset db stickiness; defaults set stickiness=7; defaults unset stickiness
  options set concurrent-starts=4; options show; options unset concurrent-starts
  resource add log ocf:heartbeat:Dummy --before db; resource set log --after db; resource set log --no-group --clone
  resource set log --no-clone; resource remove log
  stop db; constraint add locate db prefer alpha; constraint list
  resource add db ocf:heartbeat:Dummy --replace; constraint remove locate db prefer alpha; resource remove db
  fence-device add spare fence_lab targets=[beta]; fence-device set spare timeout=90s; fence-device unset spare timeout; fence-device list
  fence-device test spare; fence-device remove spare
  alert add chat webhook webhook=https://chat.example.org/x; alert set chat timeout=30s; alert unset chat timeout
  alert list; alert test chat; alert remove chat
  user add alice --role viewer; user password alice; user role alice operator; user list; console alice; user sign-out alice; user remove alice
  token create deploy --expires 90d; token list; certificate fingerprint; token remove deploy
  invitation create; invitation list; invitation remove INVITATION
  certificate show; certificate install --cert @site.pem --key @site.pem; certificate remove
  secret set bmc; secret list; secret remove bmc
  registry set a.n u8 1; registry inc a.n; registry get a.n; registry list a.; registry remove a.n
  node set beta attributes.rack=b; node unset beta attributes.rack; node list
  node add gamma id=3 links=[10.1.0.3,10.2.0.3]; node remove gamma`.split(/\s*[;\n]\s*/);

/** These need a whole nyxd, a witness or another host to succeed, or do not end. `test/namespaces` runs them. */
const NEEDS_MORE = [
  'node fence beta --confirm=beta',
  'node power-on beta',
  'fence-device measure beta',
  'failover test',
  'daemon stop',
  'resource reload web',
  'files diff',
  'files push',
  'database rebuild db',
  'database promote db beta',
  'announce-restart',
  'key rotate',
  'reload',
  'votes expect 3',
  'adopt',
  'registry watch',
  'witness add https://witness.example.org',
  'witness arm',
  'witness disarm',
  'witness remove',
];
/** These act on the host that runs the test, so only their usage errors are checked here. */
const USES_HOST = ['setup', 'join', 'restore', 'replicate', 'database add', 'import', 'report'];
const WORKS_OFFLINE = ['key generate', 'config check', 'config schema', 'completion', 'doctor'];
const STREAMS = ['events', 'outages'];

const fixture = nyxctlFixture();
const initial = document().replace('/etc/nyx', fixture.directory);
const cluster = new ManagerFixture(['alpha', 'beta'], initial);
const manager = () => cluster.manager('beta');
const until = (isReached: () => boolean) => reached(isReached, () => cluster.describe(), 60_000);

const entryOf = (line: string) => findCommand(line.split(' '))?.entry;
const wordsOf = (line: string) => line.replaceAll(' @', ` ${fixture.directory}/`).split(' ');
const run = (line: string, input = line.startsWith('user add') ? 'the first password' : 'long enough') =>
  fixture.pipe(input, ...wordsOf(line), '--ring-socket', cluster.node('beta').ring?.socketPath ?? '');

/** Also checks the JSON conventions that a value can show. The open maps of an event are free of them. */
function parsed(text: string) {
  const value = JSON.parse(text);
  const fixed = JSON.stringify(value, (key, each) => (key === 'parameters' || key === 'data' ? null : each));
  expect(fixed).toMatch(/^\{/);
  expect(fixed).not.toMatch(/"((is|has)[A-Z]\w*|sinceMs|agoMs)":/);
  return value;
}

async function jsonOf(line: string, exitCode = 0, input?: string) {
  const { code, stdout, stderr } = await run(`${line} --json`, input);
  expect(code, stdout + stderr).toBe(exitCode);
  return parseOutput(entryOf(line)?.words ?? '', stdout);
}

/** Parses the output of a command. That of a stable command must have its stable fields. */
function parseOutput(words: string, text: string) {
  const output = parsed(text);
  if (output.error) return output;
  for (const [name = '', type] of STABLE_COMMANDS[words]?.json.map((part) => part.split(':')) ?? []) {
    if (type) expect(typeof output[name], name).toBe(type);
    else for (const path of STABLE_FIELDS[name] ?? [name]) expect(output).toHaveProperty(path.replace(/\..*/, ''));
  }
  return output;
}

/** What a command leaves behind. The DC logs some other events on its own, with a delay. */
const traces = () => ({
  version: manager().configurationDocument().version,
  events: manager()
    .eventsAfter(0)
    .filter(({ kind }) => kind === 'command' || kind === 'configuration').length,
});

beforeAll(async () => {
  vi.stubEnv('VISUAL', 'true');
  const { keyPem, certificatePem } = createCertificate(fixture.directory, {});
  writeFileSync(join(fixture.directory, 'site.pem'), certificatePem + keyPem);
  writeFileSync(join(fixture.directory, 'new.yaml'), `${initial}defaults: { stickiness: 5 }\n`);
  await Promise.all([cluster.boot('alpha'), cluster.boot('beta')]);
  await until(() => manager().status().settled && cluster.placesOf('web').length === 1);
  const collectBackup = async () => ({ state: manager().savedCluster(), hosts: {} });
  await fixture.startApi({ service: manager(), collectBackup, tls: () => ({ hosts: ['127.0.0.1'], port: 0 }) });
}, 120_000);

afterAll(async () => {
  vi.unstubAllEnvs();
  await fixture.remove();
  await cluster.close();
});

describe('every command', { timeout: 60_000 }, () => {
  it('is listed in this test', () => {
    const listed = [...LINES, ...NEEDS_MORE, ...USES_HOST].map(entryOf);
    expect(ENTRIES.filter((entry) => !listed.includes(entry)).map(({ words }) => words)).toEqual([]);
  });

  it.each(LINES)('prints JSON, and changes only what its kind allows: %s', async (template) => {
    onTestFailed(() => console.error(cluster.describe()));
    const stop = manager()
      .status()
      .verdict.problems.find(({ id }) => id.startsWith('stop'));
    const line = template
      .replace('PROBLEM', stop?.id ?? '')
      .replace('INVITATION', manager().users.grants().invitations[0]?.id ?? '');
    const { kind, words = '' } = entryOf(line) ?? {};
    if (kind === 'state') expect(await jsonOf(line)).toMatchObject({ changed: true });
    const before = traces();
    if (kind === 'state') {
      expect(await jsonOf(line)).toMatchObject({ changed: false });
      const { stdout, stderr } = await run(line);
      expect(stdout + stderr).toContain('unchanged');
    } else {
      const { stdout } = await run(`${line} --json`);
      for (const text of STREAMS.includes(words) ? stdout.split('\n').slice(0, -1) : [stdout])
        expect(parseOutput(words, text)?.error).toBeUndefined();
    }
    if (kind !== 'action') expect(traces()).toEqual(before);
  });

  it.each(ENTRIES)('reports a usage error as JSON: $words', async ({ words }) => {
    const { code, stdout } = await runHere('--json', ...words.split(' '), '--quxify');
    const error = { code: 'NYX_CLI_USAGE', message: 'Unknown option --quxify.', remedy: expect.any(String) };
    expect([code, JSON.parse(stdout)]).toEqual([2, { error }]);
  });

  const online = [...LINES, ...NEEDS_MORE].filter((line) => !WORKS_OFFLINE.includes(entryOf(line)?.words ?? ''));
  it.each(online)('reports an unreachable daemon as JSON: %s', async (line) => {
    const { code, stdout } = await fixture.pipe('long enough', ...wordsOf(`${line} --json --socket @none`));
    expect([code, JSON.parse(stdout).error.code]).toEqual([3, expect.stringMatching(/^NYX_(API|RING)_UNREACHABLE$/)]);
  });
});

describe('a declaration', { timeout: 60_000 }, () => {
  it.each([
    ['resource add db ocf:heartbeat:Dummy', 'operations.start.timeout=60s', 'operations.start.timeout=1min', 'a=1'],
    ['resource add cache ocf:heartbeat:Dummy', 'a=1 b=2', 'b=2 a=1', 'a=1 b=2 --group other'],
    ['fence-device add spare fence_lab targets=[beta]', 'action=reboot a=1', 'a=1', 'a=2'],
    ['alert add mail mail recipients=[a@example.org]', 'timeout=60s', 'timeout=1min', 'timeout=5s'],
  ])('replaces an entry only with --replace: %s', async (add, first, same, other) => {
    await jsonOf(`${add} ${first}`);
    const before = traces();
    expect((await jsonOf(`${add} ${same}`)).changed).toBe(false);
    expect((await jsonOf(`${add} ${other}`, 4)).error.code).toBe('NYX_CLI_ENTRY_EXISTS');
    expect(traces()).toEqual(before);
    expect((await jsonOf(`${add} ${other} --replace`)).changed).toBe(true);
  });

  it('is predicted by config plan, and leaves an unchanged file alone', async () => {
    const [path, { stdout: shown }] = [join(fixture.directory, 'same.yaml'), await run('config show')];
    expect(shown).toContain('  other:\n    group:\n      cache: {');
    writeFileSync(path, shown);
    await jsonOf('stop db');
    expect(await jsonOf('witness remove')).toEqual({ changed: false, witness: null });
    expect((await jsonOf('config plan @new.yaml')).changed).toBe(true);
    expect((await jsonOf('config plan @same.yaml')).changed).toBe(false);
    expect((await jsonOf('config apply @same.yaml')).changed).toBe(false);
    expect(readFileSync(path, 'utf8')).toBe(shown);
  });

  it('refuses a secret that agents would get changed or empty, and repeats no value', async () => {
    await jsonOf('secret set odd', 2, '\n\n');
    expect(JSON.stringify(await jsonOf('secret set odd', 4, 'hunter2\0'))).not.toContain('hunter2');
    expect(JSON.stringify(await jsonOf('secret set odd=hunter2', 2))).not.toContain('hunter2');
    expect(await jsonOf('secret list')).toEqual({ secrets: [] });
  });

  it('notices a different password, inline secret or token, and shows no secret', async () => {
    await jsonOf('user add bob', 0, 'hunter2-initial');
    for (const password of ['hunter2-first', 'hunter2-second']) {
      expect((await jsonOf('user password bob', 0, password)).changed).toBe(true);
      expect((await jsonOf(`resource set web password=${password}`)).changed).toBe(true);
    }
    for (const line of ['resource show web', 'resource show service --json'])
      expect((await run(line)).stdout).toMatch(/password"?: "?REDACTED/);
    await jsonOf('token create ci');
    expect((await jsonOf('token create ci')).token).toBe('');
    for (const other of ['--role operator', '--expires 1d', '--user bob'])
      expect((await jsonOf(`token create ci ${other}`, 4)).error.code).toBe('NYX_API_TOKEN_EXISTS');
  });

  it.each([
    ['1.1', '1.10'],
    ['22', '0022'],
    ['true', 'True'],
    ['36001405000000000001', '36001405000000000002'],
  ])('distinguishes the parameter values %s and %s', async (first, second) => {
    await jsonOf(`resource set db a=${first}`);
    expect((await jsonOf(`resource set db a=${second}`)).changed).toBe(true);
    expect((await jsonOf('resource show db')).settings.parameters.a).toBe(second);
  });

  it('stops the cluster only with consent and only completely, and keeps an earlier standby', async () => {
    await jsonOf('standby beta');
    await jsonOf('cluster stop --all', 2);
    await jsonOf('maintenance on');
    for (const line of ['cluster stop --all --yes', 'cluster start --all'])
      expect((await jsonOf(line, 4)).error.code).toBe('NYX_CLUSTER_NOT_MANAGED');
    await jsonOf('maintenance off');
    expect(cluster.placesOf('web')).toEqual(['alpha']);
    await jsonOf('cluster stop --all --yes');
    expect(cluster.placesOf('web')).toEqual([]);
    await jsonOf('cluster start --all');
    expect(cluster.placesOf('web')).toEqual(['alpha']);
    expect(
      manager()
        .status()
        .nodes.map(({ standby }) => standby),
    ).toEqual([false, true]);
    await jsonOf('unstandby beta');
  });

  it('never ends the maintenance or the standby of a node by starting the cluster', async () => {
    const standby = () =>
      manager()
        .status()
        .nodes.map((node) => node.standby);
    await jsonOf('standby --all --yes');
    await jsonOf('maintenance on beta');
    expect((await jsonOf('cluster stop --all --yes', 4)).error.remedy).toContain('maintenance off beta');
    await jsonOf('maintenance off beta');
    await jsonOf('cluster stop --all --yes');
    await jsonOf('maintenance on beta');
    expect((await jsonOf('cluster start --all', 4)).error.remedy).toContain('maintenance off beta');
    await jsonOf('maintenance off beta');
    const { stdout, stderr } = await run('cluster start --all');
    expect(stdout + stderr).toContain('All nodes are in standby');
    expect(standby()).toEqual([true, true]);
    await jsonOf('unstandby alpha');
    await jsonOf('unstandby beta');
  });

  it('is listed with its effective settings, and without a webhook address', async () => {
    await jsonOf('alert add hook webhook webhook=https://chat.example.org/hunter2');
    const hook = {
      id: 'hook',
      kind: 'webhook',
      events: expect.arrayContaining(['service-down', 'problem']),
      recipients: [],
    };
    expect((await jsonOf('alert list')).alerts).toContainEqual(hook);
    await jsonOf('defaults set migration-threshold=7');
    const { settings: defaults } = await jsonOf('defaults show');
    expect(defaults).toContainEqual({ key: 'migration-threshold', value: '7', configured: true });
    expect(defaults).toContainEqual({ key: 'stickiness', value: '100', configured: false });
  });

  it('never overwrites another file with a backup', async () => {
    const foreign = readFileSync(join(fixture.directory, 'backup'), 'utf8').replace('cluster: nyx', 'cluster: other');
    writeFileSync(join(fixture.directory, 'foreign'), foreign);
    for (const file of ['@new.yaml', '@foreign'])
      expect((await jsonOf(`backup ${file}`, 4)).error.code).toBe('NYX_CLI_FILE_EXISTS');
  });

  it('is refused while the peer is lost, and node remove --confirm reports the failover', async () => {
    await jsonOf('fence-device remove power-alpha');
    await cluster.kill('alpha');
    await until(() => manager().status().nodes[0]?.state === 'lost');
    expect((await jsonOf('resource remove absent', 4)).error.code).toBe('NYX_CLUSTER_PEER_LOST');
    expect((await jsonOf('config plan @same.yaml', 4)).changed).toBeNull();
    // The confirmation is refused while any link is up, and a link can outlast the membership.
    await until(
      () =>
        manager()
          .status()
          .nodes[0]?.links.every(({ state }) => state === 'down') === true,
    );
    const { stdout, stderr } = await run('node remove alpha --confirm=alpha');
    expect(stdout, stderr).toMatch(/web +alpha → beta/);
    expect(stdout).not.toContain('no resources moved');
  });
});
