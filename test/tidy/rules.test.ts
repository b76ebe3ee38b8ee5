/** Checks that each repository rule reports real violations and accepts similar code that is valid. */
import { describe, expect, test } from 'vitest';
import { repositoryFile } from './repository.ts';
import { importCycles } from './rules/import-cycles.ts';
import { RULES } from './rules/index.ts';

const CORE = 'packages/membership/src/core/ring/gather.ts';
const CONTROLLER = 'packages/crm/src/member/a.ts';
const HISTORY = 'packages/simulator/src/history/a.ts';
const REPLICA = 'packages/crm/src/replicated/apply/a.ts';
const SHELL = 'packages/membership/src/io/ring.ts';
const TEST = 'packages/membership/src/core/ring/gather.test.ts';
const AGENT = 'packages/agents/src/builtin/a.ts';
const up = (levels: number): string => '../'.repeat(levels);
const lines = (count: number): string => 'x();\n'.repeat(count);

type Case = readonly [rule: string, what: string, path: string, text: string, line?: number];

/** Converts the cases to objects, so that test titles can refer to their fields by name. */
const asObjects = (cases: readonly Case[]) =>
  cases.map(([rule, what, path, text, line = 1]) => ({ rule, what, path, text, line }));

const CAUGHT: readonly Case[] = [
  ['outside-paths', 'a path from the file', 'test/a.ts', `resolve(import.meta.dirname, '${up(2)}cases');`],
  ['outside-paths', 'a path in parts', 'test/a.ts', "join(import.meta.dirname, '..', '..', 'cases');"],
  ['outside-paths', 'a path from the root', TEST, `join(root, '${up(1)}cases');`],
  ['outside-paths', 'a URL', 'test/a.ts', `new URL('${up(2)}cases', import.meta.url);`],
  ['outside-paths', 'a path in a shell script', '.ci/run', `cd "$(dirname "$0")/${up(2)}cases"`],
  ['untranslated', 'a sentence without the tag', 'packages/crm/src/status/a.ts', "x = 'no node is online';"],
  ['untranslated', 'a fragment inside a message', 'packages/crm/src/status/a.ts', `x = t\`it \${'is not online'}\`;`],
  ['name-lists', 'a join inside a message', 'packages/crm/src/status/a.ts', `x = t\`lost: \${all.join(', ')}\`;`],
  ['message-catalog', 'a sentence in the state machine', REPLICA, "x.reason = 'no node is online';"],
  ['message-catalog', 'a sentence with parameters', REPLICA, `x.reason = \`\${node} is lost\`;`],
  ['import-table', 'an import of a forbidden package', 'packages/crm/src/a.ts', "import { run } from '@nyx/agents';"],
  [
    'import-table',
    'a type import of a forbidden package',
    'packages/agents/src/a.ts',
    "import type { X } from '@nyx/crm';",
  ],
  [
    'import-table',
    'an import of membership beyond its client',
    'packages/crm/src/a.ts',
    "import { x } from '@nyx/membership';",
  ],
  ['import-table', 'a re-export of crm beyond its contract', 'packages/api/src/a.ts', "export { x } from '@nyx/crm';"],
  [
    'import-table',
    'an import of I/O code in the simulator',
    'packages/simulator/src/a.ts',
    "import { x } from '@nyx/membership';",
  ],
  [
    'import-table',
    'a relative import from another package',
    'packages/crm/src/a.ts',
    "import { x } from '../../agents/src/x.ts';",
  ],
  ['import-table', 'planning in replicated code', REPLICA, "import { schedule } from '@nyx/scheduler';"],
  ['import-table', 'the scheduler in the history checker', HISTORY, "import '@nyx/scheduler';"],
  ['import-table', 'the simulator in the history checker', HISTORY, "import '../managed/a.ts';"],
  ['import-table', 'a dynamic import', 'packages/crm/src/a.ts', "\nconst x = import('@nyx/agents');", 2],
  ['import-table', 'an import() type', 'packages/crm/src/a.ts', "type X = import('@nyx/agents').X;"],
  ['layers', 'a status view in replicated code', REPLICA, "import type { X } from '../../status/a.ts';"],
  ['layers', 'a handler in the state', 'packages/crm/src/replicated/state/a.ts', "import '../apply/a.ts';"],
  [
    'layers',
    'a decision that reads events',
    'packages/crm/src/dc/a.ts',
    "import '../replicated/reporting/journal.ts';",
  ],
  ['layers', 'a decision that reads incidents', 'packages/crm/src/dc/a.ts', "import '../health/services.ts';"],
  ['lazy-events', 'an event that a call builds', REPLICA, 'writeEntry(state, writer, { ...eventOf(step) });'],
  ['layers', 'a file above its folders', 'packages/crm/src/dc/planning/a.ts', "import '../cycle.ts';"],
  ['layers', 'a folder that is not in the table', 'packages/crm/src/shared/a.ts', 'x();'],
  ['core-rule', 'a Node.js module', CORE, "import { readFileSync } from 'node:fs';"],
  ['core-rule', 'a library with side effects', CORE, "import pino from 'pino';"],
  ['core-rule', 'an import of I/O code', CORE, "import { send } from '../../io/ring.ts';"],
  ['core-rule', 'the wall clock', CORE, 'const now = 1;\nconst then = Date.now();', 2],
  ['core-rule', 'a new date', 'packages/crm/src/member/a.ts', 'const then = new Date(0);'],
  ['core-rule', 'the clock in the calendar', 'packages/scheduler/src/rules/calendar.ts', 'const now = new Date();'],
  ['core-rule', 'chance', 'packages/scheduler/src/a.ts', 'const lot = Math.random();'],
  ['core-rule', 'a timer', CORE, 'setTimeout(() => {}, 5);'],
  ['core-rule', 'an async function', CORE, 'const f = async () => {};'],
  ['core-rule', 'an await', CORE, 'await x;'],
  ['core-rule', 'a promise as a type', 'packages/config/src/a.ts', 'type X = Promise<number>;'],
  ['core-rule', 'the process global', CORE, 'const { env } = process;'],
  ['core-rule', 'the global object', CORE, 'globalThis.x = 1;'],
  ['core-rule', 'the console', CORE, "console.log('x');"],
  ['core-rule', 'a global in a shorthand property', CORE, 'const clock = { performance };'],
  ['blocking-io', 'a file read by an agent', AGENT, "import { readFile } from 'node:fs/promises';"],
  ['blocking-io', 'a synchronous call', 'packages/agents/src/host/host-files.ts', 'fs.statSync(path);'],
  ['blocking-io', 'a synchronous child process', 'packages/agents/src/io/pipe-pool.ts', "execFileSync('mkfifo');"],
  ['file-creation', 'a renamed writer', SHELL, "import { writeFile as put } from 'node:fs/promises';"],
  ['file-creation', 'the whole module', SHELL, "import * as fs from 'node:fs';"],
  ['file-creation', 'a dynamic import', SHELL, "import('node:fs');"],
  ['file-creation', 'an open for writing', SHELL, "import { openSync } from 'node:fs'; openSync(path, 'a');"],
  ['text-decoding', 'a lenient read', 'packages/cli/src/arguments/a.ts', "readFileSync(0, 'utf8');"],
  ['test-names', 'a row that is named by its index', TEST, "it.each(rows)('row %# holds', check);"],
  ['sizes', 'a long function', SHELL, `const a = 1;\nfunction f() {\n${lines(70)}}\n`, 2],
  ['sizes', 'a long arrow function', SHELL, `const f = () => {\n${lines(69)}};\n`],
  ['sizes', 'a long file', SHELL, lines(1001), 1001],
  ['retired-terms', 'a forbidden word in a function name', SHELL, 'function electLeader() {}'],
  ['retired-terms', 'a function name', SHELL, 'function putInForce() {}'],
  ['retired-terms', 'a private field', SHELL, 'class A {\n  #patienceMs = 1;\n}', 2],
  ['retired-terms', 'a message', SHELL, "throw new Error('the node is isolated');"],
  ['retired-terms', 'a message of the controller', CONTROLLER, `log(\`\${node} is in charge\`);`],
  ['retired-terms', 'a comment', SHELL, '/**\n * Probes anew.\n */', 2],
  ['retired-terms', 'a document', 'docs/a.md', '# A\n\nAsk the management board.', 3],
  ['retired-terms', 'a file name', 'packages/api/src/seats.ts', 'x();'],
  ['retired-terms', 'a forbidden word in a parameter', SHELL, 'function f(masterNode: string) {}'],
  [
    'retired-terms',
    'a forbidden word in a property of a type',
    SHELL,
    'interface A {\n  slaves: string;\n  slave: string;\n}',
    3,
  ],
  ['retired-terms', 'a forbidden word in a destructured variable', SHELL, 'const { x: stonithDevice } = y;'],
  ['retired-terms', 'a forbidden word in a file name', 'packages/crm/src/string-utils.ts', 'x();'],
  ['file-names', 'capitals', 'packages/crm/src/myFile.ts', 'x();'],
  ['file-names', 'underscores in a folder', 'packages/crm/src/my_folder/a.ts', 'x();'],
  ['stray-files', 'an unknown file in the root directory', 'notes.md', 'x'],
  ['stray-files', 'a script outside src', 'packages/crm/try.ts', 'x();'],
  ['stray-files', 'a backup file from a merge', 'packages/crm/src/a.ts.orig', 'x'],
  ['stray-files', 'an empty file', 'packages/crm/src/a.ts', '\n'],
  ['tests-without-time', 'a timer', TEST, 'setTimeout(done, 100);'],
  [
    'tests-without-time',
    'an import of timers/promises',
    TEST,
    "import { setTimeout as wait } from 'node:timers/promises';",
  ],
  ['tests-without-time', 'a sleep', TEST, 'x();\nawait sleep(5);', 2],
  [
    'tests-without-time',
    'an asserted duration',
    'packages/agents/test/a.test.ts',
    'expect(result.durationMs).toBeLessThan(100);',
  ],
  [
    'tests-without-time',
    'an asserted difference of clock readings',
    TEST,
    'expect(performance.now() - begin).toBeLessThanOrEqual(5);',
  ],
  ['redirections', 'a redirection in a message', SHELL, 'x = `Run: nyxctl config show > FILE`;'],
  ['redirections', 'a redirection in a guide', 'docs/a.md', 'ssh peer cat key >/etc/nyx/cluster.key'],
  ['leftovers', 'a TODO comment', SHELL, '// TODO: finish'],
  ['leftovers', 'a FIXME in a document', 'docs/a.md', '\n\nFIXME', 3],
  ['leftovers', 'a suppressed check', SHELL, '// @ts-expect-error because\nx();'],
  ['leftovers', 'a focused test', TEST, "test.only('x', () => {});"],
  ['leftovers', 'a skipped suite', TEST, "describe.skip('x', () => {});"],
  ['leftovers', 'a debugger statement', SHELL, 'debugger;'],
  ['leftovers', 'a machine-specific path', SHELL, "const path = '/home/nyx/key';"],
];

