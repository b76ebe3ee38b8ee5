/** Formats the last section of the status screen: quorum, configuration, replicated data, witness and fencing. */

import type { StatusView } from '@nyx/contract';
import { describeDuration, listed, listedInFull, printable, printableMessage } from '@nyx/foundation';
import type { Style, Styles } from '../terminal/terminal.ts';
import { commonVersion } from './node-lines.ts';
import type { ScreenOptions } from './screen-options.ts';
import { hangingText } from './text.ts';
import { isInProblems } from './verdict-lines.ts';
import { watchdogText } from './witness-screen.ts';

const LABEL_WIDTH = 11;

/** Formats a label and its text, wrapping the text to the right of the label. */
function fact(label: string, text: string, columns: number, styles: Styles, style: Style = (same) => same): string[] {
  const [first = '', ...rest] = hangingText(' '.repeat(LABEL_WIDTH), text, columns);
  return [styles.dim(label.padEnd(LABEL_WIDTH)) + style(first.slice(LABEL_WIDTH)), ...rest.map(style)];
}

function devicesText(status: StatusView): string {
  const { devices } = status.fencing;
  if (devices.length === 0 && status.witness) return 'no fence devices';
  if (devices.length === 0) return 'no fence devices: resources of a lost node cannot fail over';
  const inState = (state: string) => devices.filter((device) => device.state === state).map((device) => device.id);
  const words: readonly (readonly [string, string])[] = [
    ['working', 'working'],
    ['failing', 'FAILING'],
    ['unknown', 'not checked'],
  ];
  return words
    .map(([state, word]) => [inState(state), word] as const)
    .filter(([names]) => names.length > 0)
    .map(([names, word]) => `${(word === 'working' ? listed : listedInFull)(names)} ${word}`)
    .join(', ');
}

function fencingFacts(status: StatusView, { columns, styles, showsDetails }: ScreenOptions): string[] {
  const { enabled, delay, devices, pending } = status.fencing;
  if (status.nodes.length === 1 && devices.length === 0) {
    return fact('Fencing', 'not needed in a single-node cluster', columns, styles);
  }
  if (!enabled) {
    return fact('Fencing', 'DISABLED: a service could run on two nodes at once', columns, styles, styles.bad);
  }
  const isFailing = devices.some((device) => device.state === 'failing');
  const lines = fact('Fencing', devicesText(status), columns, styles, isFailing ? styles.warn : undefined);
  // Describe how a peer would be fenced if it were lost now. Omit this while a real fencing action is pending.
  const peers = status.nodes.filter(
    ({ name, state }) => name !== status.seenBy && ['online', 'standby'].includes(state),
  );
  const targets = peers.map(({ name }) => name).filter((name) => !delay.except.includes(name));
  if (
    showsDetails &&
    devices.length > 0 &&
    pending.length === 0 &&
    targets.length > 0 &&
    (status.witness?.castingVote ?? status.seenBy) === status.seenBy
  ) {
    const who = peers.length > 1 && targets.length === peers.length ? 'a node' : targets.join(' or ');
    const when = delay.ms === 0 ? 'immediately' : `after ${describeDuration(delay.ms)}, unless it is known to be off`;
    const isSelective = status.witness && status.witness.arbiter !== 'fencing';
    const text = `if ${who} is lost${isSelective ? ' while it runs a service' : ''}, it is fenced ${when}: ${printableMessage(delay.origin)}`;
    lines.push(...fact('', text, columns, styles, styles.dim));
  }
  return lines;
}

function witnessFacts(status: StatusView, { columns, styles, showsDetails }: ScreenOptions): string[] {
  const { witness, quorum } = status;
  if (!witness) return [];
  const { state, reason, url, nodes } = witness;
  const isExplained = (state === 'ready' && !showsDetails) || quorum.reason === reason || isInProblems(status, reason);
  const text = `${state} (${printable(url)})${isExplained ? '' : `: ${printableMessage(reason)}`}`;
  const style = state === 'ready' ? undefined : state === 'blocked' ? styles.bad : styles.warn;
  const watched = nodes.filter(({ watchdog }) => watchdog);
  const watchdogs = [...Map.groupBy(watched, watchdogText)].map(
    ([words, having]) => `${words} on ${having.length > 1 ? 'both nodes' : listed(having.map(({ name }) => name))}`,
  );
  return [
    ...fact('Witness', text, columns, styles, style),
    ...(watchdogs.length === 0 ? [] : fact('Watchdog', watchdogs.join('; '), columns, styles)),
  ];
}

