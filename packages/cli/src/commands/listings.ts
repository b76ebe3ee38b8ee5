/** `resource list`, `resource show`, `node list`, `fence-device list`, `alert list`, `defaults show` and `options show`. Secrets are masked, also for administrators. */

import { alertSummaries, flowText, isTree, sectionSettings } from '@nyx/config/editing';
import type { ResourceStatus, StatusView } from '@nyx/contract';
import { isNyxError, marked, NyxError, printable, printableMessage } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { arrivalLines, whyLines } from '../screens/reason-lines.ts';
import { formatTable } from '../screens/table.ts';
import { hangingText, momentNear } from '../screens/text.ts';
import { agentLogLines } from './logs.ts';

/** The cell of each column, by heading. */
type Columns<Item> = Readonly<Record<string, (item: Item) => string | null>>;

/** Throws `NYX_CLUSTER_NOT_READY` rather than let a script take an empty list for an empty cluster. */
export async function configuredStatus(context: CommandContext): Promise<StatusView> {
  const status = await context.api().status();
  if (status.configuration.version > 0) return status;
  const message = `This node does not have the cluster state yet: ${printableMessage(status.manager.reason)}`;
  throw new NyxError('NYX_CLUSTER_NOT_READY', message);
}

function printTable<Item>({ terminal }: CommandContext, columns: Columns<Item>, items: readonly Item[]): void {
  const rows = items.map((item) => Object.values(columns).map((cell) => printable(cell(item) || '-')));
  for (const line of formatTable(Object.keys(columns), rows, terminal)) terminal.print(line);
}

const listing = <Item>(
  name: string,
  details: string,
  itemsOf: (context: CommandContext) => Promise<readonly Item[]>,
  columns: Columns<Item>,
): Command => ({
  argumentsUsage: '',
  options: {},
  details: [details],
  examples: [],
  async run(context) {
    const items = await itemsOf(context);
    context.result({ [name]: items });
    printTable(context, columns, items);
    return EXIT.done;
  },
});

const statusListing = <Item>(
  name: string,
  itemsOf: (status: StatusView) => readonly Item[],
  columns: Columns<Item>,
): Command =>
  listing(
    name,
    'Shows the view of the node that answers. With --json, each item has the same fields as in the status.',
    async (context) => itemsOf(await configuredStatus(context)),
    columns,
  );

function nodesOf({ instances, activeOn, node }: ResourceStatus): string | null {
  const names =
    instances?.map((each) => (each.role === 'Promoted' ? `${each.node} (promoted)` : each.node)) ?? activeOn;
  return names.join(',') || node;
}

const RESOURCE_COLUMNS: Columns<ResourceStatus> = {
  RESOURCE: ({ id }) => id,
  GROUP: ({ group }) => group,
  AGENT: ({ agent }) => agent,
  STATE: ({ state }) => state,
  NODES: nodesOf,
};

export const resourceList = statusListing('resources', ({ resources }) => resources, RESOURCE_COLUMNS);

export const nodeList = statusListing('nodes', ({ nodes }) => nodes, {
  NODE: ({ name }) => name,
  ID: ({ id }) => String(id),
  STATE: ({ state }) => state,
  STANDBY: ({ standby }) => (standby ? 'yes' : 'no'),
  DC: ({ dc }) => (dc ? 'yes' : 'no'),
  VERSION: ({ version }) => printable(version ?? ''),
});

export const fenceList = statusListing('devices', ({ fencing }) => fencing.devices, {
  DEVICE: ({ id }) => id,
  AGENT: ({ agent }) => agent,
  TARGETS: ({ targets }) => targets.join(','),
  STATE: ({ state }) => state,
});

export const alertList = listing(
  'alerts',
  marked`Webhook addresses are not shown, because they grant access. To send a test message: [[nyxctl alert test ALERT]]`,
  async ({ api }) => alertSummaries((await api().configuration()).document),
  {
    ALERT: ({ id }) => id,
    KIND: ({ kind }) => kind,
    EVENTS: ({ events }) => events.join(','),
    RECIPIENTS: ({ recipients }) => recipients.join(','),
  },
);

const sectionListing = (section: 'defaults' | 'options'): Command =>
  listing(
    'settings',
    `Lists every key of ${section} set, with its configured or built-in value. A key without a value depends on other settings.`,
    async ({ api }) => sectionSettings((await api().configuration()).document, section),
    {
      KEY: ({ key }) => key,
      VALUE: ({ value }) => value,
      SOURCE: ({ configured }) => (configured ? 'configured' : 'built-in'),
    },
  );

export const defaultsShow = sectionListing('defaults');
export const optionsShow = sectionListing('options');

const settingLines = (settings: unknown, indent: string): readonly string[] =>
  Object.entries(isTree(settings) ? settings : {}).flatMap(([key, value]) =>
    isTree(value)
      ? [`${indent}${printable(key)}:`, ...settingLines(value, `${indent}  `)]
      : [indent + printable(`${key}: ${flowText(value)}`)],
  );

/** Returns `null` if the caller's role may not read agent logs. */
const agentOutput = (context: CommandContext, id: string) =>
  context
    .api()
    .resourceLog(id, { lines: 10 })
    .catch((error) => {
      if (isNyxError(error) && error.code === 'NYX_API_FORBIDDEN') return null;
      throw error;
    });

export const resourceShow: Command = {
  argumentsUsage: 'RESOURCE',
  options: {},
  details: [
    'RESOURCE may be a group or a clone. Settings are shown as they are written, without defaults. Passwords are masked.',
    'Also shows why the resource runs where it does, its last move and recent operations. Agent output needs the role operator.',
  ],
  examples: ['nyxctl resource show web'],
  async run(context, [id = '']) {
    const { terminal, program } = context;
    const details = await context.api().resourceDetails(id);
    const output = await agentOutput(context, id);
    context.result({ ...details, output });
    const { resources, placement, arrivals, failures, settings, constraints, operations } = details;
    printTable(context, RESOURCE_COLUMNS, resources);
    const paper = { styles: terminal.styles, columns: terminal.columns - 2 };
    const timed = (at: string, text: string) =>
      hangingText(`${momentNear(at, new Date().toISOString())}  `, printable(text), paper.columns);
    const sections = {
      Placement: [
        ...(placement ? whyLines(placement, paper, { program, files: '', scores: false, actions: false }) : []),
        ...arrivalLines(arrivals, paper),
      ],
      Failures: failures.flatMap((each) =>
        timed(each.at, `${each.operation} of ${each.resource} on ${each.node}: ${each.reason}`),
      ),
      Settings: settingLines(settings, ''),
      Constraints: constraints.map((text) => printable(text)),
      'Recent operations': operations.toReversed().flatMap(({ at, message }) => timed(at, message)),
      'Agent output': [
        ...agentLogLines(output?.lines ?? [], terminal),
        ...(output?.missingNodes ?? []).map((node) => `${printable(node)} did not answer.`),
      ],
    };
    for (const [heading, lines] of Object.entries(sections))
      if (lines.length > 0)
        for (const line of ['', terminal.styles.bold(heading), ...lines.map((each) => `  ${each}`)])
          terminal.print(line);
    return EXIT.done;
  },
};