const ACCEPTED: readonly Case[] = [
  ['outside-paths', 'the root of the checkout', 'test/a.ts', "join(import.meta.dirname, '..');"],
  ['untranslated', 'a tagged sentence', 'packages/crm/src/status/a.ts', 'x = () => t`no node is online`;'],
  ['untranslated', 'a log line', 'packages/api/src/server/a.ts', "log.log('info', 'no node is online');"],
  ['name-lists', 'a join for a program', 'packages/crm/src/status/a.ts', "x = all.join(', ');"],
  ['message-catalog', 'an assertion', REPLICA, "assert(x, 'a node must be online');"],
  ['message-catalog', 'the description of a state', REPLICA, "x = { description: 'The node is lost.' };"],
  [
    'import-table',
    'an import that the table allows',
    'packages/crm/src/a.ts',
    "import { x } from '@nyx/membership/client';",
  ],
  ['import-table', 'any import in a test', 'packages/crm/test/a.test.ts', "import { x } from '@nyx/agents';"],
  [
    'import-table',
    'a type import of membership in the simulator',
    'packages/simulator/src/a.ts',
    "import type { X } from '@nyx/membership';",
  ],
  ['layers', 'an import from below', REPLICA, "import '../state/a.ts'; import '../../reporting/a.ts';"],
  ['core-rule', 'a given time in the calendar', 'packages/scheduler/src/rules/calendar.ts', 'const a = new Date(0);'],
  ['core-rule', 'a clock in I/O code', SHELL, 'const now = Date.now();'],
  ['core-rule', 'a clock in a test of core code', TEST, 'const now = Date.now();'],
  ['core-rule', 'a member named like a global', CORE, 'const x = node.process; const y = { process: 1 };'],
  ['core-rule', 'a parameter named like a global', CORE, 'const f = (process: string) => process;'],
  ['core-rule', 'a type member named like a global', CORE, 'interface A { process: string; fetch(): void }'],
  ['core-rule', 'a global mentioned in a comment or string', CORE, "// Date.now()\nconst x = 'Promise';"],
  ['core-rule', 'a library without side effects', 'packages/crm/src/member/a.ts', "import { setup } from 'xstate';"],
  ['blocking-io', 'a type import from node:fs', AGENT, "import type { Stats } from 'node:fs';"],
  [
    'blocking-io',
    'a read from an in-memory file system',
    'packages/agents/src/host/kernel-files.ts',
    'readFileSync(path);',
  ],
  ['file-creation', 'an open for reading', SHELL, "import { openSync } from 'node:fs'; openSync(path, 'r');"],
  ['sizes', 'a function of 70 lines', SHELL, `function f() {\n${lines(68)}}\n`],
  ['sizes', 'a long test', TEST, `test('x', () => {\n${lines(1200)}});\n`],
  [
    'retired-terms',
    'a forbidden word inside a longer word',
    SHELL,
    'const mastered = 1; const utility = 2; const released = 3;',
  ],
  [
    'retired-terms',
    'a retired term inside a longer word',
    SHELL,
    "const history = 'see the dashboard for recommended settings';",
  ],
  ['retired-terms', 'a stored key', SHELL, "const key = 'isolation-patience'; // Converts `patience`."],
  ['retired-terms', 'a forbidden word in a string', SHELL, "const key = 'OCF_RESKEY_CRM_meta_master_max';"],
  ['retired-terms', 'a name that is declared elsewhere', SHELL, 'x.master = y.slave;'],
  [
    'retired-terms',
    'a Pacemaker term in the CIB parser',
    'packages/scheduler/src/cib/fencing.ts',
    'const stonithClass = 1;',
  ],
  ['file-names', 'kebab-case', 'packages/crm/src/read-shape.test.ts', 'x();'],
  ['file-names', 'a conventional name', 'README.md', 'x'],
  ['stray-files', 'a source file in src', 'packages/crm/src/a.ts', 'x();'],
  ['tests-without-time', 'a configured duration', TEST, 'expect(configuration.timeoutMs).toBe(5);'],
  ['tests-without-time', 'virtual time', TEST, 'expect(tookMs).toBeLessThan(100);'],
  [
    'retired-terms',
    'a key in a translation table',
    SHELL,
    "const roles = { master: 'Promoted', Slave: 'Unpromoted' };",
  ],
  ['retired-terms', 'an operating system term', SHELL, 'const isSessionLeader = 1;'],
  ['tests-without-time', 'a timer outside of tests', 'tools/lab/deadline.ts', 'setTimeout(done, 100);'],
  ['leftovers', 'a standard system path', SHELL, "const path = '/etc/nyx/nyx.yaml';"],
  ['leftovers', 'a conditionally skipped test', TEST, "test.skipIf(!root)('x', () => {});"],
];

