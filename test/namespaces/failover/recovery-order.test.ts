import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, inject, it } from 'vitest';
import { checkHistory } from '../../../packages/simulator/src/history/history-checker.ts';
import { nyxFrom } from '../../../tools/compare/nyx.ts';
import { labelOf, runsAfterSetup } from '../../../tools/compare/operation-runs.ts';
import { SCENARIOS, type ScenarioName } from '../../../tools/compare/scenarios.ts';
import { A, B } from '../../../tools/compare/shape.ts';
import { Testbed } from '../../../tools/compare/testbed.ts';
import { LabDirectory } from '../../../tools/lab/lab-directory.ts';
import { DEADLINE_MS, saveLogsOfFailedLab } from '../support/lab-fixture.ts';
import { canMakeNodes } from '../support/permission.ts';

const on = (node: string, ...operations: readonly string[]) => operations.map((each) => `${each} on ${node}`);

describe.skipIf(!canMakeNodes)('recovery on real nodes', { timeout: 5 * DEADLINE_MS }, () => {
  const parent = mkdtempSync(join(tmpdir(), 'nyx-recovery-test-'));
  const testbed = new Testbed(new LabDirectory(join(parent, 'lab')), nyxFrom(inject('installed')));
  afterAll(async () => {
    await testbed.end();
    rmSync(parent, { recursive: true, force: true });
  });
  saveLogsOfFailedLab(parent);

  /** Runs a scenario, has the history checker judge it, and returns the operations that it caused. */
  async function operationsIn(name: ScenarioName): Promise<readonly string[]> {
    const { entries, error } = await testbed.run(SCENARIOS[name]);
    expect(error).toBeNull();
    expect(checkHistory(entries)).toEqual([]);
    return runsAfterSetup(entries).map((run) => `${labelOf(run)} ${run.resource} on ${run.node}`);
  }

  it('starts no dependent while its prerequisite is stopping', async () => {
    expect(await operationsIn('start-during-stop')).toEqual(
      on(A, 'stop web', 'stop app', 'stop db', 'start db', 'start app', 'start web'),
    );
  });

  it('restarts every dependent of a resource whose node was lost', async () => {
    const operations = await operationsIn('prerequisite-node-lost');
    expect(operations.filter((each) => each.endsWith(A))).toEqual(
      on(A, 'stop web', 'stop app', 'start db', 'start app', 'start web'),
    );
  });

  it('fences a node after the first failed stop of a promotable resource', async () => {
    expect(await operationsIn('promotable-stop-fails')).toEqual([
      ...on(A, 'stop web', 'stop app', 'demote db', 'failed stop db', 'off power'),
      ...on(B, 'promote db', 'start app', 'start web'),
    ]);
  });
});
