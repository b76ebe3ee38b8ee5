/** Tests which operations reach DRBD's agent. `pnpm e2e drbd` runs the agent itself, which needs the kernel module. */
import { appendFileSync, cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { silentLog } from '@nyx/foundation';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { NotifyContext, ReplicaContext, ReplicaState } from '../src/contract.ts';
import { DRBD_SCRIPT_FILES } from '../src/core/known-scripts.ts';
import { withoutRun } from '../src/io/agent-class.ts';
import { DEFAULT_OCF_ROOT } from '../src/io/agent-files.ts';
import { AgentLog } from '../src/io/agent-log.ts';
import { drbdClass } from '../src/io/drbd-class.ts';
import { AgentFixture, clocks } from './agent-fixture.ts';

interface Situation extends Partial<ReplicaContext> {
  readonly event?: NotifyContext['event'];
  readonly state?: Partial<ReplicaState>;
  readonly parameters?: Readonly<Record<string, string>>;
  /** The states of each device in `/proc/drbd`. */
  readonly devices?: readonly string[];
  readonly version?: string;
}

/** The secondary after its peer has gone. */
const SURVIVOR = { score: '10000', isOnlyInstance: true };
const ALONE = 'cs:WFConnection ro:Secondary/Unknown ds:UpToDate/DUnknown';
const CONNECTED = 'cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate';

let fixture: AgentFixture;
beforeEach(() => {
  fixture = new AgentFixture();
});
afterEach(async () => {
  vi.useRealTimers();
  await fixture.close();
});

function begin(
  action: string,
  {
    event = { type: 'post', operation: 'stop' },
    state,
    parameters,
    devices = [ALONE],
    version = '8.4.11',
    ...context
  }: Situation,
) {
  const run = vi.fn(() => ({ outcome: Promise.resolve(withoutRun('done', '')), cancel() {} }));
  const parts = { ...clocks, ocfRoots: [fixture.ocfRoot], log: new AgentLog(silentLog) };
  const request = fixture.request('drbd', action, {
    parameters: { drbd_resource: 'r0', ...parameters },
    ...(action === 'notify' && { notify: { event } as NotifyContext }),
    replica: {
      canSkipNotifications: true,
      currentState: () => ({ ...SURVIVOR, ...state }),
      awaitReset: async () => {},
      ...context,
    },
  });
  const lines = [
    `version: ${version} (api:1/proto:86-101)`,
    ...devices.map((each, minor) => ` ${minor}: ${each} C r-----`),
  ];
  return { script: run, ...drbdClass({ run }, parts, () => lines.join('\n')).run(request) };
}

async function isSkipped(situation: Situation): Promise<boolean> {
  const { script, outcome } = begin('notify', situation);
  return (await outcome).exitCode === 0 && script.mock.calls.length === 0;
}

describe.runIf(DRBD_SCRIPT_FILES.every((file) => existsSync(join(DEFAULT_OCF_ROOT, file))))('a notification', () => {
  beforeEach(() => {
    for (const file of DRBD_SCRIPT_FILES) cpSync(join(DEFAULT_OCF_ROOT, file), join(fixture.ocfRoot, file));
  });

  test.each<[string, Situation]>([
    ['it announces a promotion', { event: { type: 'pre', operation: 'promote' }, state: { score: null } }],
    ['the only instance would keep a positive score', {}],
    ['a connected replica has the highest score', { devices: [CONNECTED], state: { isOnlyInstance: false } }],
    ['the scores are those of a cluster with a witness', { parameters: { adjust_master_score: '5 10 1000 10000' } }],
    ['an option is turned off', { parameters: { stop_outdates_secondary: 'false' } }],
  ])('is skipped if %s', async (_, situation) => {
    expect(await isSkipped(situation)).toBe(true);
  });

  test.each<[string, Situation]>([
    ['it announces a start', { event: { type: 'pre', operation: 'start' } }],
    ['it follows a start', { event: { type: 'post', operation: 'start' } }],
    ['it would set a missing score', { state: { score: null } }],
    ['it would raise the score after a resynchronization', { state: { score: '10' }, devices: [CONNECTED] }],
    [
      'it would raise the score of a new primary',
      { state: { score: '1000' }, devices: [ALONE.replace('Secondary', 'Primary')] },
    ],
    ['it would lower a score that competes with another', { state: { isOnlyInstance: false } }],
    ['it would withdraw the score of a disk', { devices: [ALONE, ALONE.replace('UpToDate', 'Consistent')] }],
    [
      'it would withdraw the score of a secondary without a peer',
      { parameters: { adjust_master_score: '0 0 0 10000' } },
    ],
    ['it may outdate the disk', { parameters: { stop_outdates_secondary: 'true' } }],
    [
      'the score depends on the role of the peer',
      { parameters: { remove_master_score_if_peer_primary: 'unexpected' } },
    ],
    ['it would withdraw the score of a device that is gone', { devices: [] }],
    ['only another DRBD resource is up', { currentState: () => null }],
    ['the configuration asks for it', { canSkipNotifications: false }],
    ['the kernel has DRBD 9', { version: '9.2.12' }],
  ])('runs if %s', async (_, situation) => {
    expect(await isSkipped(situation)).toBe(false);
  });

  test.each(DRBD_SCRIPT_FILES)('runs if %s was edited', async (file) => {
    appendFileSync(join(fixture.ocfRoot, file), '# edited\n');
    expect(await isSkipped({})).toBe(false);
  });
});

test.each([
  ['runs when the reset ends', 'end', 0, 1],
  ['runs after a second at the latest', 'hang', 1, 1],
  ['can be canceled', 'cancel', 1, 0],
])('a promotion that waits for a connection reset %s', async (_, then, furtherMs, runs) => {
  vi.useFakeTimers();
  const reset = Promise.withResolvers<void>();
  const { script, cancel } = begin('promote', { awaitReset: () => reset.promise });
  await vi.advanceTimersByTimeAsync(999);
  expect(script).not.toHaveBeenCalled();
  if (then === 'end') reset.resolve();
  if (then === 'cancel') cancel();
  await vi.advanceTimersByTimeAsync(furtherMs);
  expect(script).toHaveBeenCalledTimes(runs);
});
