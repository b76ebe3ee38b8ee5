/** Tests the version numbers and the checks that precede an upgrade. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { pageAt } from '../documentation/command-lines.ts';

const { version } = JSON.parse(pageAt('package.json'));
const level = Number(/FEATURE_LEVEL = (\d+)/.exec(pageAt('packages/crm/src/replicated/apply/feature-level.ts'))?.[1]);
const [hasDpkg, hasRpm] = ['dpkg', 'rpm'].map((program) => spawnSync(program, ['--version']).status === 0);

let directory: string;
const shell = (script: string): string =>
  execFileSync('sh', ['-euc', script], { cwd: directory, encoding: 'utf8', stdio: 'pipe' }).trim();
const write = (name: string, text: string): void => writeFileSync(join(directory, name), text, { mode: 0o755 });

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'nyx-releases-'));
  return () => rmSync(directory, { recursive: true });
});

it('the changelog and the compatibility policy describe this version', () => {
  expect(/^## (\S+) \((?:unreleased|\d{4}-\d\d-\d\d)\)$/m.exec(pageAt('CHANGELOG.md'))?.[1]).toBe(version);
  expect(pageAt('docs/reference/compatibility.md')).toContain(
    `| ${version.replace(/\d+(-rc\.\d+)?$/, '0')} | ${level} |`,
  );
});

describe.skipIf(!hasDpkg)('a history of releases', () => {
  const dates = new Map<string, string>();

  /** Commits a version and its changelog heading, and returns the version of a build. */
  function commit(release: string, date: string): string {
    write('package.json', JSON.stringify({ version: release, private: true }, null, 2));
    for (const [name, earlier] of dates) if (earlier === 'unreleased') dates.delete(name);
    const headings = [...dates.set(release, date)].map(([name, day]) => `## ${name} (${day})\n`);
    write('CHANGELOG.md', headings.toReversed().join(''));
    return shell(`git add .
      git -c user.name=test -c user.email=test@localhost commit --quiet --no-gpg-sign --allow-empty --message=change
      deploy/version`);
  }

  beforeEach(() => {
    cpSync(join(import.meta.dirname, '../../deploy/version'), join(directory, 'deploy/version'));
    shell('git init');
  });

  it('gives each build a higher version than the one before, and only a release or a candidate a plain one', () => {
    const modify = (): string => shell('echo >>CHANGELOG.md; deploy/version');
    const versions = [
      ...[commit('0.9.0', 'unreleased'), modify(), commit('0.9.0', 'unreleased')],
      ...[commit('0.9.0', '2027-01-01'), modify(), commit('0.9.0', '2027-01-01')],
      ...[commit('0.10.0', 'unreleased'), commit('0.10.0-rc.1', 'unreleased')],
      ...[commit('0.10.0-rc.1', '2027-02-01'), commit('0.10.0-rc.1', '2027-02-01'), commit('0.10.0', 'unreleased')],
      ...[commit('0.10.0-rc.2', 'unreleased'), commit('0.10.0-rc.2', '2027-03-01'), commit('0.10.0', 'unreleased')],
      commit('0.10.0', '2027-04-01'),
    ];
    expect(versions.filter((each) => !each.includes('.g'))).toEqual(['0.9.0', '0.10.0~rc.1', '0.10.0~rc.2', '0.10.0']);
    for (const [index, later] of versions.slice(1).entries()) {
      shell(`dpkg --compare-versions ${versions[index]} lt ${later}`);
      if (hasRpm) expect(shell(`rpm --eval '%{lua:print(rpm.vercmp("${versions[index]}", "${later}"))}'`)).toBe('-1');
    }
  });
});

describe.skipIf(!hasDpkg)('the check before an upgrade', () => {
  const CRASH = `'${process.execPath}' -e null.nodes`;
  const nodes = [{ name: 'alpha', state: 'online' }];
  const inStandby = { name: 'beta', state: 'standby' };
  const replicas = [{ resource: 'data', node: 'beta', disk: 'Inconsistent', connection: 'Connected' }];
  const prints = (fields: object): string => `echo '${JSON.stringify({ seenBy: 'alpha', nodes, ...fields })}'`;

  /** Runs `preinst` beside a running nyxd of an unknown version, whose `nyxctl` is the given script. */
  function check(nyxctl: string, { alone = '' } = {}) {
    write('nyxctl', `#!/bin/sh\n${nyxctl}\n`);
    write('systemctl', '#!/bin/sh\n');
    const script = pageAt('deploy/debian/nyx-cluster.preinst')
      .replaceAll('/usr/lib/nyx', directory)
      .replace(`${directory}/bin/node`, `'${process.execPath}'`);
    const env = { PATH: `${directory}:${process.env.PATH}`, NYX_UPGRADE_ALONE: alone };
    const { status, stdout, stderr } = spawnSync('sh', ['-c', script, 'preinst', 'upgrade', '1', '2'], {
      env,
      encoding: 'utf8',
    });
    return { status, lines: `${stdout}${stderr}`.split('\n').filter(Boolean) };
  }
  const refusal = (reason: string) => ({
    status: 1,
    lines: [expect.stringMatching(`^Cannot upgrade Nyx: .*${reason}`), expect.any(String)],
  });

  it.each([
    ['has only nodes', {}],
    ['requires the feature level of this release', { requiredFeatureLevel: level }],
    ['has an outdated replica, on a node in standby', { replicas, nodes: [{ name: 'alpha', state: 'standby' }] }],
    ['has one of two other nodes in standby', { nodes: [...nodes, inStandby, { name: 'gamma', state: 'online' }] }],
    ['has all nodes in standby', { nodes: [{ name: 'alpha', state: 'standby' }, inStandby] }],
  ])('accepts a status that %s', (_, fields) => {
    expect(check(prints(fields))).toEqual({ status: 0, lines: [] });
  });

  it.each([
    ['crashes', CRASH, 'does not report'],
    ['prints text', 'echo Usage', 'does not report'],
    ['prints an error', `echo '{"error": {}}'; exit 3`, 'does not report'],
    ['prints no nodes', prints({ nodes: [] }), 'does not report'],
    ['prints a field of another type', prints({ replicas: {} }), 'does not report'],
    ['crashes on the configuration', `[ $1 = status ] || exec ${CRASH}; ${prints({})}`, 'is not valid'],
    ['reports a fenced node', prints({ nodes: [{ name: 'beta', state: 'fenced' }] }), 'not in the cluster: beta'],
    ['reports an outdated replica', prints({ replicas }), 'not fully replicated: data on beta'],
    ['reports that the peer is in standby', prints({ nodes: [...nodes, inStandby] }), 'none could take over'],
  ])('prints only a reason and a remedy, and can be overridden, if nyxctl %s', (_, nyxctl, reason) => {
    expect(check(nyxctl)).toEqual(refusal(reason));
    expect(check(nyxctl, { alone: '1' })).toEqual({ status: 0, lines: [] });
  });

  it.each([
    ['a higher feature level', prints({ requiredFeatureLevel: level + 1 }), `supports only level ${level}`],
    ['a file of a higher level', prints({ featureLevel: level + 1 }), 'nyx.yaml uses settings'],
  ])('cannot be overridden in a cluster with %s', (_, nyxctl, reason) => {
    expect(check(nyxctl, { alone: '1' })).toEqual(refusal(reason));
  });
});
