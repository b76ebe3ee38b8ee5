import type { FastifyRequest } from 'fastify';
import { expect, it } from 'vitest';
import { phraseText } from '../../crm/src/reporting/phrases.ts';
import { visibleText } from '../src/server/redaction.ts';

const digest = 'c0ffee'.repeat(10);
const requestOf = (role: string) => ({ principal: { role, credential: { kind: 'token' } } }) as FastifyRequest;

it.each([
  JSON.stringify({ digest }),
  phraseText('files-differ', { files: [{ name: 'a', path: '/a', digest }] }),
  phraseText('created-separately', { members: [{ name: 'a', author: 'a', digest }] }),
  `/var/lib/nyx/manager/diverged/4-${digest.slice(0, 12)}.yaml`,
])('shows the digest in %s only to an administrator', (text) => {
  expect(visibleText(requestOf('administrator'), text)).toContain('c0ffee');
  expect(visibleText(requestOf('operator'), text)).not.toContain('c0ffee');
});
