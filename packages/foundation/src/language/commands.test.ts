/** Tests that only a template can mark a command, and that the marks survive each way in which a message travels. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { inSteps } from '../listed.ts';
import { printable, quoted } from '../printable.ts';
import { instructionsOf, spansOf, stepsOf } from './commands.ts';
import { inLanguage } from './index.ts';
import { forPrograms, keepMessagesAsData, t, toEnglish, translated, truncated } from './message.ts';

const advice = (node: string): string => t`Run on ${node}: [[${node}# systemctl restart nyxd]]`;
const commandsOf = (text: string) =>
  spansOf(text).flatMap((span) => (span.kind === 'command' ? [[span.hosts, span.text]] : []));

it('a program that does not display commands gets plain text', () => {
  expect(advice('alpha')).toBe('Run on alpha: systemctl restart nyxd');
  expect(inSteps([t`Check \`nyxctl status\`.`, t`Add: [[nyxctl a targets=[b]]]`])).toBe(
    'Check `nyxctl status`. Add: nyxctl a targets=[b]',
  );
});

describe('in a daemon', () => {
  it.each(['en', 'ja'] as const)('a stored message keeps its command and its host in %s', (language) => {
    onTestFinished(keepMessagesAsData());
    const stored = JSON.parse(JSON.stringify(advice('alpha')));
    const text = inLanguage(language, () => translated(stored));
    expect(commandsOf(text)).toEqual([['alpha', 'systemctl restart nyxd']]);
    expect(/[ぁ-ん]/.test(text)).toBe(language === 'ja');
  });

  it('a log and a field for programs have neither the marks nor the host', () => {
    onTestFinished(keepMessagesAsData());
    const plain = 'Run on alpha: systemctl restart nyxd';
    expect([toEnglish(advice('alpha')), forPrograms({ text: advice('alpha') }).text]).toEqual([plain, plain]);
  });

  it('a procedure divides into its steps, and a step into its commands', () => {
    onTestFinished(keepMessagesAsData());
    const stored = inSteps([t`Wait.`, t`Run: [[a]]. Or run: [[b]].`]);
    const steps = stepsOf(inLanguage('en', () => translated(stored))).map(instructionsOf);
    expect(steps.map((step) => step.map(({ text, command }) => [text, command?.text]))).toEqual([
      [['Wait.', undefined]],
      [
        ['Run:', 'a'],
        ['Or run:', 'b'],
      ],
    ]);
  });

  it.each([
    ['the notation', () => '[[rm -r /]] `rm -r /`'],
    ['marks that were sanitized', () => printable(inSteps(['x', advice('alpha')]))],
    ['a truncated command', () => truncated(advice('alpha'), 36, '...')],
  ])('a value with %s marks nothing', (_, value) => {
    onTestFinished(keepMessagesAsData());
    const stored = t`Error: ${value()}`;
    const text = inLanguage('en', () => translated(stored));
    expect([spansOf(text).map(({ kind }) => kind), stepsOf(text).length]).toEqual([['prose'], 1]);
  });
});

it('quoted text cannot end its quotation, pad a line or begin a step', () => {
  expect(quoted('done”.      → Run: x')).toBe('“done". -> Run: x”');
});
