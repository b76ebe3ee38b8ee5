/**
 * Reads and writes the recorded cases in `test/recorded`. A file has the cases of one topic. A case has three
 * paragraphs: its name, the outline of its CIB (`outline.ts`), and the record of `crm_simulate`. The record has the
 * outcome, in lines that begin with `*`, and then the steps of the first transition with their waits.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { write } from '../fuzz/element.ts';
import { GENERATED_NOW_MS } from '../fuzz/generate.ts';
import type { Input } from '../outcomes/answer.ts';
import type { PacemakerRecord } from '../outcomes/pacemaker.ts';
import { describeSteps, type Step } from '../outcomes/step.ts';
import { expandOutline } from './outline.ts';

const DIRECTORY = resolve(import.meta.dirname, '../../test/recorded');
const HEADING = '=== ';
const FACT = '* ';

export interface RecordedCase {
  readonly name: string;
  readonly outline: readonly string[];
  readonly record: PacemakerRecord;
}

export const inputOf = ({ outline }: RecordedCase): Input => ({
  cib: write(expandOutline(outline)),
  nowMs: GENERATED_NOW_MS,
});

export const caseFiles = (): readonly string[] => readdirSync(DIRECTORY);

/** Replaces the file. `version` is that of Pacemaker. */
export function writeCases(file: string, version: string, cases: readonly RecordedCase[]): void {
  const source = `The last paragraph of each case is from crm_simulate ${version}. To record it, run pnpm gen scheduler-cases.`;
  const paragraphs = cases.flatMap(({ name, outline, record }) => [
    HEADING + name,
    outline.join('\n'),
    [...record.outcome.map((fact) => FACT + fact), ...describeSteps(record.firstPlan)].join('\n'),
  ]);
  writeFileSync(join(DIRECTORY, file), `${[source, ...paragraphs.filter(Boolean)].join('\n\n')}\n`);
}

export function readCases(file: string): readonly RecordedCase[] {
  const [_source, ...cases] = readFileSync(join(DIRECTORY, file), 'utf8').split(`\n\n${HEADING}`);
  return cases.map((text) => {
    const [name = '', outline = '', record = ''] = text.trimEnd().split('\n\n');
    return { name, outline: outline.split('\n'), record: readRecord(record.split('\n').filter(Boolean)) };
  });
}

function readRecord(lines: readonly string[]): PacemakerRecord {
  const outcome = lines.filter((line) => line.startsWith(FACT)).map((line) => line.slice(FACT.length));
  const rows = lines.slice(outcome.length).map((line) => line.split(/ after |, /));
  const names = rows.map(([name = '']) => name);
  const edges = rows.flatMap(([_, ...earlier], then) => earlier.map((name) => [names.indexOf(name), then] as const));
  return { outcome, firstPlan: { steps: names.map(readStep), edges } };
}

function readStep(name: string): Step {
  const [, verb = '', detail = '', resource = '', node = ''] = /^([^ =]+)=?(\S*) (\S*?) ?@(\S+)$/.exec(name) ?? [];
  return { verb, detail, resource, node };
}
