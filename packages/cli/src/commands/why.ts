/**
 * `why`: explains the placement of a resource. A live cluster is queried through its API. A file is
 * evaluated locally with the same scheduler and needs no daemon.
 */
import { arrivalsOf } from '@nyx/api/client';
import type { ResourceArrival, WhyAnswer, WhyNotAnswer } from '@nyx/contract';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { clusterOfFile, FILE_HELP, FILE_OPTIONS } from '../pacemaker/planned-model.ts';
import { arrivalLines, whyLines, whyNotLines } from '../screens/reason-lines.ts';
import { showResult } from '../terminal/output.ts';

/** Returns the file options that were given, to repeat them in suggested commands. */
const filesGiven = (options: GivenOptions): string =>
  Object.keys(FILE_OPTIONS)
    .map((name) => (options.value(name) === null ? '' : ` --${name} ${options.value(name)}`))
    .join('');

async function askWhy(context: CommandContext, options: GivenOptions, resource: string): Promise<WhyAnswer> {
  const file = await clusterOfFile(options, context.terminal);
  if (file === null) return context.api().why(resource);
  const { why: whyHere } = await import('@nyx/scheduler');
  return whyHere(file.model, file.nameOf(resource));
}

async function lastArrival(context: CommandContext, resource: string): Promise<readonly ResourceArrival[]> {
  const members = (await context.api().resources()).filter(({ id, group }) => id === resource || group === resource);
  return arrivalsOf((await context.api().events(0)).events, members).slice(-1);
}

function roleOption(options: GivenOptions): 'Promoted' | null {
  const text = options.value('role');
  if (text === null || text.toLowerCase() === 'promoted') return text === null ? null : 'Promoted';
  throw new UsageError(`Invalid value for --role: ${text}.`, 'Use --role promoted, or omit the option.');
}

async function askWhyNot(
  context: CommandContext,
  options: GivenOptions,
  resource: string,
  node: string,
): Promise<WhyNotAnswer> {
  const role = roleOption(options);
  const file = await clusterOfFile(options, context.terminal);
  if (file === null) return context.api().whyNot(resource, node, role);
  const { whyNot: whyNotHere } = await import('@nyx/scheduler');
  return whyNotHere(file.model, file.nameOf(resource), file.nameOf(node), role);
}

export const whyCommand: Command = {
  argumentsUsage: 'RESOURCE [NODE]',
  options: {
    ...FILE_OPTIONS,
    actions: { help: 'Show the planned actions and what each one waits for' },
    scores: { help: "Show what contributes to each node's score" },
    role: { value: 'promoted', help: 'With NODE: explain why the resource is not promoted there' },
  },
  details: [
    'For a healthy resource, prints where it runs, since when, and which event put it there. With NODE, explains why the resource does not run there.',
    FILE_HELP,
  ],
  examples: [
    'nyxctl why res_nginx',
    'nyxctl why nyx-service nyx-secondary',
    'nyxctl why nyx-data nyx-secondary --role promoted',
    'nyxctl why web --cib cib.xml',
  ],
  async run(context, [resource = '', node], options) {
    const { terminal, program } = context;
    const files = filesGiven(options);
    const place = { program, files, scores: options.has('scores'), actions: options.has('actions') };
    if (node !== undefined) {
      if (place.actions) throw new UsageError('--actions cannot be combined with a node.');
      const answer = await askWhyNot(context, options, resource, node);
      return showResult(context, answer, whyNotLines(answer, terminal, place));
    }
    if (options.has('role')) throw new UsageError('--role requires a node.');
    const answer = await askWhy(context, options, resource);
    const isLive = files === '' && !options.has('json');
    const arrival = isLive ? arrivalLines(await lastArrival(context, resource), terminal) : [];
    return showResult(context, answer, [...whyLines(answer, terminal, place), ...arrival]);
  },
};
