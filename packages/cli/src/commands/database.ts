/** `database rebuild` and `database promote`: the operator's decisions about the two copies of a database. */
import type { DatabaseCopyStatus } from '@nyx/contract';
import { isNyxError, marked, printableMessage, withPeriod } from '@nyx/foundation';
import { UsageError } from '../arguments/usage-error.ts';
import { CHANGE_OPTIONS, runChange, waitOf } from '../changes/change.ts';
import type { Command } from '../command.ts';
import { copyOn, databaseIn, followRebuild, STALL_TIMEOUT } from '../database/watch-database.ts';
import { EXIT } from '../exit-code.ts';
import { copyWords } from '../screens/database-lines.ts';
import { labeledLines } from '../screens/table.ts';
import { confirmAction } from '../terminal/confirmation.ts';

export const databaseRebuild: Command = {
  argumentsUsage: 'RESOURCE [NODE]',
  options: { yes: { help: 'Proceed even if the replica is current' }, ...CHANGE_OPTIONS, timeout: STALL_TIMEOUT },
  details: [
    'Run this on any host. NODE is the node of the replica, by default the one that is not the primary. ' +
      'Its former data directory is renamed and kept, so its disk needs room for both.',
    'The command ends when the replica is current. If it is interrupted, the copy continues.',
  ],
  examples: ['nyxctl database rebuild postgresql'],
  async run(context, [resource = '', named], options) {
    const isWaiting = waitOf(options) !== null;
    const database = databaseIn(await context.api().status(), resource);
    const node = named ?? database.copies.find((each) => database.primary && each.node !== database.primary)?.node;
    if (node === undefined)
      throw new UsageError(
        `${resource} has no primary to copy from.`,
        marked`Choose one: [[nyxctl database promote ${resource} NODE]]`,
      );
    const question = `The replica on ${node} is current. It cannot take over while it is being rebuilt. Rebuild it?`;
    if (copyOn(database, node).state === 'current' && !(await confirmAction(context, options, question)))
      return EXIT.refused;
    const answer = await context.api().rebuildDatabase(resource, node);
    context.terminal.print(printableMessage(answer.acceptance.summary));
    context.result(answer);
    if (!isWaiting) return EXIT.done;
    const { code, formerDirectory } = await followRebuild(context, options, { resource, node });
    context.result({ ...answer, formerDirectory });
    return code;
  },
};

function dataWords({ dataPresent, empty, description }: DatabaseCopyStatus): string {
  if (dataPresent === false) return 'no data';
  if (empty) return 'empty';
  return description === null ? 'its data is not described' : printableMessage(description);
}

export const databasePromote: Command = {
  argumentsUsage: 'RESOURCE NODE',
  options: {
    'accept-data-loss': { help: 'Proceed even if the other copy may have writes that this one lacks' },
    ...CHANGE_OPTIONS,
  },
  details: [
    'Use this if Nyx promotes neither copy: the last primary is lost and the replica is not current, or the cluster was restored. ' +
      'The command shows both copies, and asks before it gives up writes. The other copy stays disconnected until you rebuild it.',
    marked`To switch over to a current replica, use \`nyxctl move\` instead.`,
  ],
  examples: ['nyxctl database promote postgresql nyx-secondary'],
  async run(context, [resource = '', node = ''], options) {
    const { terminal } = context;
    const status = await context.api().status();
    const database = databaseIn(status, resource);
    copyOn(database, node);
    const rows = database.copies.map((copy) => {
      const isOnline = status.nodes.some(({ name, state }) => name === copy.node && state === 'online');
      const words = [copyWords(copy), isOnline ? dataWords(copy) : 'its node is not online, and may have newer data'];
      return [`  ${copy.node}`, words.join('; ')] as const;
    });
    terminal.print(`Copies of ${resource}:`);
    for (const line of labeledLines(rows, terminal.columns)) terminal.print(line);
    const send = (acceptDataLoss: boolean) =>
      runChange(context, options, {
        ask: (wait) => context.api().promoteDatabase(resource, node, acceptDataLoss, wait),
        next: 'status',
      });
    try {
      return await send(options.has('accept-data-loss'));
    } catch (error) {
      const losesData = isNyxError(error) && error.code === 'NYX_CLUSTER_DATABASE_DATA_LOSS';
      if (!losesData || terminal.confirm === null || options.has('json')) throw error;
      terminal.note(withPeriod(printableMessage(error.message)));
      if (await terminal.confirm(`Give up those writes, and promote ${node}?`)) return send(true);
      terminal.note('Nothing was changed.');
      return EXIT.refused;
    }
  },
};
