/** Nyx as the benchmark runs it: a database from its recipe, with IPMI fencing and the default timing. */
import { layOutInstalled } from '../../../tools/lab/installed-form.ts';
import { Share } from '../../documentation/shares.ts';
import type { Database } from '../recipes/databases/database.ts';
import { DatabasePair } from '../recipes/databases/pair.ts';
import { copyBundles, FENCE_DEVICES, installSoftware, startOnHosts } from '../recipes/services/host-cluster.ts';
import { recipe } from '../support/recipes.ts';
import type { Product } from './replicated-database.ts';

let installed: Promise<string> | undefined;

export const nyxWith =
  (database: Database): Product =>
  async (site) => {
    installed ??= layOutInstalled();
    const cluster = await startOnHosts(site, '', '', async () => FENCE_DEVICES, copyBundles(await installed));
    const pair = new DatabasePair({ site, cluster, database, pages: new Share('recipes'), watchdogs: new Map() });
    await installSoftware(site, recipe(database.id));
    await pair.untilStatus('both nodes online', ({ nodes }) => nodes.every(({ state }) => state === 'online'));
    const add = pair.documented(`nyxctl database add ${database.id}`);
    for (const node of pair.nodes) await pair.run(node, `${database.prepare ?? ''}\n${add} --yes`);
    return {
      database,
      untilRedundant: () => pair.untilRedundant(),
      switchOver: ({ primary }) => pair.run(primary, `nyxctl move ${database.id}`),
      powerOff: (node) => pair.powerOff(node),
      powerOn: (node) => pair.powerOn(node),
      run: (node, script) => pair.run(node, script),
      describe: () => pair.describe(),
    };
  };
