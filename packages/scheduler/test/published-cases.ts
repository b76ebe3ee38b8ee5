/**
 * Reads the conformance cases, which come from Pacemaker's test suite. Their license keeps them outside the repository.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ClusterModel } from '../src/index.ts';
import { caseClockMs, modelInScope } from '../tools/comparison-shape.ts';

export const SUITE = resolve(import.meta.dirname, '../../../../shared/scheduler-conformance');
const CASES = join(SUITE, 'cases');

export const hasCases = existsSync(CASES);
if (!hasCases) console.log(`The conformance cases were not found in ${CASES}; skipping the checks that need them.`);

export interface PublishedCase {
  readonly name: string;
  readonly cib: string;
  readonly nowMs: number;
  readonly model: ClusterModel;
}

/** Returns one of `every` cases, without those that the CIB reader refuses. Empty if the cases are not available. */
export function publishedCases(every: number): readonly PublishedCase[] {
  const names = hasCases ? readdirSync(CASES).filter((_, place) => place % every === 0) : [];
  return names.flatMap((name) => {
    const cib = readFileSync(join(CASES, name, 'cib.xml'), 'utf8');
    const nowMs = caseClockMs(join(CASES, name));
    const model = modelInScope(cib, nowMs);
    return model ? [{ name, cib, nowMs, model }] : [];
  });
}
