/** Validates nodes: unique IDs and addresses, matching links, quorum settings, and that this host is listed. */
import { nearestWord, t } from '@nyx/foundation';
import { listedNames, quoted } from '../document/text-forms.ts';
import { isLoopback, parseAddress } from '../model/ip-address.ts';
import { type CheckContext, lineOf, pathName, readEntriesOf, readItems } from './check-context.ts';
import { localNode } from './local-node.ts';

export function checkNodes(context: CheckContext): void {
  if (context.document.nodes === undefined) return;
  checkSome(context);
  checkIds(context);
  checkAddresses(context);
  checkLinks(context);
  checkLoopback(context);
  checkQuorum(context);
  checkHost(context);
}

function checkSome({ document, places, problems }: CheckContext): void {
  if (Object.keys(document.nodes ?? {}).length > 0) return;
  problems.report(places.key(['nodes']), {
    code: 'NYX_CONFIG_OUT_OF_RANGE',
    message: t`\`nodes\` is empty`,
    allowed: t`at least one node`,
    remedy: t`Add the nodes of the cluster, such as \`nyx-primary: { id: 1, links: [10.0.1.1] }\`.`,
  });
}

function checkIds(context: CheckContext): void {
  const users = new Map<number, string>();
  for (const [name, node] of readEntriesOf(context.document.nodes)) {
    if (node.id === undefined) continue;
    const user = users.get(node.id);
    if (user === undefined) users.set(node.id, name);
    else {
      const other = lineOf(context, context.places.value(['nodes', user, 'id']));
      context.problems.report(context.places.value(['nodes', name, 'id']), {
        code: 'NYX_CONFIG_DUPLICATE_NODE_ID',
        message: t`the nodes ${quoted(user)} (${other}) and ${quoted(name)} have the same ID ${node.id}`,
        remedy: t`Give each node a unique ID, and never reuse the ID of a removed node.`,
      });
    }
  }
}

function checkAddresses(context: CheckContext): void {
  const users = new Map<string, readonly (string | number)[]>();
  for (const [name, node] of readEntriesOf(context.document.nodes)) {
    for (const [index, text] of readItems(node.links)) {
      const address = parseAddress(text)?.canonical;
      const path = ['nodes', name, 'links', index] as const;
      const user = address === undefined ? undefined : users.get(address);
      if (address !== undefined && user === undefined) users.set(address, path);
      if (user === undefined) continue;
      context.problems.report(context.places.value(path), {
        code: 'NYX_CONFIG_DUPLICATE_ADDRESS',
        message: t`the address ${quoted(text)} is used twice: here and in ${pathName(user)} (${lineOf(context, context.places.value(user))})`,
        remedy: t`Give every link of every node a unique address.`,
      });
    }
  }
}

/** Link `n` of each node talks to link `n` of the others, so link counts and address families must match. */
function checkLinks(context: CheckContext): void {
  const [first, ...others] = readEntriesOf(context.document.nodes).filter(([, node]) => node.links !== undefined);
  if (!first) return;
  const [firstName, { links: expected = [] }] = first;
  for (const [name, { links = [] }] of others) {
    if (links.length !== expected.length) {
      context.problems.report(context.places.key(['nodes', name, 'links']), {
        code: 'NYX_CONFIG_UNEQUAL_LINKS',
        message: t`the node ${quoted(name)} has ${countOf(links.length)} and ${quoted(firstName)} has ${countOf(expected.length)}`,
        allowed: t`the same number of links on every node`,
        remedy: t`List one address per link for each node, with the links in the same order.`,
      });
    }
    for (const [index, text] of readItems(links))
      checkFamily(context, [name, index, text], [firstName, expected[index]]);
  }
}

/** This is only a warning, because the nodes of a test cluster can share one host. */
function checkLoopback({ document, places, problems }: CheckContext): void {
  const nodes = readEntriesOf(document.nodes);
  if (nodes.length < 2) return;
  const reported = new Set<number>();
  for (const [name, { links }] of nodes) {
    for (const [link, address] of readItems(links)) {
      if (!isLoopback(address) || reported.has(link)) continue;
      reported.add(link);
      problems.report(places.value(['nodes', name, 'links', link]), {
        severity: 'warning',
        code: 'NYX_CONFIG_LOOPBACK_LINK',
        message: t`link ${link} cannot connect two hosts, because ${address} is a loopback address`,
        remedy: t`Give this link addresses on a network between the hosts, or remove it from each node's \`links\`.`,
      });
    }
  }
}

