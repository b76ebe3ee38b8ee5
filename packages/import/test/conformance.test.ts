/**
 * Imports the CIBs of the scheduler's conformance cases, if they are available. A CIB that imports completely must
 * produce the same plan as the original, and give the agents the same settings.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseXml, type XmlElement } from '@nyx/scheduler';
import { describe, expect, it } from 'vitest';
import { clockMs } from '../../scheduler/tools/conformance-cases.ts';
import { externalCases } from '../../scheduler/tools/external-cases.ts';
import { accountFor } from '../src/account.ts';
import { compareOperations } from './both-operations.ts';
import { planBoth, plannedActions } from './both-plans.ts';
import { hasCrmSimulate } from './pacemaker-operations.ts';

const CASES = externalCases('scheduler-conformance/cases') ?? '';
/**
 * The minimum number of test CIBs that must import completely and give the same plan as the original. CIBs with DLM or
 * OCFS2 resources do not count, because they block the import.
 */
const PLANNED_ALIKE_AT_LEAST = 424;
/** Keeps the comparison from passing because `crm_simulate` refuses its inputs. */
const OPERATIONS_AT_LEAST = 7500;

const sizeOf = ({ attributes, children }: XmlElement): number =>
  1 + Object.keys(attributes).length + children.reduce((sum, child) => sum + sizeOf(child), 0);

/** The import refuses the other cases. */
const withoutTickets = (): readonly string[] =>
  readdirSync(CASES).filter((name) => !readFileSync(join(CASES, name, 'cib.xml'), 'utf8').includes('<rsc_ticket'));

describe.skipIf(!CASES)('the CIBs of the conformance cases', () => {
  it('produce the same plans after import', () => {
    const outcomes = withoutTickets().map((name): string => {
      const expected = JSON.parse(readFileSync(join(CASES, name, 'expected.json'), 'utf8'));
      const cib = readFileSync(join(CASES, name, 'cib.xml'), 'utf8');
      const { outcome, converted } = planBoth(cib, clockMs(expected.now.value));
      const configuration = parseXml(cib).children.find((each) => each.name === 'configuration');
      const { counts, findings } = accountFor(configuration, { entries: [], nodes: [] }, converted.decisions);
      expect(counts.taken + counts.changed + counts.blocking, name).toBe(sizeOf(configuration as XmlElement));
      if (typeof outcome !== 'string' && plannedActions(outcome.before) === plannedActions(outcome.after))
        return 'alike';
      return findings.some(({ verdict }) => verdict === 'blocking') ? 'cannot all be said' : 'otherwise';
    });
    const counts = Object.fromEntries(
      [...Map.groupBy(outcomes, (outcome) => outcome)].map(([outcome, all]) => [outcome, all.length]),
    );
    console.log(`Of ${outcomes.length} documents of Pacemaker, by what their imports plan: ${JSON.stringify(counts)}`);
    expect(counts.alike).toBeGreaterThanOrEqual(PLANNED_ALIKE_AT_LEAST);
  }, 120_000);

  it.skipIf(!hasCrmSimulate)(
    'have the same operations after import, or their difference is named',
    () => {
      const results = withoutTickets().flatMap((name) => {
        const { now } = JSON.parse(readFileSync(join(CASES, name, 'expected.json'), 'utf8'));
        const result = compareOperations(readFileSync(join(CASES, name, 'cib.xml'), 'utf8'), clockMs(now.value));
        return result?.compared.length ? { name, ...result } : [];
      });
      const { length } = results.flatMap(({ compared }) => compared);
      const kinds = Map.groupBy(
        results.flatMap(({ differences }) => differences),
        ({ kind }) => kind,
      );
      const counts = [...kinds].map(([kind, all]) => `${kind} (${all.length})`).join(', ');
      console.log(`Compared ${length} operations of ${results.length} CIBs. Differences: ${counts}`);
      expect(
        results.flatMap(({ name, unnamed }) => unnamed.map(({ kind, details }) => `${name}: ${kind}: ${details}`)),
      ).toEqual([]);
      expect(length).toBeGreaterThanOrEqual(OPERATIONS_AT_LEAST);
    },
    1_800_000,
  );
});
