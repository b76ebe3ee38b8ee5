import { appendFileSync, chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ReplicatedCopy } from '@nyx/crm';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { DrbdWatch } from './drbd-watch.ts';

const DEADLINE = { timeout: 30_000 };
let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'nyx-drbd-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

/** Creates a fake `drbdsetup` that reads the current state from one file and streams events from another. */
function program(): { readonly path: string; readonly change: (disk: string) => void } {
  const [path, state, events] = ['drbdsetup', 'state', 'events'].map((name) => join(directory, name)) as [
    string,
    string,
    string,
  ];
  const write = (disk: string): void =>
    writeFileSync(
      state,
      `exists resource name:r0 role:Secondary\nexists connection name:r0 connection:Connected\nexists device name:r0 volume:0 minor:0 disk:${disk}\nexists resource name:other role:Secondary\nexists -\n`,
    );
  write('UpToDate');
  writeFileSync(events, '');
  writeFileSync(
    path,
    `#!/bin/sh\ncase "$*" in *--now*) exec cat ${state};; *) echo $$ >$0.pid; exec tail -f ${events};; esac\n`,
  );
  chmodSync(path, 0o755);
  const change = (disk: string): void => {
    write(disk);
    appendFileSync(events, `change device name:r0 volume:0 minor:0 disk:${disk}\n`);
  };
  return { path, change };
}

test('reports the watched resources and every change to them', async () => {
  const { path, change } = program();
  const watch = new DrbdWatch(path);
  const reported: (readonly ReplicatedCopy[])[] = [];
  watch.onChange((copies) => reported.push(copies));
  watch.watch(['r0']);
  await vi.waitFor(() => expect(reported.at(-1)).toMatchObject([{ name: 'r0', disk: 'UpToDate' }]), DEADLINE);
  expect(await watch.volumes()).toMatchObject([{ resource: 'r0', volume: '0', disk: 'UpToDate' }]);
  change('Outdated');
  await vi.waitFor(() => expect(reported.at(-1)).toMatchObject([{ name: 'r0', disk: 'Outdated' }]), DEADLINE);
  watch.watch([]);
  await vi.waitFor(() => expect(reported.at(-1)).toEqual([]), DEADLINE);
});

test('stops drbdsetup when no resource is watched', async () => {
  const { path } = program();
  const watch = new DrbdWatch(path);
  watch.watch(['r0']);
  await vi.waitFor(() => expect(readFileSync(`${path}.pid`, 'utf8')).toMatch(/\n$/), DEADLINE);
  const pid = Number(readFileSync(`${path}.pid`, 'utf8'));
  watch.watch([]);
  await vi.waitFor(() => expect(existsSync(`/proc/${pid}`)).toBe(false), DEADLINE);
});

test('retries a failed status query even if no event arrives', async () => {
  const { path } = program();
  const failsOnce = join(directory, 'fails-once');
  const script = `#!/bin/sh\ncase "$*" in *--now*) mkdir "$0.asked" && exit 20;; esac\nexec ${path} "$@"\n`;
  writeFileSync(failsOnce, script, { mode: 0o755 });
  const watch = new DrbdWatch(failsOnce);
  const reported: ReplicatedCopy[] = [];
  watch.onChange((copies) => reported.push(...copies));
  watch.watch(['r0']);
  await vi.waitFor(() => expect(reported).toMatchObject([{ disk: 'UpToDate' }]), DEADLINE);
  watch.watch([]);
});

test('abandons a query whose process does not end on a signal', async () => {
  const { path } = program();
  writeFileSync(path, `#!/bin/sh\ntrap '' TERM\nwhile [ -e "$0" ]; do sleep 0.2; done\n`);
  const watch = new DrbdWatch(path);
  watch.watch(['r0']);
  expect(await watch.volumes()).toEqual([]);
  watch.watch([]);
});
