/**
 * `what-if`: predicts the effect of a hypothetical failure or change, as a summary or as the scheduler's transitions. A
 * live cluster is queried through its API. A file is evaluated locally with the same scheduler and needs no daemon.
 */
import type { SimulationRequest } from '@nyx/contract';
import type { Predictor } from '@nyx/scheduler';
import { UsageError } from '../arguments/usage-error.ts';
import type { Command, CommandContext, GivenOptions, OptionDescriptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { clusterOfFile, FILE_HELP, FILE_OPTIONS, momentOption } from '../pacemaker/planned-model.ts';
import { whatIfLines } from '../screens/reason-lines.ts';
import { assumptionLines, graphDot, simulationLines } from '../screens/simulation-lines.ts';
import { hangingText } from '../screens/text.ts';
import { showResult } from '../terminal/output.ts';
import type { Terminal } from '../terminal/terminal.ts';

const FILE_LIMITS =
  'This answer comes from a file. It cannot know whether Nyx would spare a node after a failed stop or fall back, or which scores the agents would set.';

const limitLines = (file: Predictor | null, { columns, styles }: Terminal): readonly string[] =>
  file === null ? [] : hangingText('', FILE_LIMITS, columns).map(styles.dim);

/** Each of these options selects the detailed answer. */
const TRANSITION_OPTIONS: OptionDescriptions = {
  transition: { help: 'Show the resources and the first transition' },
  run: { help: 'Simulate transitions until no actions remain' },
  scores: { help: "Show each resource's score on each node" },
  graph: { value: 'dot|json', help: 'Print the transition graph' },
  'op-fail': { value: 'OP@NODE=CODE', help: 'Assume the next run of this operation returns CODE' },
  'fencing-fail': { value: 'NODE', help: 'Assume fencing of the node fails' },
};

/** Splits the arguments into assumptions, which are either quoted individually or joined by `and`. */
const assumptionsIn = (given: readonly string[]): readonly string[] =>
  (given.some((word) => word.includes(' ')) ? given : [given.join(' ')])
    .flatMap((text) => text.split(/\s+and\s+/))
    .filter((text) => text !== '');

const valuesOf = (options: GivenOptions, name: string): readonly string[] =>
  options.inOrder.flatMap((option) => (option.name === name ? (option.value ?? []) : []));

function graphOption(options: GivenOptions): 'dot' | 'json' | null {
  const form = options.value('graph');
  if (form !== null && options.has('json')) throw new UsageError('--graph and --json cannot be used together.');
  if (form === null || form === 'dot' || form === 'json') return form;
  throw new UsageError(`Invalid value for --graph: ${form}.`, 'Use dot or json.');
}

async function showTransitions(
  context: CommandContext,
  options: GivenOptions,
  file: Predictor | null,
  assume: readonly string[],
): Promise<ExitCode> {
  const [graph, moment] = [graphOption(options), momentOption(options)];
  const request: SimulationRequest = {
    assume,
    failures: valuesOf(options, 'op-fail'),
    fencingFails: valuesOf(options, 'fencing-fail'),
    run: options.has('run'),
    ...(moment !== null && { at: new Date(moment).toISOString() }),
  };
  const simulation =
    file === null ? await context.api().simulate(request) : (await import('@nyx/scheduler')).simulate(file, request);
  const [{ actions, edges }] = simulation.transitions;
  const { terminal } = context;
  context.result(simulation);
  if (graph === 'json') terminal.printVerbatim(JSON.stringify({ actions, edges }, null, 2));
  else if (graph === 'dot') for (const line of graphDot(actions, edges)) terminal.printVerbatim(line);
  else {
    const screen = { scores: options.has('scores'), styles: terminal.styles };
    const lines = [...assumptionLines(request, simulation), ...simulationLines(simulation, screen)];
    for (const line of [...lines, ...limitLines(file, terminal)]) terminal.print(line);
  }
  return simulation.settled === false ? EXIT.failed : EXIT.done;
}

export const whatIfCommand: Command = {
  argumentsUsage: '[CHANGE...]',
  options: {
    ...FILE_OPTIONS,
    actions: { help: 'List the planned actions even if there are many' },
    ...TRANSITION_OPTIONS,
  },
  details: [
    'CHANGE is one of: node NODE up|down|lost|standby|unstandby|maintenance|managed|leaving|fenced; ' +
      'RESOURCE failed on NODE; OP@NODE=CODE; cleanup RESOURCE [on NODE]; move RESOURCE to NODE; remove constraint ID (in nyx.yaml: its number); ' +
      'set RESOURCE|NODE|cluster NAME=VALUE; unset NODE NAME; utilization RESOURCE|NODE NAME=NUMBER; quorum lost|gained; ' +
      'witness down (only in the summary of a live cluster). ' +
      'Join several changes with "and", or quote each one.',
    'The answer is a summary. Without CHANGE, with --transition or an option below it, or with --at on a live cluster, it shows ' +
      'the transitions instead, like crm_simulate. With --run, the exit code is 1 if actions remain after the last one.',
    'OP is RESOURCE_OPERATION_INTERVAL, such as web_monitor_10s or web_start_0. CODE is an exit code, or one of ok, ' +
      'error, not-installed, not-configured, not-running, promoted, failed-promoted, timeout.',
    FILE_HELP,
  ],
  examples: [
    'nyxctl what-if node nyx-primary lost',
    'nyxctl what-if res_nginx failed on nyx-primary and node nyx-secondary standby',
    'nyxctl what-if --cib cib.xml --op-fail web_start_0@node1=timeout --run',
    'nyxctl what-if --config draft.yaml --graph dot | dot -Tsvg > plan.svg',
  ],
  async run(context, given, options) {
    const { terminal } = context;
    const file = await clusterOfFile(options, terminal);
    const assumptions = assumptionsIn(given).map((text) => (file ? text.replace(/\S+/g, file.nameOf) : text));
    const isDetailed = Object.keys(TRANSITION_OPTIONS).some((name) => options.has(name));
    if (isDetailed || assumptions.length === 0 || (file === null && options.has('at')))
      return showTransitions(context, options, file, assumptions);
    const answer =
      file === null
        ? await context.api().whatIf(assumptions)
        : (await import('@nyx/scheduler')).whatIf(file, assumptions);
    return showResult(context, answer, [
      ...whatIfLines(answer, terminal, options.has('actions')),
      ...limitLines(file, terminal),
    ]);
  },
};
