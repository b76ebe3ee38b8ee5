/** After a downgrade, this build uses no file that has a newer format, and leaves it as it is for the later release. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Log, silentLog } from '@nyx/foundation';
import { expect, it, onTestFinished } from 'vitest';
import { MountedDevices } from '../../packages/agents/src/host/mounted-devices.ts';
import { OperationRecords } from '../../packages/agents/src/io/operation-records.ts';
import { readRecord, recordKey } from '../../packages/crm/src/member/witness/record.ts';
import { HostSteps } from '../../packages/daemon/src/handover/host-steps.ts';
import { savedStateIn } from '../../packages/report/src/archive.ts';
import {
  configurationIn,
  contentOf,
  ETC,
  type Format,
  LARGER_CLUSTER,
  MOUNT_POINT,
  MOUNTS,
  OPERATIONS,
  openSessionKeys,
  secretStoreIn,
  stateIn,
  storedOutages,
  textIn,
  VAR,
} from './readers.ts';
import { useRecording } from './recording-fixture.ts';
import { NODES } from './recordings.ts';

const recording = useRecording('1.0.0-rc.5');

/** Gives a file the format number 9 until the test ends, and returns the check that the file has not changed since. */
function makeNewer(root: string, file: string, number: RegExp, newer = '9'): () => void {
  const path = join(root, file);
  const before = readFileSync(path, 'latin1');
  expect(before).toMatch(number);
  const text = before.replace(number, newer);
  writeFileSync(path, text, 'latin1');
  onTestFinished(() => writeFileSync(path, before, 'latin1'));
  return () => expect(readFileSync(path, 'latin1') === text, `${file} is unchanged`).toBe(true);
}

const IN_JSON = /(?<="format(Version)?": ?)1/;

function warnings(): Log & { readonly lines: string[] } {
  const lines: string[] = [];
  return { ...silentLog, lines, log: (_level, _message, fields) => void lines.push(JSON.stringify(fields)) };
}

it.each<[Format, string, RegExp, string, string?]>([
  ['the state log', `${VAR}/manager/state.log`, /(?<=nyxstate)./g, 'unsupported format 9', '\x09'],
  ['the configurations', `${ETC}/nyx.yaml`, /^(?=cluster:)/m, 'later-key', 'later-key: true\n'],
  ['the cluster key', `${ETC}/cluster.key`, /(?<=nyx-key )1/, 'nyx-key 1'],
  ['the ring sequence number', `${VAR}/ring/ring-sequence`, /(?<=nyx-ring-sequence )2/g, 'nyx-ring-sequence 2'],
  ['the expected votes', `${LARGER_CLUSTER}/expected-votes`, /(?<=nyx-expected-votes )1/, 'nyx-expected-votes 1'],
])('refuses to start with a newer format of %s', async (format, file, number, message, newer) => {
  const root = recording();
  const expectUnchanged = makeNewer(root, file, number, newer);
  await expect(contentOf(format, root)).rejects.toThrow(message);
  expectUnchanged();
});

it('keeps the versions of the secrets in memory, and still stores a secret', async () => {
  const root = recording();
  const expectUnchanged = makeNewer(root, `${VAR}/secret-versions.json`, IN_JSON);
  const store = secretStoreIn(root);
  await expect(store.load()).rejects.toThrow('later release');
  await store.change('bmc', 'third', { node: 1, epochMs: Date.now(), nonce: '00000000' });
  expect([store.entry('bmc').state, await store.read('bmc')]).toEqual(['current', 'third']);
  expectUnchanged();
});

it('stores no outage', async () => {
  const [root, log] = [recording(), warnings()];
  const expectUnchanged = makeNewer(root, `${VAR}/api/outages.json`, IN_JSON);
  expect(await storedOutages(root, log, [[]])).toEqual([]);
  expect(log.lines).toEqual([expect.stringContaining('format version 9')]);
  expectUnchanged();
});

it('keeps the session keys in memory, and still signs sessions', async () => {
  const [root, log] = [recording(), warnings()];
  const expectUnchanged = makeNewer(root, `${VAR}/api/session-keys.json`, IN_JSON);
  const [keys, session] = [await openSessionKeys(root, log), Buffer.from('session')];
  expect(keys.verify(session, keys.sign(session))).toBe(true);
  expect(log.lines).toEqual([expect.stringContaining('later release')]);
  expectUnchanged();
});

it('lets no node win or replace the witness record', async () => {
  const root = recording();
  const state = await stateIn(root);
  const file = `witness/records/lab/${recordKey(state)}.record`;
  makeNewer(root, file, IN_JSON);
  const [version = '', text = ''] = textIn(root, file).split('\n');
  expect(readRecord(state, NODES[0], { version, text })).toMatchObject({
    members: [],
    isForeign: true,
    problem: { code: 'record-newer' },
  });
});

it('performs no step of a handover', async () => {
  const root = recording();
  const expectUnchanged = makeNewer(root, 'adopted/handover/undo.json', IN_JSON);
  const steps = new HostSteps(join(root, 'adopted'), configurationIn(root));
  await expect(steps.perform('end-handover')).rejects.toThrow('cannot be read');
  expectUnchanged();
});

it('neither resumes nor removes an operation record', async () => {
  const root = recording();
  const checks = readdirSync(join(root, OPERATIONS)).map((name) => makeNewer(root, `${OPERATIONS}/${name}`, IN_JSON));
  const recorded = JSON.parse(textIn(root, 'values.json'))['the operation records'] as { operationId: string }[];
  const ids = recorded.map(({ operationId }) => operationId);
  expect(await new OperationRecords(join(root, OPERATIONS)).sweep(ids)).toEqual([]);
  for (const expectUnchanged of checks) expectUnchanged();
});

it('keeps the mounted devices in memory', () => {
  const root = recording();
  const expectUnchanged = makeNewer(root, MOUNTS, IN_JSON);
  const devices = new MountedDevices(join(root, MOUNTS));
  expect(devices.of(MOUNT_POINT)).toBeUndefined();
  const mount = { mountPoint: MOUNT_POINT, fileSystem: '8:1', source: '/dev/sda1' };
  devices.remember(MOUNT_POINT, mount);
  expect(devices.of(MOUNT_POINT)).toEqual(mount);
  expectUnchanged();
});

it('refuses the saved state of a support bundle', async () => {
  const saved = await savedStateIn(readFileSync(join(recording(), 'report.tar.gz')), 'report.tar.gz');
  const bytes = Buffer.from(JSON.stringify({ format: 'nyx-state 9', ...saved }));
  await expect(savedStateIn(bytes, 'state.json')).rejects.toThrow('does not support the format "nyx-state 9"');
});