const named = (rule: string) => RULES[rule] ?? (() => []);

describe('each rule', () => {
  test.each(asObjects(CAUGHT))('$rule reports $what', ({ rule, path, text, line }) => {
    const [violation, ...others] = named(rule)(repositoryFile(path, text));
    expect(violation).toMatchObject({ path, line, rule });
    expect(violation?.remedy).toMatch(/^[A-Z].*\.$/);
    expect(others.filter((other) => other.line !== line)).toEqual([]);
  });

  test.each(asObjects(ACCEPTED))('$rule accepts $what', ({ rule, path, text }) => {
    expect(named(rule)(repositoryFile(path, text))).toEqual([]);
  });

  test('import-cycles reports a cycle once, including type imports and re-exports, and accepts acyclic imports', () => {
    const cycle = [
      repositoryFile('packages/crm/src/a.ts', "import { z } from './z.ts';\nimport type { B } from './b.ts';"),
      repositoryFile('packages/crm/src/b.ts', "export { c } from './inner/c.ts';"),
      repositoryFile('packages/crm/src/inner/c.ts', "import { a } from '../a.ts';"),
      repositoryFile('packages/crm/src/z.ts', "import { x } from '@nyx/foundation';"),
    ];
    expect(importCycles(cycle)).toMatchObject([{ path: 'packages/crm/src/a.ts', line: 2, rule: 'import-cycles' }]);
    expect(importCycles(cycle.slice(0, 2))).toEqual([]);
  });

  test('every rule has a test case that it reports', () => {
    expect(Object.keys(RULES).filter((rule) => !CAUGHT.some(([caught]) => caught === rule))).toEqual([]);
  });
});
