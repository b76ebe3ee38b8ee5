/**
 * Follows "Troubleshooting" and "When Nyx needs an operator" on two hosts with systemd and simulated BMCs. Each situation
 * starts from the same healthy cluster, and must end with a client that is served.
 */
import { beforeAll, describe, expect, it } from 'vitest';
import { procedureOf } from '../../documentation/procedures.ts';
import { NAMES, Share } from '../../documentation/shares.ts';
import { skipReasonForHosts, untilServed } from '../support/installed-hosts.ts';
import { useHosts } from '../support/lab-fixture.ts';
import { BUILD_DEADLINE_MS } from '../support/nyx-package.ts';
import { canMakeDisks } from '../support/permission.ts';
import { install, restore } from './troubleshooting/cluster.ts';
import { sceneOf } from './troubleshooting/scene.ts';
import { SITUATIONS } from './troubleshooting/situations.ts';

const reason = skipReasonForHosts();
if (reason !== null) process.stderr.write(`the troubleshooting tests are skipped: ${reason}\n`);

const pages = new Share('troubleshooting');

describe.skipIf(!canMakeDisks || reason !== null)('an operator who follows the advice', () => {
  const site = useHosts();
  const typed = new Set<string>();

  beforeAll(() => install(site()), BUILD_DEADLINE_MS);

  for (const { name, follows, configuration, run } of SITUATIONS)
    it(name, async () => {
      await run(sceneOf(site(), await restore(site(), configuration), follows.map(procedureOf), typed));
      await untilServed(site());
    });

  it('has run every command of these procedures', () => {
    const procedures = SITUATIONS.flatMap(({ follows }) => follows.map(procedureOf));
    const printed = procedures.flatMap(({ title, commands }) =>
      commands.filter((line) => !NAMES.includes(line)).map((line) => `${title}: ${line}`),
    );
    expect(printed.filter((each) => !typed.has(each))).toEqual([]);
    pages.takeBlock(procedures.flatMap(({ commands }) => commands).join('\n'));
    expect(pages.left).toEqual([]);
  });
});
