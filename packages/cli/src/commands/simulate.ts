/**
 * `simulate`: shows the actions that the cluster would take after a hypothetical event. A live cluster is queried
 * through its API. A file is simulated locally with the same scheduler and needs no daemon.
 */
import type { Simulation, SimulationRequest } from '@nyx/contract';
import { printable } from '@nyx/foundation';
import type { SimulatedAction, SimulatedTransition } from '@nyx/scheduler';
import { ASSUMPTION_OPTIONS, readAssumption, readOutcome } from '../assumption.ts';
import type { Command, CommandContext, GivenOptions } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-code.ts';
import { FILE_OPTIONS, modelOfFile, momentOption } from '../planned-model.ts';
import { assumptionLines, simulationLines } from '../screens/simulation-lines.ts';
import { UsageError } from '../usage-error.ts';

const given = (options: GivenOptions, name: string): readonly string[] =>
  options.inOrder.flatMap((option) => (option.name === name && option.value !== null ? [option.value] : []));

const requestOf = (options: GivenOptions): SimulationRequest => ({
  changes: options.inOrder.flatMap(({ name, value }) => (value === null ? [] : (readAssumption(name, value) ?? []))),
  failures: given(options, 'op-fail').map((text) => readOutcome('op-fail', text)),
  fencingFails: given(options, 'fencing-fail'),
  run: options.has('run'),
});

async function answer(context: CommandContext, options: GivenOptions, request: SimulationRequest): Promise<Simulation> {
  const moment = momentOption(options);
  const model = await modelOfFile(options, context.terminal);
  if (model === null) {
    return context.api().simulate(moment === null ? request : { ...request, at: new Date(moment).toISOString() });
  }
  const { simulate: simulateHere } = await import('@nyx/scheduler');
  return simulateHere(model, request);
}

function graphOption(options: GivenOptions): 'dot' | 'json' | null {
  const form = options.value('graph');
  if (form === null || form === 'dot' || form === 'json') return form;
  throw new UsageError(`Invalid value for --graph: ${form}.`, 'Use dot or json.');
}

export const simulateCommand: Command = {
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {
    ...FILE_OPTIONS,
    ...ASSUMPTION_OPTIONS,
    'op-fail': { value: 'OP@NODE=CODE', help: 'Assume the next run of this operation returns CODE' },
    'fencing-fail': { value: 'NODE', help: 'Assume fencing of the node fails' },
    run: { help: 'Simulate transitions until no actions remain' },
    scores: { help: "Show each resource's score on each node" },
    graph: { value: 'dot|json', help: 'Print the transition graph' },
  },
  details: [
    'Without --cib, --config or --report, uses the state of the live cluster. Nothing is changed, and a read-only token is ' +
      'enough. Use - as FILE to read from stdin. Options that make an assumption can be repeated and apply in order.',
    'OP is RESOURCE_OPERATION_INTERVAL, such as web_monitor_10s or web_start_0. CODE is an exit code, or one of ok, ' +
      'error, not-installed, not-configured, not-running, promoted, failed-promoted, timeout.',
    'With --run, the exit code is 1 if actions remain after the last simulated transition.',
  ],
  examples: [
    'nyxctl simulate --node-unclean nyx-primary --run',
    'nyxctl simulate --cib cib.xml --op-fail web_start_0@node1=timeout --run',
    'nyxctl simulate --config draft.yaml --graph dot | dot -Tsvg > plan.svg',
  ],
  async run(context, _given, options): Promise<ExitCode> {
    const graph = graphOption(options);
    if (graph !== null && options.has('json')) throw new UsageError('--graph and --json cannot be used together.');
    const request = requestOf(options);
    const simulation = await answer(context, options, request);
    const [{ actions, edges }] = simulation.transitions;
    const { terminal } = context;
    if (options.has('json')) context.result(simulation);
    else if (graph === 'json') terminal.print(JSON.stringify({ actions, edges }, null, 2));
    else if (graph === 'dot') for (const line of graphDot(actions, edges)) terminal.print(line);
    else {
      const lines = [
        ...assumptionLines(request),
        ...simulationLines(simulation, { scores: options.has('scores'), styles: terminal.styles }),
      ];
      for (const line of lines) terminal.print(line);
    }
    return simulation.settled === false ? EXIT.failed : EXIT.done;
  },
};

const quoted = (text: string): string => `"${printable(text).replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`;

const COLOURS: Readonly<Record<string, string>> = {
  pseudo: 'color="orange" fontcolor="orange"',
  fence: 'color="red" fontcolor="red"',
  shutdown: 'color="blue" fontcolor="blue"',
};

const nodeLine = ({ id, kind, reason }: SimulatedAction): string => {
  const tooltip = reason === null ? '' : ` tooltip=${quoted(reason)}`;
  return `  ${quoted(id)} [ ${COLOURS[kind] ?? 'color="green" fontcolor="black"'}${tooltip} ]`;
};

/** Returns the actions and their ordering as a Graphviz graph. Names are escaped, so that none can break the syntax. */
const graphDot = (actions: readonly SimulatedAction[], edges: SimulatedTransition['edges']): readonly string[] => [
  'digraph "plan" {',
  ...actions.map(nodeLine),
  ...edges.map(({ first, then }) => `  ${quoted(first)} -> ${quoted(then)}`),
  '}',
];
