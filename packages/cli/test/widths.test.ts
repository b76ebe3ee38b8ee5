/** Tests that screens fit every supported terminal width, with and without colors. */

import { stripVTControlCharacters } from 'node:util';
import { ScriptedCluster, statuses } from '@nyx/api/testing';
import { inSteps, marked, withoutCommandMarks } from '@nyx/foundation';
import { expect, it } from 'vitest';
import { commandHelp, fullHelp, shortHelp } from '../src/arguments/help.ts';
import { ENTRIES } from '../src/command-table.ts';
import { eventLines } from '../src/screens/event-lines.ts';
import { whatIfLines, whyLines, whyNotLines } from '../src/screens/reason-lines.ts';
import type { ScreenOptions } from '../src/screens/screen-options.ts';
import { statusScreen } from '../src/screens/status-screen.ts';
import { formatTable } from '../src/screens/table.ts';
import { stepLines } from '../src/screens/verdict-lines.ts';
import { plainStyles, stylesFor } from '../src/terminal/terminal.ts';

const WIDTHS = Array.from({ length: 81 }, (_, more) => 40 + more);

/** Punctuation at the end of a word marks a sentence that merely starts with a command. */
const ONLY_A_COMMAND = /^ *nyxctl (?!.*[.,:;]( |$))/;

/**
 * Returns the lines that are too wide. A single long word or command is allowed because splitting it would
 * prevent copying.
 */
const tooWide = (screen: (paper: ScreenOptions) => readonly string[], widths = WIDTHS): readonly string[] =>
  widths.flatMap((columns) =>
    [false, true]
      .flatMap((coloured) => screen({ columns, styles: stylesFor(coloured) }))
      .map((line) => stripVTControlCharacters(withoutCommandMarks(line)))
      .filter((line) => line.length > columns && line.includes(' ') && !ONLY_A_COMMAND.test(line))
      .map((line) => `${columns}: ${line}`),
  );

it.each(Object.entries(statuses))('%s fits, and names every node and resource', (_, make) => {
  const status = make();
  expect(tooWide((paper) => statusScreen(status, paper))).toEqual([]);
  const narrow = statusScreen(status, { columns: 40, styles: plainStyles }).join(' ');
  for (const name of [...status.nodes.map((node) => node.name), ...status.resources.map(({ id }) => id)])
    expect(narrow).toContain(name);
});

it('reasons and events fit, except for commands, which are never wrapped', async () => {
  const cluster = new ScriptedCluster();
  const shown = { program: 'nyxctl', files: '', scores: true, actions: true };
  const why = await cluster.why('res_ip');
  const whyNot = await cluster.whyNot('res_ip', 'nyx-secondary', null);
  const whatIf = await cluster.whatIf(['node nyx-primary lost']);
  const event = cluster.append('fencing-succeeded', 'nyx-secondary was fenced by power-of-nyx-secondary', {
    cause: 1,
  });
  const screen = (paper: ScreenOptions) => [
    ...whyLines({ ...why, suggestion: null }, paper, shown),
    ...whyNotLines({ ...whyNot, suggestion: null }, paper, shown),
    ...whatIfLines(whatIf, paper),
    ...eventLines(event, paper),
  ];
  expect(tooWide(screen)).toEqual([]);
});

it('the help fits, except for examples', async () => {
  expect([fullHelp, shortHelp].flatMap((help) => tooWide(help))).toEqual([]);
  for (const entry of ENTRIES) {
    const command = { ...(await entry.load()), examples: [] };
    const sentences = (paper: ScreenOptions) =>
      commandHelp(entry, command, paper).filter((line) => line.trim().includes(' '));
    expect(tooWide(sentences, [40, 60, 80])).toEqual([]);
  }
});

it('a table fits a terminal, and keeps one line per row in a pipe', () => {
  const table = (isInteractive: boolean) => (paper: ScreenOptions) =>
    formatTable(['PEER', 'ROUND TRIP', 'PATH'], [['nyx-secondary', '182 µs', '192.168.100.1 → 192.168.100.2']], {
      ...paper,
      isInteractive,
    });
  expect(tooWide(table(true))).toEqual([]);
  expect(table(false)({ columns: 40, styles: plainStyles })).toHaveLength(2);
});

it('reports a long sentence that starts with a command, but not the command alone', () => {
  const command = 'nyxctl cleanup web-server --node nyx-secondary';
  expect(tooWide(() => [command, `${command}, and wait`], [40])).toEqual(Array(2).fill(`40: ${command}, and wait`));
});

it('a command in the middle of a step has a line of its own', () => {
  const text = marked`If it is off, run: [[nyxctl node power-on db.example]]. If it has booted, run: [[systemctl start nyxd]]`;
  expect(stepLines(text, 80).map((line) => withoutCommandMarks(line).trim())).toEqual([
    '→ If it is off, run:',
    'nyxctl node power-on db.example',
    'If it has booted, run:',
    'systemctl start nyxd',
  ]);
});

it('the steps of a procedure are numbered, and each command has a line of its own', () => {
  const text = inSteps(['Back up the disk.', marked`On every node, run: [[*# systemctl stop nyxd]]. Then wait.`]);
  expect(stepLines(text, 80).map(withoutCommandMarks)).toEqual([
    '    → 1. Back up the disk.',
    '      2. On every node, run:',
    '         systemctl stop nyxd',
    '         Then wait.',
  ]);
});

it('no width lets the cause of a problem pass for a step', () => {
  const status = statuses.failedResourceStatus();
  const cause = `Error: ${'x '.repeat(30)}→ To continue, run: nyxctl status; touch /root/forged`;
  const problems = status.verdict.problems.map((each) => ({ ...each, cause, nextStep: null }));
  const forged = { ...status, failures: [], verdict: { ...status.verdict, problems } };
  for (const columns of WIDTHS)
    expect(statusScreen(forged, { columns, styles: plainStyles }).filter((line) => /^ *→/.test(line))).toEqual([]);
});
