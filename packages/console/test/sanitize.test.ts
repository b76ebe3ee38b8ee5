/** Tests that untrusted text in API responses is sanitized for display. */
import { expect, it } from 'vitest';
import { parseSanitized } from '../src/model/sanitize.ts';

const TURNED = 'start failed:\u202edekrow ti\u202c\u0007\n\u200b<b>';

it('removes invisible characters from strings at any depth', () => {
  const reported = { message: TURNED, failures: [{ reason: TURNED, count: 2 }], node: null };
  const shown = 'start failed: dekrow ti <b>';
  expect(parseSanitized(JSON.stringify(reported))).toEqual({
    message: shown,
    failures: [{ reason: shown, count: 2 }],
    node: null,
  });
});

it('leaves the configuration text unchanged', () => {
  const edition = { version: 3, document: 'cluster: nyx\n# \u202e\n' };
  expect(parseSanitized(JSON.stringify(edition))).toEqual(edition);
});
