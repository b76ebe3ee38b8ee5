/** Date rules keep the hours that they have under Pacemaker. */
import { expect, it } from 'vitest';
import { importCluster } from '../src/index.ts';
import { filesOf, NOW_MS, primitive } from './old-cluster.ts';

function importRule(attributes: string, content: string, assumed: boolean) {
  const expression = `<date_expression id="when" ${attributes}>${content}</date_expression>`;
  const files = filesOf({
    options: { 'stonith-enabled': 'false' },
    resources: primitive('app', 'ocf:heartbeat:Dummy'),
    constraints: `<rsc_location id="l" rsc="app"><rule id="r" score="-INFINITY">${expression}</rule></rsc_location>`,
  });
  const timeZone = { name: 'Asia/Tokyo', assumed };
  const { document, account } = importCluster({ ...files, beside: false, nowMs: NOW_MS, timeZone });
  return { document, reasons: account.findings.flatMap(({ what, reason }) => (what.includes('when') ? [reason] : [])) };
}

// crm_simulate 2.1.5 reads a time without an offset as local time, and a date without a time as midnight UTC.
it.each([
  ['operation="date_spec"', '<date_spec id="s" hours="9-16"/>', 'avoid: hours 9-16', true],
  ['operation="gt" start="2030-01-31 12:00:00"', '', 'after 2030-01-31T12:00:00', true],
  ['operation="in_range" start="2030-01-31T12:00:00"', '<duration id="d" hours="12"/>', 'until 2030-02-01', true],
  [
    'operation="in_range" start="2030-03-01 00:00 +09:00"',
    '<duration id="d" months="1"/>',
    'until 2030-03-31T15:00:00Z',
    false,
  ],
  ['operation="gt" start="2030-01-31"', '', 'after 2030-01-31T00:00:00Z', false],
  ['operation="lt" end="2030-01-31 12:00:00 +01:00"', '', 'before 2030-01-31T11:00:00Z', false],
])('imports %s%s as "%s", with a time zone: %s', (attributes, content, condition, needsZone) => {
  const named = importRule(attributes, content, false);
  expect(named.document).toMatch(new RegExp(`${condition}"?[,\\n]`));
  expect(named.document.includes('time-zone: Asia/Tokyo')).toBe(needsZone);
  expect(named.reasons).toEqual([]);
  const assumed = importRule(attributes, content, true);
  expect(assumed.reasons).toEqual(needsZone ? [expect.stringContaining('assumes Asia/Tokyo')] : []);
});
