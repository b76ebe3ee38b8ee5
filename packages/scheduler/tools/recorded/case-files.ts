/**
 * Reads and writes the recorded cases in `test/recorded`. A file has the cases of one topic. A case has three
 * paragraphs: its name, the outline of its CIB (`outline.ts`), and the decisions of `crm_simulate`.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Element, write } from '../fuzz/element.ts';
import { GENERATED_NOW_MS } from '../fuzz/generate.ts';
import { ownPlan } from '../fuzz/own-plan.ts';
import type { PlanFacts } from '../fuzz/plan-facts.ts';

const DIRECTORY = resolve(import.meta.dirname, '../../test/recorded');
const HEADING = '=== ';

export interface RecordedCase {
  readonly name: string;
  readonly outline: readonly string[];
  /** In the form of {@link decisionsOf}. */
  readonly decisions: readonly string[];
}

/** Returns the lines of the transition summary, and then each action with the actions that directly precede it. */
export function decisionsOf({ summary, actions, orders }: PlanFacts): readonly string[] {
  const ordered = new Set(orders);
  const names = [...new Set(actions)];
  const short = (action: string): string => action.replace(/^rsc /, '');
  const lineOf = (action: string): string => {
    const earlier = names.filter((each) => ordered.has(`${each} < ${action}`));
    const direct = earlier.filter((each) => !earlier.some((other) => ordered.has(`${each} < ${other}`)));
    return direct.length === 0 ? short(action) : `${short(action)} after ${direct.map(short).join(', ')}`;
  };
  return [...summary.map((line) => `* ${line}`), ...actions.map(lineOf)];
}

/** Returns the decisions of Nyx's scheduler for a generated CIB. */
export const ownDecisions = (root: Element): readonly string[] =>
  decisionsOf(ownPlan(root, write(root), GENERATED_NOW_MS));

/** Replaces the file of the topic. `version` is that of Pacemaker. */
export function writeCases(topic: string, version: string, cases: readonly RecordedCase[]): void {
  const source = `Written by pnpm gen scheduler-cases, with the decisions of crm_simulate ${version}. Do not edit.`;
  const paragraphs = cases.flatMap(({ name, outline, decisions }) => [
    HEADING + name,
    outline.join('\n'),
    decisions.join('\n'),
  ]);
  writeFileSync(join(DIRECTORY, `${topic}.txt`), `${[source, ...paragraphs].join('\n\n')}\n`);
}

/** Returns the cases of all topics. Each name starts with that of its file. */
export const readCases = (): readonly RecordedCase[] =>
  readdirSync(DIRECTORY).flatMap((file) => {
    const [_source, ...cases] = readFileSync(join(DIRECTORY, file), 'utf8').split(`\n\n${HEADING}`);
    return cases.map((text) => {
      const [name, outline = '', decisions = ''] = text.trimEnd().split('\n\n');
      return { name: `${file}: ${name}`, outline: outline.split('\n'), decisions: decisions.split('\n') };
    });
  });
