import { expect, test } from 'vitest';
import { ownNamespaces, runSession } from './own-namespaces.ts';

const SESSION = new URL('./real-agents-session.ts', import.meta.url).pathname;
const DEADLINE_MS = 240_000;

const namespaces = ownNamespaces();
if (typeof namespaces === 'string') console.log(`the agents of Debian are not tried: ${namespaces}`);

test.skipIf(typeof namespaces === 'string')(
  'address, mount and web server live as the contract says, and the kernel tells of their deaths',
  { timeout: DEADLINE_MS },
  async () => {
    const { lines, stderr, status, hasGroups } = await runSession(
      namespaces as readonly string[],
      SESSION,
      DEADLINE_MS,
    );
    const life = (type: string, whileStarted: [string, unknown][]): [string, unknown][] => [
      [`${type} problems`, []],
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
        ...life('IPaddr2', [['address', true], ...death('IPaddr2')]),
        ...life('Filesystem', [['mounted', true], ['Filesystem monitor', 0], ...death('Filesystem')]),
        ...life('nginx', [['page', 'served\n'], ...death('nginx', hasGroups)]),
        ['agents without metadata', expect.any(Array)],
      ],
      stderr: '',
      status: 0,
    });
  },
);
