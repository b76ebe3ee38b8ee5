/**
 * Reads the conformance cases, which come from Pacemaker's test suite. Their license keeps them outside the repository.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isNyxError } from '@nyx/foundation';
import { type ClusterModel, readCib } from '../src/index.ts';
import { readCase } from '../tools/conformance-cases.ts';
import { externalCases } from '../tools/external-cases.ts';

const CASES = externalCases('scheduler-conformance/cases');

export const hasCases = CASES !== null;

export interface PublishedCase {
  readonly name: string;
  readonly cib: string;
  readonly nowMs: number;
  readonly model: ClusterModel;
}

/** Returns one of `every` cases, without those that the CIB reader refuses. Empty if the cases are not available. */
export function publishedCases(every: number): readonly PublishedCase[] {
  if (CASES === null) return [];
  const names = readdirSync(CASES).filter((_, place) => place % every === 0);
  return names.flatMap((name) => {
    const { cib, nowMs } = readCase(join(CASES, name));
    try {
      return [{ name, cib, nowMs, model: readCib(cib, { nowMs }) }];
    } catch (error) {
      if (isNyxError(error) && error.code === 'NYX_SCHEDULER_UNSUPPORTED') return [];
      throw error;
    }
  });
}
