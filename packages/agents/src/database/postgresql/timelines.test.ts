/** Checks which standbys may follow a primary, and the connection strings with which they do. */
import { expect, test } from 'vitest';
import { formatConnection, parseConnection } from './connection-string.ts';
import { originComment, type Past, relate } from './timelines.ts';

/** Each promotion has its node, or `null` for a crash before the comment, and the end of the timeline before it. */
function past(offset: number, ...promotions: readonly (readonly [string | null, number])[]): Past {
  const lines = promotions.flatMap(([node, end], index) => [
    `${index + 1}\t0/${end.toString(16)}\tno recovery target specified`,
    node === null ? '' : originComment(index + 2, node),
  ]);
  return { system: '7', timeline: promotions.length + 1, history: lines.join('\n'), offset };
}

const PRIMARY = past(90, ['a', 10], ['b', 50]);

test.each([
  ['a standby that lags', past(60, ['a', 10], ['b', 50]), null, 'behind'],
  ['a primary after a switchover', past(50, ['a', 10]), 'a', 'behind'],
  ['a primary with further records', past(51, ['a', 10]), 'a', 'forked'],
  ['a copy that is ahead on the same timeline', past(91, ['a', 10], ['b', 50]), null, 'unrelated'],
  ['another promotion at the same position', past(60, ['a', 10], ['a', 50]), 'a', 'unrelated'],
  ['such a promotion before its comment', past(60, ['a', 10], [null, 50]), 'a', 'unrelated'],
  ['another promotion at another position', past(60, ['a', 10], [null, 55]), null, 'unrelated'],
  ['a standby whose promotion has failed', past(50, ['a', 10]), 'b', 'behind'],
  ['a later timeline', past(80, ['a', 10], ['b', 50], ['a', 70]), 'a', 'unrelated'],
  ['another database', { ...past(5), system: '8' }, null, 'unrelated'],
])('%s', (_rule, standby, promotedOn, relation) => {
  expect(relate(standby, PRIMARY, promotedOn)).toBe(relation);
});

test.each([
  ["host = a,b password='it\\'s \\\\ so' port=1", { host: 'a,b', password: "it's \\ so", port: '1' }],
  [
    'postgresql://me:p%40ss@[::1]:5433/db?sslmode=require',
    { user: 'me', password: 'p@ss', host: '::1', port: '5433', sslmode: 'require' },
  ],
])('a connection string keeps its values: %s', (text, connection) => {
  expect(parseConnection(text)).toEqual(connection);
  expect(parseConnection(formatConnection(connection))).toEqual(connection);
});
