/** `resource list`, `resource show`, `node list` and `fence list`. Secrets are masked, also for administrators. */
import { readValue } from '@nyx/crm/configuration';
import type { ResourceStatus, StatusView } from '@nyx/crm/contract';
import { constraintsAbout, constraintWords, documentEntry, flowText, isTree, writtenValue } from '@nyx/crm/editing';
import { redactDocument } from '@nyx/crm/redactor';
import { NyxError, printable } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { formatTable } from '../screens/table.ts';

/** The cell of each column, by heading. */
type Columns<Item> = Readonly<Record<string, (item: Item) => string | null>>;

/** Throws `NYX_CLUSTER_NOT_READY` rather than let a script take an empty list for an empty cluster. */
async function configuredStatus(context: CommandContext): Promise<StatusView> {
  const status = await context.api().status();
  if (status.configuration.version > 0) return status;
  const message = `This node does not have the cluster state yet: ${printable(status.manager.reason)}`;
  throw new NyxError('NYX_CLUSTER_NOT_READY', message);
}

function printTable<Item>({ terminal }: CommandContext, columns: Columns<Item>, items: readonly Item[]): void {
  const rows = items.map((item) => Object.values(columns).map((cell) => printable(cell(item) || '-')));
  for (const line of formatTable(Object.keys(columns), rows, terminal)) terminal.print(line);
}

const listing = <Item>(
  summary: string,
  itemsOf: (status: StatusView) => readonly Item[],
  columns: Columns<Item>,
): Command => ({
  summary,
  argumentsUsage: '',
  argumentCount: [0, 0],
  options: {},
  details: ['Shows the view of the node that answers. With --json, each item has the same fields as in the status.'],
  examples: [],
  async run(context) {
    const items = itemsOf(await configuredStatus(context));
    context.result(items);
    printTable(context, columns, items);
    return EXIT.done;
  },
});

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

export const resourceList = listing(
  'List resources and where they run',
  ({ resources }) => resources,
  RESOURCE_COLUMNS,
);

export const nodeList = listing('List nodes and their state', ({ nodes }) => nodes, {
  NODE: ({ name }) => name,
  ID: ({ id }) => String(id),
  STATE: ({ state }) => state,
  STANDBY: ({ standby }) => (standby ? 'yes' : 'no'),
  DC: ({ dc }) => (dc ? 'yes' : 'no'),
  VERSION: ({ version }) => printable(version ?? ''),
});

export const fenceList = listing('List fence devices and their state', ({ fencing }) => fencing.devices, {
  DEVICE: ({ id }) => id,
  AGENT: ({ agent }) => agent,
  TARGETS: ({ targets }) => targets.join(','),
  STATE: ({ state }) => state,
});

const settingLines = (settings: unknown, indent: string): readonly string[] =>
  Object.entries(isTree(settings) ? settings : {}).flatMap(([key, value]) =>
    isTree(value)
      ? [`${indent}${printable(key)}:`, ...settingLines(value, `${indent}  `)]
      : [indent + printable(`${key}: ${flowText(value)}`)],
  );

export const resourceShow: Command = {
  summary: "Show a resource's settings, constraints and state",
  argumentsUsage: 'RESOURCE',
  argumentCount: [1, 1],
  options: {},
  details: ['RESOURCE may be a group. Settings are shown as they are written, without defaults. Passwords are masked.'],
  examples: ['nyxctl resource show web'],
  async run(context, [id = '']) {
    const { terminal } = context;
    const resources = (await configuredStatus(context)).resources.filter((each) => each.id === id || each.group === id);
    const document = redactDocument((await context.api().configuration()).document);
    const settings = writtenValue(document, documentEntry(document, 'resource', id).own);
    const names = resources.flatMap((each) => [each.id, each.group ?? id]);
    const about = constraintsAbout(readValue(document), names);
    const constraints = constraintWords(document).filter((_, index) => about.includes(index));
    context.result({ id, settings, constraints, resources });
    printTable(context, RESOURCE_COLUMNS, resources);
    const sections = {
      Settings: settingLines(settings, '  '),
      Constraints: constraints.map((text) => `  ${printable(text)}`),
    };
    for (const [heading, lines] of Object.entries(sections))
      if (lines.length > 0) for (const line of ['', terminal.styles.bold(heading), ...lines]) terminal.print(line);
    return EXIT.done;
  },
};
