/** Formats the Resources section of the status screen as a tree of groups and their members, in configuration order. */

import type { FailureDetection, OperationInProgress, ResourceState, ResourceStatus, StatusView } from '@nyx/contract';
import { formatDuration, indexBy, listedInFull, marked, printableMessage } from '@nyx/foundation';
import type { Styles } from '../terminal/terminal.ts';
import { replicaLines } from './database-lines.ts';
import { isActiveTwice, placeWords } from './places.ts';
import type { ScreenOptions } from './screen-options.ts';
import { columnWidth, hangingText, widest } from './text.ts';

const LOOKS: Readonly<Record<ResourceState, readonly [mark: string, style: 'good' | 'warn' | 'bad' | 'dim']>> = {
  started: ['●', 'good'],
  stopped: ['○', 'dim'],
  starting: ['◐', 'warn'],
  stopping: ['◐', 'warn'],
  failed: ['✗', 'bad'],
  blocked: ['✗', 'bad'],
  maintenance: ['◇', 'warn'],
  unknown: ['?', 'warn'],
};

interface Widths {
  readonly id: number;
  readonly state: number;
  readonly agent: number;
}

/** Describes where all members of a group are running. Returns `null` unless all are started in the same place. */
function commonPlace(members: readonly ResourceStatus[]): string | null {
  const place = members[0] ? placeWords(members[0]) : null;
  return members.every((member) => member.state === 'started' && placeWords(member) === place) ? place : null;
}

function stateWords(resource: ResourceStatus, isPlaceShown: boolean): string {
  if (isActiveTwice(resource)) return `active on ${listedInFull(resource.activeOn)}`;
  const place = placeWords(resource);
  // A clone in maintenance mode is not monitored, so its current location is unknown. Its reason line gives the last
  // known location.
  const isUnwatched = resource.state === 'maintenance' && resource.instances !== null;
  if (isPlaceShown || isUnwatched || place === null) return resource.state;
  if (resource.state === 'started') return place;
  return `${resource.state}, ${resource.instances === null ? resource.node : place}`;
}

/**
 * Returns the reason shared by all members of a group, so that it is printed once. Returns `null` if the reasons differ
 * or a member needs none.
 */
function commonReason(members: readonly ResourceStatus[]): string | null {
  const why = members[0]?.why ?? null;
  return members.every((member) => !isQuiet(member) && member.why === why) ? why : null;
}

/** True if the resource is running normally and needs no explanation. */
const isQuiet = (resource: ResourceStatus): boolean =>
  resource.state === 'started' && resource.operation === null && !isActiveTwice(resource);

/** A fail count of INFINITY: a start or stop has failed, and only a retry puts the resource on that node. */
export const FAIL_COUNT_INFINITY = 1_000_000;

function failuresInWords(count: number, node: string): string {
  if (count >= FAIL_COUNT_INFINITY) return `failed to start or stop on ${node}`;
  return `failed ${count === 1 ? 'once' : `${count} times`} on ${node}`;
}

const operationWords = ({ name, node, migration }: OperationInProgress): string =>
  migration ? `live migration from ${migration.source} to ${migration.target}` : `${name} on ${node}`;

function detectionWords(detection: FailureDetection): string {
  if (detection.kind === 'monitor') return `monitor every ${formatDuration(detection.intervalMs)}`;
  return detection.kind === 'kernel-event' ? 'kernel event' : 'suspended';
}

function remarkLines(
  resource: ResourceStatus,
  indent: string,
  isReasonShown: boolean,
  columns: number,
  styles: Styles,
): string[] {
  const failed = Object.entries(resource.failCounts)
    .filter(([, count]) => count > 0)
    .map(([node, count]) => failuresInWords(count, node));
  const texts: readonly (readonly [text: string, style: 'warn' | 'dim'])[] = [
    ...(resource.operation === null ? [] : [[`in progress: ${operationWords(resource.operation)}`, 'warn'] as const]),
    ...(isQuiet(resource) || isReasonShown ? [] : [[printableMessage(resource.why), 'dim'] as const]),
    ...(isQuiet(resource) && failed.length > 0 ? [[failed.join(', '), 'warn'] as const] : []),
  ];
  return texts.flatMap(([text, style]) =>
    hangingText(indent, text, columns).map((line) => indentStyled(line, indent, styles[style], styles)),
  );
}

/** Styles the text of a line while keeping its tree branches dim. */
const indentStyled = (line: string, indent: string, style: (text: string) => string, styles: Styles): string =>
  styles.dim(indent) + style(line.slice(indent.length));

