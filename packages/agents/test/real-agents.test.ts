import { expect, test } from 'vitest';
import { ownNamespaces, runSession } from './own-namespaces.ts';

const SESSION = new URL('./real-agents-session.ts', import.meta.url).pathname;
const DEADLINE_MS = 240_000;

const namespaces = ownNamespaces();
if (typeof namespaces === 'string') console.log(`skipping the tests of Debian's agents: ${namespaces}`);

test.skipIf(typeof namespaces === 'string')(
  'IPaddr2, Route, Filesystem and nginx follow the OCF lifecycle, and kernel events detect their failures',
  { timeout: DEADLINE_MS },
  async () => {
    const { lines, stderr, status, hasGroups } = await runSession(
      namespaces as readonly string[],
      SESSION,
      DEADLINE_MS,
    );
    const lifecycle = (type: string, whileStarted: [string, unknown][]): [string, unknown][] => [
      [`${type} monitor`, 7],
      [`${type} start`, 0],
      [`${type} start`, 0],
      [`${type} monitor`, 0],
      ...whileStarted,
      [`${type} stop`, 0],
      [`${type} stop`, 0],
      [`${type} monitor`, 7],
    ];
    const death = (type: string, isNoticed = true): [string, unknown][] => [
      [`${type} detection`, isNoticed ? 'kernel event' : 'monitor interval'],
      [`${type} death`, `${isNoticed ? 'kernel event' : 'interval'} 7`],
    ];
    expect({ lines, stderr, status }).toEqual({
      lines: [
        ...lifecycle('IPaddr2', [['address', true], ...death('IPaddr2')]),
        ...lifecycle('Route', []),
        ...lifecycle('Filesystem', [['mounted', true], ['Filesystem monitor', 0], ...death('Filesystem')]),
        ...lifecycle('nginx', [['page', 'served\n'], ...death('nginx', hasGroups)]),
        ['agents without metadata', expect.any(Array)],
      ],
      stderr: '',
      status: 0,
    });
  },
);
