/**
 * Records what the `crm_simulate` in `PATH` decides for each case in `packages/scheduler/test/recorded`.
 *
 * Usage: `pnpm gen scheduler-cases`. To add a case, first append its name and its outline to a file there.
 * `pnpm fuzz scheduler --shrink 1` prints such an outline. Exits with 3 if `crm_simulate` is not installed.
 */
import { readCib } from '../../src/index.ts';
import { pacemakerDecisions, requirePacemaker } from '../outcomes/crm-simulate.ts';
import { outcomeOf } from '../outcomes/outcome.ts';
import { Relations } from '../outcomes/relations.ts';
import { caseFiles, inputOf, readCases, writeCases } from './case-files.ts';

const version = requirePacemaker();
for (const file of caseFiles()) {
  const cases = readCases(file).map((each) => {
    const { cib, nowMs } = inputOf(each);
    const decisions = pacemakerDecisions(cib);
    if (decisions === null) throw new Error(`crm_simulate cannot simulate ${each.name} in ${file}.`);
    const outcome = outcomeOf(decisions, new Relations(readCib(cib, { nowMs })));
    return { ...each, record: { outcome, firstPlan: decisions.firstPlan } };
  });
  writeCases(file, version, cases);
  console.log(`${file}: ${cases.length} cases`);
}