/**
 * Appends "script" to a resource's status line, if it fits, when the resource runs its agent's script instead of Nyx's
 * built-in implementation. The reason is available only through the API.
 */
function withScript(text: string, { implementation }: ResourceStatus, columns: number): string {
  const longer = `${text}  script`;
  return implementation?.kind === 'script' && longer.length <= columns ? longer : text;
}

function resourceLines(
  resource: ResourceStatus,
  branch: { readonly first: string; readonly rest: string },
  shownByGroup: { readonly place: boolean; readonly reason: boolean },
  widths: Widths,
  columns: number,
  styles: Styles,
): string[] {
  const [mark, style] = isActiveTwice(resource) ? (['✗', 'bad'] as const) : LOOKS[resource.state];
  const words = stateWords(resource, shownByGroup.place).padEnd(widths.state);
  const shortAgent = resource.agent.replace(/^(ocf:)?[^:]*:/, '');
  const before = branch.first.length + 2 + Math.max(widths.id, resource.id.length) + 2 + words.length + 2;
  const agent = before + widths.agent + 2 + 18 <= columns ? resource.agent.padEnd(widths.agent) : shortAgent.padEnd(12);
  // On a narrow screen, omit first how the resource's failures are detected, and then its agent. The resource's state
  // is always shown.
  const room = columns - before;
  const all = withScript(
    resource.detection ? `${agent}  ${detectionWords(resource.detection)}` : agent,
    resource,
    room,
  ).trimEnd();
  const details = room < 12 ? undefined : [all, shortAgent].find((text) => text.length <= room);
  const head = [
    styles.dim(branch.first),
    `${styles[style](mark)} ${resource.id.padEnd(widths.id)}  `,
    details === undefined ? styles[style](words.trimEnd()) : `${styles[style](words)}  ${styles.dim(details)}`,
  ].join('');
  return [head.trimEnd(), ...remarkLines(resource, `${branch.rest}  `, shownByGroup.reason, columns, styles)];
}

const asReason =
  (styles: Styles) =>
  (line: string): string =>
    styles.dim(`  │ ${line.slice(4)}`);

function groupLines(
  group: string,
  members: readonly ResourceStatus[],
  widths: Widths,
  columns: number,
  styles: Styles,
): string[] {
  const place = commonPlace(members);
  const where = place === null ? '' : `  ${styles.good(place)}`;
  const reason = commonReason(members);
  return [
    `  ${styles.bold(group)}${where}`,
    ...(reason === null ? [] : hangingText('  │ ', printableMessage(reason), columns).map(asReason(styles))),
    ...members.flatMap((member, index) => {
      const isLast = index === members.length - 1;
      const branch = { first: isLast ? '  └─ ' : '  ├─ ', rest: isLast ? '     ' : '  │  ' };
      return resourceLines(member, branch, { place: place !== null, reason: reason !== null }, widths, columns, styles);
    }),
  ];
}

const membersOf = indexBy(({ group }: ResourceStatus) => group);

function widthsOf(resources: readonly ResourceStatus[], columns: number): Widths {
  const isShownByGroup = ({ group }: ResourceStatus) =>
    group !== null && commonPlace(membersOf(resources, group)) !== null;
  return {
    id: columnWidth(
      resources.map((resource) => resource.id),
      0.4 * columns,
    ),
    state: columnWidth(
      resources.map((resource) => stateWords(resource, isShownByGroup(resource))),
      0.3 * columns,
    ),
    agent: widest(resources.map((resource) => resource.agent)),
  };
}

export function resourcesLines(status: StatusView, { columns, styles, showsDetails }: ScreenOptions): string[] {
  // How failures are detected needs an explanation, and reads like a failure.
  const resources = showsDetails ? status.resources : status.resources.map((each) => ({ ...each, detection: null }));
  if (status.manager.state === 'down') return [styles.dim('  resource states are unknown until the manager responds')];
  if (resources.length === 0 && status.configuration.version === 0)
    return [styles.dim('  unknown until this node has joined a cluster')];
  if (resources.length === 0)
    return [styles.dim(marked`  none configured; to add one: [[nyxctl resource add --help]]`)];
  const widths = widthsOf(resources, columns);
  const shown = new Set<string>();
  return resources.flatMap((resource) => {
    const { group } = resource;
    if (group === null)
      return [
        ...resourceLines(
          resource,
          { first: '  ', rest: '  ' },
          { place: false, reason: false },
          widths,
          columns,
          styles,
        ),
        ...replicaLines(status, resource.id, columns, styles),
      ];
    if (shown.has(group)) return [];
    shown.add(group);
    return groupLines(group, membersOf(resources, group), widths, columns, styles);
  });
}
