/** Formats the Nodes section of the status screen, including the links to each node. */

import type { LinkStatus, NodeState, NodeStatus, StatusView } from '@nyx/contract';
import { isUnanswered, isUnresponsive } from '@nyx/contract/link-replies';
import { describeDuration, describeRoundTrip, printable, printableMessage } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { counted, hangingText, widest } from './text.ts';
import { isInProblems } from './verdict-lines.ts';

const LOOKS: Readonly<
  Record<NodeState, readonly [mark: string, style: 'good' | 'warn' | 'bad' | 'dim', words: string]>
> = {
  online: ['●', 'good', 'online'],
  standby: ['◐', 'warn', 'standby'],
  joining: ['◐', 'warn', 'joining'],
  lost: ['✗', 'bad', 'lost'],
  fencing: ['✗', 'bad', 'being fenced'],
  fenced: ['○', 'warn', 'fenced'],
  left: ['○', 'dim', 'left'],
  'never-seen': ['○', 'dim', 'never seen'],
};

function lookOf({ overrides }: StatusView, { name, state, links, unfit }: NodeStatus): (typeof LOOKS)[NodeState] {
  if ((state === 'online' || state === 'standby') && isUnresponsive(links)) return ['?', 'warn', 'not responding'];
  if (unfit && state === 'online') return ['▲', 'warn', 'unfit'];
  const isPaused = overrides.some(({ kind, node }) => kind === 'maintenance' && node === name);
  return isPaused && state === 'online' ? ['◇', 'warn', 'maintenance'] : LOOKS[state];
}

function upText(link: LinkStatus): string {
  if (isUnanswered(link)) return `link ${link.link} no reply for ${describeDuration(link.unansweredMs ?? 0)}`;
  return link.roundTripUs === null
    ? `link ${link.link} up`
    : `link ${link.link} ${describeRoundTrip(link.roundTripUs)}`;
}

/**
 * Summarizes the links to a node in one phrase. Returns `null` if each link needs its own line: some are up and some
 * are down, or this node cannot use its address or port on one of them.
 */
function linksInShort(links: readonly LinkStatus[]): string | null {
  if (links.every((link) => link.state === 'up')) return links.map(upText).join(', ');
  const sinceMs = Math.min(...links.map((link) => link.changedMsAgo));
  if (links.every((link) => link.state === 'down' && !link.localProblem))
    return `all links down for ${describeDuration(sinceMs)}`;
  return null;
}

function linkLine(link: LinkStatus, styles: Styles): string {
  const path = `${link.localAddress} → ${link.peerAddress}`;
  if (link.state === 'up') return `      ${styles.good('up  ')}  ${styles.dim(`${upText(link)}, ${path}`)}`;
  const flaps = link.flaps > 0 ? `, ${counted(link.flaps, 'flap')} before` : '';
  const about = link.localProblem ? printable(link.localProblem) : path;
  return `      ${styles.bad('down')}  link ${link.link} for ${describeDuration(link.changedMsAgo)}, ${about}${flaps}`;
}

/** Returns the Nyx version of the reachable nodes, or `null` if they run different ones. */
export function commonVersion({ nodes }: StatusView): string | null {
  const [version = null, ...others] = new Set(nodes.flatMap((node) => node.version ?? []));
  return others.length === 0 ? version : null;
}

function nodeLines(
  node: NodeStatus,
  status: StatusView,
  widths: readonly [number, number],
  columns: number,
  styles: Styles,
): string[] {
  const [mark, style, words] = lookOf(status, node);
  const short = linksInShort(node.links);
  const remarks = [
    ...(node.dc ? ['DC'] : []),
    ...(node.name === status.seenBy ? ['this node'] : []),
    ...(node.standby && node.state !== 'standby' ? ['will rejoin in standby'] : []),
    ...(short === null || short === '' ? [] : [short]),
    ...(node.version === null || commonVersion(status) !== null ? [] : [`Nyx ${printable(node.version)}`]),
  ].join(', ');
  const paint = styles[style];
  const head = `  ${paint(mark)} ${node.name.padEnd(widths[0])}  ${paint(words.padEnd(widths[1]))}  ${styles.dim(remarks)}`;
  const awaitsFencing = status.fencing.pending.some(({ target }) => target === node.name);
  const pendingLines =
    node.pending === null || awaitsFencing || isInProblems(status, node.pending)
      ? []
      : hangingText('      pending: ', printableMessage(node.pending), columns);
  return [
    head.trimEnd(),
    ...(short === null ? node.links.map((link) => linkLine(link, styles)) : []),
    ...pendingLines.map((line) => styles.warn(line)),
  ];
}

export function nodesLines(status: StatusView, columns: number, styles: Styles): string[] {
  const widths = [
    widest(status.nodes.map((node) => node.name)),
    widest(status.nodes.map((node) => lookOf(status, node)[2])),
  ] as const;
  return status.nodes.flatMap((node) => nodeLines(node, status, widths, columns, styles));
}

/** Returns one line for each state that a node is in. */
export function nodesSummary(status: StatusView, styles: Styles): string[] {
  const groups = Map.groupBy(status.nodes, (node) => {
    const [mark, style, words] = lookOf(status, node);
    return styles[style](`${mark} ${words}`);
  });
  return [...groups].map(([state, nodes]) => `  ${state}: ${nodes.map(({ name }) => name).join(', ')}`);
}