function managerFacts(status: StatusView, columns: number, styles: Styles): string[] {
  const { state, reason } = status.manager;
  if (state === 'dc' || state === 'member' || isInProblems(status, reason)) return [];
  return fact('Manager', printableMessage(reason), columns, styles, styles.warn);
}

function quorumText(status: StatusView): string {
  const { quorate, reason, waitingFor, votes, expectedVotes } = status.quorum;
  if (quorate && votes === expectedVotes) return `quorate, ${votes} of ${expectedVotes} votes`;
  const wait = waitingFor.length === 0 ? '' : ` Waiting for ${listed(waitingFor)}.`;
  return `${quorate ? 'quorate' : 'NOT QUORATE'}: ${printableMessage(reason)}${wait}`;
}

/** Formats the state of each DRBD volume: which replicas are up to date and which are not. Equal volumes share a line. */
function replicaFacts({ replicas }: StatusView, columns: number, styles: Styles): string[] {
  const volumes = [...Map.groupBy(replicas, ({ resource }) => resource)].map(([resource, all]) => {
    const kinds = [...Map.groupBy(all, replicaPhrase)].map(
      ([phrase, of]) => `${phrase} ${listedInFull(of.map(nodeAndShare))}`,
    );
    const peerDisk = all.length === 1 && all[0]?.peerDisk;
    if (peerDisk) kinds.push(`${printable(peerDisk)} on its peer`);
    const isUpToDate = all.every((copy) => replicaPhrase(copy) === UP_TO_DATE);
    const differingKib = Math.max(...all.map((copy) => (copy.peerDisk === 'UpToDate' ? copy.differingKib : 0)));
    if (isUpToDate && differingKib > 0) kinds.push(`${differingKib} KiB differ`);
    if (all.some(({ paused }) => paused)) kinds.push('paused');
    if (all.some(({ verifying }) => verifying)) kinds.push('verifying (keep both nodes running until it ends)');
    const isWhole = isUpToDate && differingKib === 0;
    return { resource, isWhole, text: kinds.join('; ') };
  });
  return [...Map.groupBy(volumes, ({ text }) => text)].flatMap(([text, alike]) => {
    const style = alike.every(({ isWhole }) => isWhole) ? undefined : styles.warn;
    return fact('Data', `${alike.map(({ resource }) => resource).join(', ')}: ${text}`, columns, styles, style);
  });
}

type Copy = StatusView['replicas'][number];
const UP_TO_DATE = 'up to date on';

/** Describes a replica's state as a phrase that is followed by node names. */
function replicaPhrase({ disk, connection, donePercent, outdated }: Copy): string {
  if (connection === 'StandAlone' && disk !== 'Diskless')
    return outdated ? 'Outdated and diverged (StandAlone) on' : 'diverged (StandAlone) on';
  if (donePercent !== null) return disk === 'UpToDate' ? UP_TO_DATE : 'syncing to';
  if (outdated && (disk === 'UpToDate' || disk === 'Consistent')) return 'Outdated on';
  if (disk !== 'UpToDate') return `${printable(disk)} on`;
  return connection === 'Connected' ? UP_TO_DATE : 'up to date but not connected on';
}

const nodeAndShare = ({ node, disk, donePercent }: Copy): string =>
  donePercent === null || disk === 'UpToDate' ? node : `${node} (${donePercent} %)`;

export function factLines(status: StatusView, options: ScreenOptions): string[] {
  const { columns, styles } = options;
  const { quorate } = status.quorum;
  const lines = [
    ...managerFacts(status, columns, styles),
    ...fact('Quorum', quorumText(status), columns, styles, quorate ? undefined : styles.bad),
  ];
  if (status.manager.state === 'down') return lines;
  const { version } = status.configuration;
  const release = commonVersion(status);
  const configuration = version === 0 ? 'cluster not created yet' : `version ${version}`;
  const versions = release === null ? configuration : `${configuration}, Nyx ${printable(release)}`;
  return [
    ...lines,
    // The list of nodes marks the DC.
    ...(status.dc === null ? fact('DC', 'none', columns, styles, styles.warn) : []),
    ...fact('Config', versions, columns, styles, version === 0 ? styles.warn : undefined),
    ...replicaFacts(status, columns, styles),
    ...witnessFacts(status, options),
    // Until the cluster exists, the status knows nothing of the devices in this node's file.
    ...(version === 0 ? [] : fencingFacts(status, options)),
  ];
}
