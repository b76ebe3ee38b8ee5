/** Tests that the import blocks the agents whose calls Nyx does not answer, as the reference says. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { imported, primitive } from './old-cluster.ts';

const PAGE = readFileSync(join(import.meta.dirname, '../../../docs/reference/agent-programs.md'), 'utf8');
const LISTED = [...PAGE.matchAll(/^\| `(ocf:[\w:-]+)`.*\| (yes|no) \|$/gm)].map(
  ([, agent = '', blocks]) => [agent, blocks === 'yes'] as const,
);

it('finds the table of unsupported calls', () => {
  expect(LISTED).toContainEqual(['ocf:heartbeat:azure-events', true]);
});

it.each([...LISTED, ['ocf:heartbeat:pgsqlms', false] as const])('%s blocks the import: %s', (agent, isBlocking) => {
  const { isComplete, blockers } = imported({ resources: `<clone id="c">${primitive('a', agent)}</clone>` });
  expect(isComplete).toBe(!isBlocking);
  if (isBlocking) expect(blockers).toContain(agent.split(':')[2]);
});
