/** `config plan` and `config apply`: preview and apply a configuration file. */
import { takenFrom } from '@nyx/crm/configuration';
import type { ConfigurationChange } from '@nyx/crm/contract';
import type { Command } from '../command.ts';
import { DRAFT_OPTIONS, exitCodeOfPlan, showPlan, submitDraft } from '../draft.ts';
import { originOf, readInputFile } from '../input-file.ts';
import { noteVersion } from '../note-version.ts';

function changeIn(path: string): ConfigurationChange {
  const { document, version } = takenFrom(readInputFile(path));
  return { document, origin: originOf(path), ...(version === null ? {} : { base: version }) };
}

export const configPlan: Command = {
  summary: 'Show what a configuration file would stop, start and move',
  argumentsUsage: 'FILE',
  argumentCount: [1, 1],
  options: { json: { help: 'Print the plan as JSON' } },
  details: [
    'It changes nothing. The scheduler plans with the cluster as it is now, once with the configuration in force and once with ' +
      'the file. - reads stdin.',
  ],
  examples: ['nyxctl config plan nyx.yaml'],
  async run(context, [path = ''], options) {
    const change = changeIn(path);
    if (!options.has('json')) return showPlan(context, change);
    const plan = await context.api().planConfiguration(change);
    context.terminal.print(JSON.stringify(plan, null, 2));
    return exitCodeOfPlan(plan);
  },
};

export const configApply: Command = {
  summary: 'Put a configuration file in force',
  argumentsUsage: 'FILE',
  argumentCount: [1, 1],
  options: DRAFT_OPTIONS,
  details: [
    'The whole file takes the place of the configuration in force, on every node; - reads stdin. On a terminal it first shows what ' +
      'the file would lead to, as config plan does, and asks.',
    'A file that was taken from an earlier version is refused where somebody else has changed the configuration since. With two ' +
      'nodes any change is refused while the absent one is neither isolated nor known to have stopped.',
  ],
  examples: ['nyxctl config apply nyx.yaml', 'nyxctl config apply nyx.yaml --yes -m "more memory for nginx"'],
  async run(context, [path = ''], options) {
    return submitDraft(context, options, changeIn(path), ({ acceptance }) => {
      if (path !== '-') noteVersion(path, acceptance.version);
    });
  },
};
