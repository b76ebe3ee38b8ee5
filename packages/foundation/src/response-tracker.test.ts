import { expect, test } from 'vitest';
import { type ResponseReport, ResponseTracker } from './response-tracker.ts';

/** `.` is a response, `x` a failure, and `!` a response that confirms a recovery. */
function reportsAfter(results: string): readonly ResponseReport[] {
  const reports: ResponseReport[] = [];
  const tracker = new ResponseTracker(0, (report) => reports.push(report));
  for (const [nowMs, result] of [...('.'.repeat(120) + results)].entries())
    tracker.noteResult(
      tracker.noteRequest(nowMs, result === '!' ? nowMs : null),
      result === 'x' ? 'refused' : null,
      nowMs,
    );
  return reports;
}

test.each([
  ['every other request fails', 'x.'.repeat(100), 50],
  ['four of five requests fail', 'xxxxxxxx..'.repeat(20), 80],
  ['few requests fail', 'x.........'.repeat(20), null],
  ['one long outage has ended', `${'x'.repeat(100)}.`, null],
  ['the service has been moved several times', 'xxxxxxxx.!..'.repeat(10), null],
  ['the failures have ended', 'x.'.repeat(100) + '.'.repeat(100), null],
])('the share of failures is right if %s', (_, results, percent) => {
  expect(reportsAfter(results).at(-1)?.failedPercent).toBe(percent);
});

test('a late response to a request from before a recovery does not confirm it', () => {
  const confirmed: unknown[] = [];
  const tracker = new ResponseTracker(0, ({ recoveredMs }) => confirmed.push(recoveredMs));
  for (const request of [tracker.noteRequest(0, null), tracker.noteRequest(2, 1)]) tracker.noteResult(request, null, 3);
  expect(confirmed).toEqual([null, 1]);
});

test('a recovery excuses only the failures before its first response', () => {
  const percents: unknown[] = [];
  const tracker = new ResponseTracker(0, ({ failedPercent }) => percents.push(failedPercent));
  for (let nowMs = 0; nowMs < 100; nowMs++)
    tracker.noteResult(tracker.noteRequest(nowMs, 1), nowMs % 2 ? 'refused' : null, nowMs);
  expect(percents.at(-1)).toBe(50);
});
