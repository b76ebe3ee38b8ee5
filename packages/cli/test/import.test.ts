/** Tests the configuration and the report that `import` produces, and its errors. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { placedPrimitives, readConfiguration } from '@nyx/config';
import { asManaging } from '@nyx/import';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type NyxctlFixture, nyxctlFixture, runHere, timeless } from './nyxctl-fixture.ts';

const SAMPLE = join(import.meta.dirname, 'import');
const CIB = join(SAMPLE, 'cib.xml');
const COROSYNC = join(SAMPLE, 'corosync.conf');

let fixture: NyxctlFixture;
let out: string;
beforeEach(() => {
  fixture = nyxctlFixture();
  out = join(fixture.directory, 'new');
});
afterEach(() => fixture.remove());

it('writes a commented configuration and reports on every input item', async () => {
  const { code, stdout, stderr } = await runHere('import', CIB, '--corosync', COROSYNC, '--out', out, '--details');
  expect([code, stderr]).toEqual([1, '']);
  expect(readFileSync(join(out, 'report.txt'), 'utf8')).toBe(stdout);
  // The comparison of placements depends on whether crm_simulate is installed.
  const report = stdout.replace(/^(In \d+ simulated|Placement was).*\n( .*\n)*/gm, '');
  await expect(timeless(report, fixture)).toMatchFileSnapshot('golden/import.txt');
  await expect(readFileSync(join(out, 'nyx.yaml'), 'utf8')).toMatchFileSnapshot('golden/import.yaml');
});

it('takes the time zone from --time-zone, and refuses an unknown one', async () => {
  const importIn = (zone: string) =>
    runHere('import', CIB, '--corosync', COROSYNC, '--time-zone', zone, '--out', out, '--details');
  expect((await importIn('JST')).stderr).toContain('"JST" is not a known time zone');
  const { stdout } = await importIn('Asia/Tokyo');
  expect(stdout).toContain('Time rules use the time zone Asia/Tokyo.');
  expect(stdout).not.toContain('assumes');
  expect(readFileSync(join(out, 'nyx.yaml'), 'utf8')).toContain('\ntime-zone: Asia/Tokyo\n');
});

it('writes passwords only to files that only their owner can read', async () => {
  const { stdout } = await runHere('import', CIB, '--corosync', COROSYNC, '--out', out);
  const secrets = readdirSync(join(out, 'secrets'));
  expect(secrets).toEqual(['fence-alpha-password', 'fence-beta-password', 'pager-api_token', 'pager-night-api_token']);
  for (const name of secrets) expect(statSync(join(out, 'secrets', name)).mode & 0o777).toBe(0o600);
  expect(stdout + readFileSync(join(out, 'nyx.yaml'), 'utf8')).not.toMatch(/geheim/);
});

it('reads the CIB and corosync.conf from a pcs backup', async () => {
  const backup = join(fixture.directory, 'backup.tar.bz2');
  mkdirSync(join(fixture.directory, 'files'));
  for (const name of ['cib.xml', 'corosync.conf']) {
    writeFileSync(join(fixture.directory, 'files', name), readFileSync(join(SAMPLE, name)));
  }
  execFileSync('tar', ['-cjf', backup, '-C', join(fixture.directory, 'files'), 'cib.xml', 'corosync.conf']);
  const { stderr } = await runHere('import', backup, '--out', out);
  expect(stderr).toBe('');
  expect(readFileSync(join(out, 'nyx.yaml'), 'utf8')).toContain('10.77.1.1');
});

it('with --beside, uses separate ports and manages nothing until management is enabled', async () => {
  const { stderr } = await runHere('import', CIB, '--corosync', COROSYNC, '--beside', '--out', out);
  expect(stderr).toBe('');
  const looking = readFileSync(join(out, 'nyx.yaml'), 'utf8');
  expect(looking).toMatch(/^ring-port: 290$.*^listener: { port: 2225 }$/ms);
  const manages = (document: string): readonly string[] => {
    const read = readConfiguration(document, 'nyx.yaml');
    if (!read.ok) throw new Error(read.errors.map(({ rendered }) => rendered).join('\n'));
    return placedPrimitives(read.configuration).flatMap(({ primitive, meta }) =>
      meta.isManaged ? [primitive.id] : [],
    );
  };
  expect(manages(looking)).toEqual([]);
  await runHere('import', CIB, '--corosync', COROSYNC, '--out', `${out}-plain`);
  expect(manages(asManaging(looking))).toEqual(manages(readFileSync(join(`${out}-plain`, 'nyx.yaml'), 'utf8')));
});

it('asks for corosync.conf if the link addresses are unknown', async () => {
  const { code, stdout } = await runHere('import', CIB, '--out', out, '--details');
  expect(code).toBe(1);
  expect(stdout.indexOf('--corosync FILE')).toBeGreaterThan(0);
  expect(stdout.indexOf('--corosync FILE')).toBeLessThan(stdout.indexOf('nodes.alpha.links[0]'));
  expect(stdout).toContain('`nodes.alpha.links[0]` is `0.0.0.0`, which is not a valid host address');
});

it('suggests a CIB file if Pacemaker is not running on this host', async () => {
  const { code, stderr } = await runHere('import', '--out', out);
  expect(code).toBe(1);
  expect(stderr).toContain('nyxctl import cib.xml');
});

it('does not overwrite an existing configuration', async () => {
  mkdirSync(out);
  writeFileSync(join(out, 'nyx.yaml'), 'cluster: mine\n');
  const { code, stderr } = await runHere('import', CIB, '--out', out);
  expect([code, readFileSync(join(out, 'nyx.yaml'), 'utf8')]).toEqual([4, 'cluster: mine\n']);
  expect(stderr).toContain('Choose another directory with --out');
});