const countOf = (links: number): string => (links === 1 ? t`1 link` : t`${links} links`);

function checkFamily(
  context: CheckContext,
  [name, index, text]: readonly [string, number, string],
  [firstName, firstText]: readonly [string, string | undefined],
): void {
  const family = parseAddress(text)?.family;
  const expected = parseAddress(firstText ?? '')?.family;
  if (family === undefined || expected === undefined || family === expected) return;
  context.problems.report(context.places.value(['nodes', name, 'links', index]), {
    code: 'NYX_CONFIG_MIXED_FAMILIES',
    message: t`link ${index} has an ${family} address on ${quoted(name)} and an ${expected} address on ${quoted(firstName)}`,
    allowed: t`the same address family for a link on all nodes`,
    remedy: t`Write an ${expected} address here, or change this link's address on the other nodes.`,
  });
}

function checkQuorum({ document, places, problems }: CheckContext): void {
  const count = Object.keys(document.nodes ?? {}).length;
  if (document.quorum?.['two-node'] === true && count !== 2) {
    problems.report(places.value(['quorum', 'two-node']), {
      code: 'NYX_CONFIG_TWO_NODE',
      message:
        count === 1
          ? t`\`quorum.two-node\` is set, but 1 node is listed`
          : t`\`quorum.two-node\` is set, but ${count} nodes are listed`,
      allowed: t`\`two-node: true\` with exactly two nodes`,
      remedy: t`Remove \`two-node\`, or list exactly two nodes.`,
    });
  }
  const votes = Object.entries(document.nodes ?? {}).map(([name, node]) => [name, node?.votes ?? 1] as const);
  const [unequal] = votes.find(([, each]) => each !== 1) ?? [];
  if (document.quorum?.['two-node'] === true && count === 2 && unequal !== undefined) {
    problems.report(places.value(['nodes', unequal, 'votes']), {
      code: 'NYX_CONFIG_TWO_NODE',
      message: t`\`quorum.two-node\` is set, but \`${unequal}\` does not have exactly one vote`,
      allowed: t`one vote per node with \`two-node\``,
      remedy: t`Remove \`votes\`, or remove \`two-node\`.`,
    });
  }
  const [voiceless] = votes[0] ?? [];
  if (voiceless !== undefined && votes.every(([, each]) => each === 0)) {
    problems.report(places.value(['nodes', voiceless, 'votes']), {
      code: 'NYX_CONFIG_NO_VOTES',
      message: t`no node has a vote, so no partition could ever be quorate`,
      allowed: t`at least one node with a vote`,
      remedy: t`Remove \`votes\` from the nodes that should vote.`,
    });
  }
  const twoNode = document.quorum?.['two-node'] ?? (count === 2 && unequal === undefined);
  if (twoNode && count === 2 && document.quorum?.['wait-for-all'] === false) {
    problems.report(places.value(['quorum', 'wait-for-all']), {
      severity: 'warning',
      code: 'NYX_CONFIG_NO_WAIT_FOR_ALL',
      message: t`without \`wait-for-all\`, two nodes that start while the network is down will fence each other`,
      remedy: t`Remove \`wait-for-all: false\`.`,
    });
  }
}

function checkHost(context: CheckContext): void {
  const { document, places, problems, surroundings } = context;
  const { host } = surroundings;
  const names = Object.keys(document.nodes ?? {});
  if (host === undefined || names.length === 0 || localNode(context) !== null) return;
  // An invalid or duplicate link address has its own error, and may be the reason why no node matches.
  const hasBadLink = readEntriesOf(document.nodes).some(([node, { links = [] }]) =>
    links.some((_, index) => problems.hasProblemAt(places.value(['nodes', node, 'links', index]))),
  );
  if (hasBadLink) return;
  const name = host.runningAs ?? host.hostName;
  const near = names.includes(name) ? null : nearestWord(name, names);
  problems.report(places.key(['nodes']), {
    code: 'NYX_CONFIG_HOST_NOT_LISTED',
    message:
      host.runningAs === undefined
        ? t`the addresses and the name of this host (${quoted(name)}) do not identify one node under \`nodes\``
        : t`this host runs as the node ${quoted(name)}, which is not listed under \`nodes\``,
    allowed: listedNames(names),
    remedy:
      near === null
        ? t`List this host under \`nodes\` with its own addresses, and remove any other node's link address from the host.`
        : t`Did you mean ${quoted(name)} instead of ${quoted(near)}? Otherwise list this host with its own addresses.`,
  });
}
