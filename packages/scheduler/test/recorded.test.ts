/**
 * Compares the scheduler with what `crm_simulate` decided for the small clusters in `recorded/`. Needs no Pacemaker.
 * Update the list with `-u` only if a documented rule explains each new line.
 */
import { expect, it } from 'vitest';
import { describeDifference } from '../tools/outcomes/difference.ts';
import { compareWithPacemaker, figuresOf } from '../tools/outcomes/pacemaker.ts';
import { caseFiles, inputOf, readCases } from '../tools/recorded/case-files.ts';

it('ends each recorded case as Pacemaker does, with all needed waits, or differs as listed', async () => {
  const results = new Map(
    caseFiles().flatMap((file) =>
      readCases(file).map((each) => [`${file}: ${each.name}`, compareWithPacemaker(inputOf(each), () => each.record)]),
    ),
  );
  const listed = [...results].flatMap(([name, differences]) =>
    differences?.length === 0 ? [] : [[name, ...(differences?.map(describeDifference) ?? ['refused'])].join('\n  ')],
  );
  await expect(`${[JSON.stringify(figuresOf(results)), ...listed].join('\n')}\n`).toMatchFileSnapshot(
    'golden/recorded-differences.txt',
  );
}, 60_000);
