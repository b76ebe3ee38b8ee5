/**
 * Reads the conformance cases, which come from Pacemaker's test suite. Their license keeps them outside the repository.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterModel } from '../src/index.ts';
import { caseClockMs, modelInScope } from '../tools/comparison-shape.ts';
import { externalCases } from '../tools/external-cases.ts';

const CASES = externalCases('scheduler-conformance/cases');

export const hasCases = CASES !== null;

export interface PublishedCase {
  readonly name: string;
  readonly folder: string;
  readonly cib: string;
  readonly nowMs: number;
  readonly model: ClusterModel;
}

/** Returns one of `every` cases, without those that the CIB reader refuses. Empty if the cases are not available. */
export function publishedCases(every: number): readonly PublishedCase[] {
  if (CASES === null) return [];
  const names = readdirSync(CASES).filter((_, place) => place % every === 0);
  return names.flatMap((name) => {
    const folder = join(CASES, name);
    const cib = readFileSync(join(folder, 'cib.xml'), 'utf8');
    const nowMs = caseClockMs(folder);
    const model = modelInScope(cib, nowMs);
    return model ? [{ name, folder, cib, nowMs, model }] : [];
  });
}
