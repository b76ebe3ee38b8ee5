/** Tests `outages`, and the filters that it shares with `events`. */
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { outageTable } from '../src/screens/outage-lines.ts';
import { plainStyles } from '../src/terminal/terminal.ts';
import { nyxctlFixture } from './nyxctl-fixture.ts';

const fixture = nyxctlFixture();
const at = (time: string) => ({ at: `2026-01-01T${time}.000Z` });
const numbersIn = (lines: readonly string[]) =>
  lines.filter(Boolean).map((line) => JSON.parse(line).seq ?? JSON.parse(line).id);

function recovery(service: string, time: string, causeSeq: number, downtimeMs: number, isEstimated: boolean) {
  const endMs = Date.parse(at(time).at);
  const periods = [{ service, causeSeq, startMs: endMs - downtimeMs, endMs, downtimeMs, isEstimated }];
  const parameters = { services: [service], nodes: ['beta'], downtimeMs, isEstimated, periods };
  return { ...at(time), resource: service, cause: causeSeq, parameters };
}

beforeAll(async () => {
  const { service } = fixture;
  const node = 'alpha';
  const lost = { node, code: 'node-unresponsive', parameters: { node }, data: { silentMs: 1000 } };
  service.append('node-lost', 'alpha stopped responding', { ...at('03:00:01'), ...lost });
  const fencing = { node, parameters: { target: node, device: 'bmc', reason: 'timeout' } };
  for (const time of ['03:00:10', '03:00:20'])
    service.append('fencing-failed', 'fencing of alpha failed', { ...at(time), ...fencing });
  service.append('fencing-succeeded', 'alpha was fenced', { ...at('03:00:30'), ...fencing });
  service.append('service-back', 'shop is running again', recovery('shop', '03:00:31', 1, 31_000, false));
  const mail = { resource: 'mail', node: 'beta' };
  const failure = {
    code: 'resource-failed',
    parameters: { ...mail, operation: 'monitor', status: 'done', exitCode: 7, exitReason: '', isManaged: true },
  };
  service.append('failure', 'mail failed on beta', { ...at('05:00:00'), ...mail, ...failure });
  service.append('service-back', 'mail is running again', { ...mail, ...recovery('mail', '05:00:02', 6, 2000, true) });
  await fixture.startApi();
});
afterAll(() => fixture.remove());

it('prints one line per outage, and one outage with its errors folded', async () => {
  const [list, detail] = [await fixture.ask('outages'), await fixture.ask('outages', '1')];
  await expect(`${list.stdout}\n${detail.stdout}`).toMatchFileSnapshot('golden/outages.txt');
});

it('shows the whole cause of each outage on a narrow terminal', () => {
  const incidents = fixture.service.history([]).incidents({ only: 'outages' });
  const lines = outageTable(incidents, at('06:00:00').at, { styles: plainStyles, columns: 44, isInteractive: true });
  expect(lines.filter((line) => line.length > 44)).toEqual([]);
  expect(incidents.map(({ cause }) => lines.join('').replaceAll(/ +/g, ' ').includes(cause.message))).toEqual([
    true,
    true,
  ]);
});

it('does not list an uncertain outage as a fact', async () => {
  const history = fixture.service.history([]);
  const incidents = history.incidents({ only: 'outages' }).map((each) => ({
    ...each,
    outage: each.outage && { ...each.outage, endedAt: null, certain: each.id !== 1 },
  }));
  const spy = vi.spyOn(fixture.service, 'history').mockReturnValue({ ...history, incidents: () => incidents });
  onTestFinished(() => spy.mockRestore());
  expect((await fixture.ask('outages')).stdout).toMatch(/may be down +shop.*\n.*ongoing +mail/);
});

it.each([
  ['events --node alpha --until 2026-01-01T03:00:10', [1, 2]],
  ['events --resource mail --since 6', [7]],
  ['events --follow --until 2026-01-01T03:00:05', [1]],
  ['outages --resource mail', [6]],
  ['outages --node alpha', [1]],
  ['outages --since 2026-01-01T03:00:15 --until 2026-01-01T04:00', [1]],
  ['outages --since 2026-01-02', []],
])('filters with %s', async (line, expected) => {
  const { code, stdout } = await fixture.ask(...line.split(' '), '--json');
  expect([code, numbersIn(stdout.split('\n'))]).toEqual([0, expected]);
});

it('reads times in the time zone in which it prints them', async () => {
  vi.stubEnv('TZ', 'Asia/Tokyo');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await fixture.ask('events', '--since', '14:00', '--until', '14:00:01')).stdout).toMatch(
    /^ +6 +14:00:00.*\n$/,
  );
});

it.each([
  ['events --follow --node alpah', 'Did you mean alpha?'],
  ['outages --resource mial', 'Did you mean mail?'],
  ['events --until 2026-02-30', 'Invalid value for --until'],
  ['events --since 1h --until 2h', '--since 1h is later than --until 2h'],
  ['outages shop', 'Invalid outage ID'],
  ['outages 99', 'No stored incident'],
])('refuses %s', async (line, words) => {
  const { code, stderr } = await fixture.ask(...line.split(' '));
  expect([code > 0, stderr]).toEqual([true, expect.stringContaining(words)]);
});

it('filters the events that it follows', async () => {
  const following = fixture.watch('events', '--follow', '--json', '--resource', 'mail');
  await expect.poll(following.lineCount, { timeout: 60_000 }).toBe(2);
  for (let count = 0; count < 150; count++) fixture.service.append('settled', 'the cluster has settled');
  const { seq } = fixture.service.append('failure', 'mail failed on beta', { resource: 'mail' });
  await expect.poll(() => numbersIn(following.lines()), { timeout: 20_000 }).toEqual([6, 7, seq]);
  await following.interrupt();
});
