/** The command lines of the documentation, taken from its pages. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readConfiguration } from '@nyx/crm/configuration';
import { expect, it, onTestFinished } from 'vitest';
import { findCommand, GLOBAL_OPTIONS, splitCommandLine } from '../src/command-line.ts';
import { nyxctlBed } from './nyxctl-bed.ts';

const ROOT = join(import.meta.dirname, '..', '..', '..');
const pageAt = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** The arguments of each line that begins with `nyxctl`, up to a comment, a column of explanations, or what is the shell's. */
const commandLinesIn = (text: string): string[][] =>
  [...text.matchAll(/^\s*nyxctl (\S.*?)(?: {2}| [#>|]|;|$)/gm)].map(([, line = '']) =>
    [...line.matchAll(/(?:[^\s'"]|'[^']*'|"[^"]*")+/g)].map(([word]) => word.replaceAll(/['"]/g, '')),
  );

const LINES = globSync(['README.md', 'docs/**/*.md'], { cwd: ROOT }).flatMap((path) =>
  commandLinesIn(pageAt(path)).map((argv) => ({ path, argv })),
);

it('every command line names a command, with options that it has and as many arguments as it takes', async () => {
  expect(LINES.length).toBeGreaterThan(50);
  for (const { path, argv } of LINES) {
    const fits = async (): Promise<boolean> => {
      const found = findCommand(argv);
      if (found === null) return false;
      const { options, argumentCount } = await found.entry.load();
      const { length } = splitCommandLine(found.rest, { ...GLOBAL_OPTIONS, ...options }).positionals;
      return length >= argumentCount[0] && length <= argumentCount[1];
    };
    expect.soft(await fits().catch(String), `${path}: nyxctl ${argv.join(' ')}`).toBe(true);
  }
});

const DOCUMENT = `cluster: nyx
nodes:
  nyx-primary: { id: 1, links: [12.0.1.1, 10.77.1.1] }
  nyx-secondary: { id: 2, links: [12.0.1.2, 10.77.1.2] }
fencing:
  power: { agent: fence_apc, targets: [nyx-primary, nyx-secondary] }
resources:
  web:
    group:
      page: { agent: ocf:heartbeat:nginx }
  data:
    promotable: { notify: true }
    primitive: { agent: ocf:linbit:drbd, parameters: { drbd_resource: nyx } }
`;

it('the changes without an editor can be typed one after the other, and each leaves a configuration', async () => {
  const bed = nyxctlBed();
  onTestFinished(() => bed.remove());
  const edition = { version: 4, at: '2026-01-01T12:00:00.000Z', by: 'alice', reason: '', origin: 'nyx.yaml' };
  await bed.startApi();
  const blocks = pageAt('docs/nyxctl.md').split('```');
  const lines = commandLinesIn(blocks.find((block) => block.startsWith('\nnyxctl resource add')) ?? '');
  expect(lines.length).toBeGreaterThan(15);
  let document = DOCUMENT;
  for (const argv of lines) {
    bed.service.documents = [{ ...edition, document }];
    expect(await bed.ask(...argv), argv.join(' ')).toMatchObject({ code: 0, stderr: '' });
    const command = bed.service.commands.pop();
    if (command?.type === 'configure') document = command.document;
    expect(readConfiguration(document, 'nyx.yaml'), argv.join(' ')).toMatchObject({ ok: true });
  }
});
