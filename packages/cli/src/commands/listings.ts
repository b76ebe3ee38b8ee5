/** `resource list`, `node list`, `fence-device list`, `alert list`, `defaults show` and `options show`. Secrets are masked, also for administrators. */

import type { ResourceStatus, StatusView } from '@nyx/contract';
import { marked, NyxError, printable, printableMessage } from '@nyx/foundation';
import type { Command, CommandContext } from '../command.ts';
import { EXIT } from '../exit-code.ts';
import { formatTable } from '../screens/table.ts';

/** The cell of each column, by heading. */
type Columns<Item> = Readonly<Record<string, (item: Item) => string | null>>;

/** Throws `NYX_CLUSTER_NOT_READY` rather than let a script take an empty list for an empty cluster. */
export async function configuredStatus(context: CommandContext): Promise<StatusView> {
  const status = await context.api().status();
  if (status.configuration.version > 0) return status;
  const message = `This node does not have the cluster state yet: ${printableMessage(status.manager.reason)}`;
  throw new NyxError('NYX_CLUSTER_NOT_READY', message);
}

export function printTable<Item>({ terminal }: CommandContext, columns: Columns<Item>, items: readonly Item[]): void {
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

export const RESOURCE_COLUMNS: Columns<ResourceStatus> = {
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

/** The parser of the configuration takes longer to load than the other listings take in all. */
const editing = () => import('@nyx/config/editing');

export const alertList = listing(
  'alerts',
  marked`Webhook addresses are not shown, because they grant access. To send a test message: [[nyxctl alert test ALERT]]`,
  async ({ api }) => (await editing()).alertSummaries((await api().configuration()).document),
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
    async ({ api }) => (await editing()).sectionSettings((await api().configuration()).document, section),
    {
      KEY: ({ key }) => key,
      VALUE: ({ value }) => value,
      SOURCE: ({ configured }) => (configured ? 'configured' : 'built-in'),
    },
  );

export const defaultsShow = sectionListing('defaults');
export const optionsShow = sectionListing('options');
