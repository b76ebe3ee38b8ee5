/** Reads a conformance case, and compares Nyx with its `expected.json`. See `docs/internals/external-cases.md`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseMoment } from '../src/rules/calendar.ts';
import type { ActiveInstance, Input } from './outcomes/answer.ts';
import { outcomeOf } from './outcomes/outcome.ts';
import { compareWithPacemaker, type PacemakerRecord, pacemakerStep, type Results } from './outcomes/pacemaker.ts';
import type { Relations } from './outcomes/relations.ts';
import type { Step } from './outcomes/step.ts';

/** The current time for a case that does not specify one. */
const PINNED_CLOCK_MS = Date.UTC(2026, 6, 1);

/** Returns the current time that the case in `folder` specifies. */
export function caseClockMs(folder: string | null): number {
  const path = join(folder ?? '', 'expected.json');
  const text = folder !== null && existsSync(path) ? readFileSync(path, 'utf8') : '';
  const now = /"now"\s*:\s*\{[^}]*"value"\s*:\s*("[^"]*"|-?\d+)/.exec(text)?.[1];
  return now === undefined ? PINNED_CLOCK_MS : clockMs(JSON.parse(now));
}

/** Converts a case's time, given as Unix seconds or a date string, to milliseconds. */
export const clockMs = (value: number | string): number =>
  typeof value === 'number' ? value * 1000 : (parseMoment(value) ?? 0);

export const readCase = (folder: string): Input => ({
  cib: readFileSync(join(folder, 'cib.xml'), 'utf8'),
  nowMs: caseClockMs(folder),
});

interface Placement {
  readonly path: readonly string[];
  /** `*` stands for the anonymous instances of the last resource in `path`. */
  readonly rsc: string;
  readonly role: string;
  readonly nodes: readonly string[];
}

export interface Expected {
  readonly actions: readonly { readonly id: string }[];
  readonly edges: readonly (readonly [number, number])[];
  readonly finalStatus: { readonly placements: readonly Placement[] };
}

export function recordOf({ actions, edges, finalStatus }: Expected, relations: Relations): PacemakerRecord {
  const firstPlan = { steps: actions.map(({ id }) => stepFor(id)), edges };
  const rounds = [firstPlan.steps.filter((step) => step !== null)];
  const activeAtEnd = finalStatus.placements.flatMap((placement) => activeIn(placement, relations));
  return { firstPlan, outcome: outcomeOf({ firstPlan, rounds, activeAtEnd }, relations) };
}

/** An ID is `rsc RESOURCE OPERATION @NODE`, `fence ACTION @NODE`, `cluster OPERATION [RESOURCE] @NODE` or `pseudo NAME`. */
function stepFor(id: string): Step | null {
  const [words = '', node = ''] = id.split(' @');
  const [kind, second = '', third = ''] = words.split(' ');
  if (kind === 'pseudo') return null;
  return kind === 'rsc' ? pacemakerStep(third, second, node) : pacemakerStep(second, third, node);
}

function activeIn({ path, rsc, role, nodes }: Placement, relations: Relations): readonly ActiveInstance[] {
  const resources = rsc === '*' ? relations.primitivesIn(path.at(-1) ?? '') : [rsc];
  return (role.endsWith('Stopped') ? [] : nodes).flatMap((node) =>
    resources.map((resource) => ({ resource, node, isPromoted: role.endsWith('Promoted') })),
  );
}

/** Compares the cases in the directory, by default all. */
export const compareCases = (directory: string, names: readonly string[] = readdirSync(directory)): Results =>
  new Map(
    names.map((name) => {
      const folder = join(directory, name);
      const expected = (): Expected => JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8'));
      return [name, compareWithPacemaker(readCase(folder), (relations) => recordOf(expected(), relations))];
    }),
  );
