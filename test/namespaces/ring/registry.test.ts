/** Runs the same operations on the registry and, through `corosync-cmapctl`, on a real Corosync in its own namespaces. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Registry, RegistryType, RegistryValue } from '@nyx/membership/client';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { RingFixture } from '../../../packages/membership/test/real-rings.ts';
import { findProgram } from '../../../tools/lab/packages.ts';
import { pageAt } from '../../documentation/command-lines.ts';
import { canMakeNodes } from '../support/permission.ts';

const canRunCorosync = canMakeNodes && process.getuid?.() === 0 && findProgram('corosync') !== null;
if (canMakeNodes && !canRunCorosync)
  process.stderr.write('the tests with Corosync are skipped: they need root and the package corosync\n');

const CONFIGURATION = `totem {
version: 2
cluster_name: test
}
system {
sched_rr: no
move_to_root_cgroup: no
state_dir: /run
}
resources {
watchdog_device: off
}
logging {
to_syslog: no
}
quorum {
provider: corosync_votequorum
expected_votes: 1
}
nodelist {
node {
name: node-1
nodeid: 1
quorum_votes: 1
ring0_addr: 127.0.0.1
}
}`;

type Step = readonly ['-s', string, RegistryType, string] | readonly ['-g' | '-d' | '-b', string];

const boundsOf = (type: RegistryType): readonly Step[] => {
  const count = 2n ** BigInt(type.slice(1));
  const min = type.startsWith('i') ? -count / 2n : 0n;
  // A documented difference: corosync-cmapctl clamps a 64-bit integer that is too large, and Nyx rejects it.
  const tooLarge = type.endsWith('64') ? [] : [min + count];
  return [min, min + count - 1n, ...tooLarge].map((value) => ['-s', `app.${type}`, type, String(value)]);
};

/** `-s` sets, `-g` gets, `-d` deletes, and `-b` lists by prefix. */
const STEPS: readonly Step[] = [
  ...(['u8', 'i8', 'u16', 'i16', 'u32', 'i32', 'u64', 'i64'] as const).flatMap(boundsOf),
  ['-s', 'app.a', 'u8', '1'],
  ['-s', 'app.a', 'u8', '1'],
  ['-s', 'app.a', 'u16', '1'],
  ['-s', 'app.a', 'u16', 'one'],
  ['-s', 'app.a', 'str', 'two words'],
  ['-s', 'app.empty', 'str', ''],
  ['-s', 'app.flt', 'flt', '16777217'],
  ['-s', 'app.dbl', 'dbl', '16777217.5'],
  ...['ab', 'abc', 'app.a b', 'app.a/:_-B', 'k'.repeat(255), 'k'.repeat(256)].map(
    (key): Step => ['-s', key, 'u8', '1'],
  ),
  ['-b', 'app.'],
  ['-b', 'app.u'],
  ['-g', 'app.a'],
  ['-d', 'app.a'],
  ['-d', 'app.a'],
  ['-g', 'app.a'],
  ['-s', 'app.last', 'u8', '1'],
];

const SCRIPT = `mount -t tmpfs none /run; mount -t tmpfs none /dev/shm; ip link set lo up; cd /run
echo "$1" >corosync.conf
corosync -f -c /run/corosync.conf >&2 &
until corosync-cmapctl -g runtime.members.1.status >&2; do sleep 0.1; done
sleep infinity | stdbuf -oL corosync-cmapctl -T app. >changes &
until grep -qs finish changes; do sleep 0.1; done
${STEPS.map(([flag, ...words]) => `corosync-cmapctl ${flag} -- '${words.join("' '")}' || echo ${flag} ${words[0]} failed`).join('\n')}
until grep -q app.last changes; do sleep 0.1; done
echo ===; grep '>' changes; echo ===; corosync-cmapctl; corosync-cmapctl -m stats`;

const lineOf = (key: string, { type, value }: RegistryValue): string =>
  `${key} (${type}) = ${type === 'flt' || type === 'dbl' ? value.toFixed(6) : value}\n`;

async function perform(registry: Registry, step: Step): Promise<string> {
  const [flag, key] = step;
  if (flag === '-g') return lineOf(key, await registry.get(key));
  if (flag === '-b') return (await registry.list(key)).map((entry) => lineOf(entry.key, entry)).join('');
  await (step[0] === '-s' ? registry.set(key, step[2], step[3]) : registry.delete(key));
  return '';
}

describe.skipIf(!canRunCorosync)('the registry and corosync-cmapctl', () => {
  let fixture: RingFixture;
  let corosync: readonly string[];
  beforeAll(async () => {
    fixture = new RingFixture(1);
    const words = [
      '--net',
      '--mount',
      '--ipc',
      '--pid',
      '--mount-proc',
      '--kill-child',
      'sh',
      '-ec',
      SCRIPT,
      'sh',
      CONFIGURATION,
    ];
    const { stdout } = await promisify(execFile)('unshare', words, { timeout: 110_000, killSignal: 'SIGKILL' });
    corosync = stdout.split('===\n');
  });
  afterAll(() => fixture.close());

  it('give the same results, rejections and notifications', async () => {
    const { registry } = await (await fixture.start(0)).client();
    const watch = await registry.watch('app.');
    let results = '';
    for (const step of STEPS) results += await perform(registry, step).catch(() => `${step[0]} ${step[1]} failed\n`);
    expect(results).toBe(corosync[0]);
    const verbs = { added: 'create', changed: 'modify', deleted: 'delete' };
    let notifications = '';
    for await (const { changes } of watch) {
      for (const change of changes) {
        const value = change.new ?? change.old;
        notifications += `${verbs[change.kind]}> ${value && lineOf(change.key, value)}`;
      }
      watch.close();
    }
    expect(notifications).toBe(corosync[1]);
  });

  it('are compared in the documentation by keys that Corosync has', () => {
    const keys = [...pageAt('docs/reference/registry.md').matchAll(/^\| `([a-z]+\.[\w.]+)`/gm)].map(([, key]) => key);
    expect(keys.length).toBeGreaterThan(20);
    expect(keys.filter((key) => !corosync[2]?.includes(`${key} (`))).toEqual([]);
  });
});
