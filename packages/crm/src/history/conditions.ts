/**
 * Defines the conditions that tie events together. A condition, such as "node a is away", begins with one event and ends
 * with another. The events about it in between belong to the same incident, however long it lasts.
 */

import type { ClusterConfiguration } from '@nyx/config';
import type { LaterKind } from '@nyx/contract/event-kinds';
import { reportingOf } from '../replicated/reporting/journal.ts';
import { type ClusterState, findNode, isNodeOnline } from '../replicated/state/cluster-state.ts';
import { isUnfit } from '../replicated/state/fitness.ts';
import { nodesOfSubject } from '../replicated/state/incidents.ts';
import type { StoredEntry } from '../reporting/catalog.ts';
import { isClusterRestart, namedIn } from './event-subjects.ts';

/** How an event relates to a condition. */
export interface ConditionTie {
  /** Identifies the condition by its kind and its subjects. */
  readonly key: string;
  /** `mentions` lets later events find the incident without keeping it open. `follows` only joins the incident. */
  readonly effect: 'begins' | 'ends' | 'mentions' | 'follows';
  /** Unless the condition holds, the event joins its incident only this long after the last event about it. */
  readonly withinMs: number;
  /** Present if the event begins the condition. */
  readonly holds?: Holds;
}

/** Whether a condition whose end was not logged still holds. Its node may have been removed or restarted since. */
export type Holds = (state: ClusterState, configuration: ClusterConfiguration | null) => boolean;

/** A fault that returns within this time is flapping, and continues its incident. */
const FLAPPING_MS = 600_000;
/** The time within which several nodes report the same fault. */
export const SAME_FAULT_MS = 3000;
/** The time within which the consequences of a membership change are logged. The alert about a problem takes a minute. */
const AFTERMATH_MS = 120_000;
const LINK_NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7];
const MEMBERSHIP = 'membership';

const tie = (effect: 'ends' | 'mentions' | 'follows', key: string, withinMs = 0): ConditionTie => ({
  key,
  effect,
  withinMs,
});
const flapping = (key: string, isOver: boolean, holds: Holds): ConditionTie =>
  isOver ? tie('ends', key, FLAPPING_MS) : { key, effect: 'begins', withinMs: FLAPPING_MS, holds };

const isAway =
  (node: string): Holds =>
  (state, configuration) =>
    configuration?.nodes.some(({ name }) => name === node) === true && !isNodeOnline(state, node);

const hasLink =
  (nodes: readonly string[], link: number): Holds =>
  (_, configuration) =>
    !configuration ||
    nodes.every((node) => configuration.nodes.some(({ name, links }) => name === node && link < links.length));

const hasFaultyReplica =
  (node: string, volume: unknown): Holds =>
  (state) =>
    (findNode(state, node)?.replicas ?? []).some(
      ({ name, disk, connection }) => name === volume && (disk !== 'UpToDate' || connection === 'StandAlone'),
    );

const cannotLaunch =
  (node: string, resource: string | null): Holds =>
  ({ instances }) =>
    instances.some((each) => each.node === node && each.resource === resource && each.launchFailure);

/** Returns the two nodes of a link event, sorted by name. */
export const linkEnds = ({ by, node }: StoredEntry): string[] => [by, node ?? ''].sort();

const absenceTies = ({ node }: StoredEntry): readonly ConditionTie[] => [
  { key: `node ${node}`, effect: 'begins', withinMs: 0, holds: isAway(node ?? '') },
  tie('follows', `removal ${node}`, FLAPPING_MS),
  tie('mentions', MEMBERSHIP),
];

/** Returns the ties of an event, the strongest first. */
export function conditionTies(entry: StoredEntry): readonly ConditionTie[] {
  const { kind, resource } = entry;
  const node = entry.node ?? '';
  switch (kind) {
    case 'node-lost':
    case 'node-left':
    case 'shutdown-failed':
    case 'fencing-succeeded':
      return absenceTies(entry);
    case 'node-joined':
      return [tie('ends', `node ${node}`), tie('mentions', MEMBERSHIP)];
    case 'fencing-delayed':
    case 'fencing-started':
    case 'fencing-failed':
      return [tie('follows', `node ${node}`), tie('mentions', `removal ${node}`, FLAPPING_MS)];
    case 'powered-on':
    case 'power-on-failed':
    case 'unfencing-succeeded':
    case 'unfencing-failed':
      return [tie('follows', `node ${node}`, AFTERMATH_MS), tie('mentions', `access ${node}`, FLAPPING_MS)];
    case 'link-down':
    case 'link-up':
      return linkTies(entry);
    case 'node-unfit':
    case 'node-fit':
      return [flapping(`unfit ${node}`, kind === 'node-fit', (state) => isUnfit(findNode(state, node)))];
    case 'network':
      return [
        flapping(`network ${node}`, entry.code === 'network-recovered', (state) =>
          Boolean(findNode(state, node)?.networkFailure),
        ),
      ];
    case 'data':
      return replicaTies(entry, node);
    case 'failure':
      return [tie('mentions', `failure ${node} ${resource}`, FLAPPING_MS)];
    case 'launch-failed':
    case 'launch-recovered':
      return [
        flapping(`launch ${node} ${resource}`, kind === 'launch-recovered', cannotLaunch(node, resource)),
        tie('follows', `unfit ${node}`),
      ];
    case 'problem':
    case 'problem-resolved':
      return problemTies(entry);
    case 'outage':
    case 'witness':
    case 'quorum':
    case 'dc':
    case 'retry':
    case 'transition-started':
    case 'operation-started':
    case 'operation-finished':
    case 'operation-failed':
    case 'multiple-active':
    case 'failover':
    case 'service-down':
    case 'service-back':
    case 'settled':
    case 'configuration':
    case 'command':
    case 'attribute':
    case 'divergence':
      return tiesByCode(entry);
    default:
      kind satisfies LaterKind;
      return [];
  }
}

function linkTies(entry: StoredEntry): readonly ConditionTie[] {
  const { kind, data } = entry;
  return [
    flapping(
      `link ${data.link} ${linkEnds(entry).join(' ')}`,
      kind === 'link-up',
      hasLink(linkEnds(entry), Number(data.link)),
    ),
    // One failed network adapter takes down the links to all peers.
    ...linkEnds(entry).map((end) => tie('mentions', `adapter ${data.link} ${end}`, SAME_FAULT_MS)),
  ];
}

function replicaTies(entry: StoredEntry, node: string): readonly ConditionTie[] {
  return [
    flapping(
      `replica ${node} ${entry.parameters.volume}`,
      entry.code === 'replica-up-to-date',
      hasFaultyReplica(node, entry.parameters.volume),
    ),
    tie('follows', `node ${node}`, AFTERMATH_MS),
  ];
}

/** The alert about a problem joins the incident that the problem's own events have begun, if there is one. */
function problemTies({ kind, parameters: { subjects } }: StoredEntry): readonly ConditionTie[] {
  return (Array.isArray(subjects) ? subjects : []).flatMap((subject: string) => {
    const nodes = nodesOfSubject(subject);
    const related = [
      ...nodes.flatMap((node) => [`node ${node}`, `network ${node}`, `unfit ${node}`]),
      ...(subject.includes(' link:') ? LINK_NUMBERS.map((link) => `link ${link} ${nodes.join(' ')}`) : []),
      ...(subject.includes(' witness:') ? ['witness'] : []),
    ];
    return [
      flapping(subject, kind === 'problem-resolved', (state) =>
        reportingOf(state).incidents.some((each) => each.subject === subject && each.state !== 'ended'),
      ),
      ...related.map((key) => tie('follows', key, key === 'witness' ? AFTERMATH_MS : 0)),
    ];
  });
}

function tiesByCode(entry: StoredEntry): readonly ConditionTie[] {
  const nodes = () => namedIn(entry, 'node');
  switch (entry.code) {
    case 'power-off-confirmed':
    case 'power-on-requested':
    case 'change-awaits-fencing':
      return nodes().map((node) => tie('follows', `node ${node}`));
    case 'fencing-requested':
    case 'measurement-started':
    case 'node-leaving':
    case 'node-restarting':
      return nodes().flatMap((node) => [tie('follows', `node ${node}`), tie('mentions', `removal ${node}`)]);
    case 'failover-test-started':
      return nodes().flatMap((node) => [tie('mentions', `removal ${node}`), tie('mentions', 'test')]);
    case 'failover-test-finished':
    case 'failover-test-failed':
      return [tie('follows', 'test', Number.POSITIVE_INFINITY)];
    case 'recovery-confirmed':
    case 'partition-allowed':
      return [tie('follows', MEMBERSHIP, Number.POSITIVE_INFINITY)];
    case 'witness-unusable':
      return [tie('mentions', 'witness', FLAPPING_MS)];
    case 'witness-ready':
      return [tie('follows', 'witness', AFTERMATH_MS), tie('follows', MEMBERSHIP, AFTERMATH_MS)];
    case 'witness-won':
    case 'casting-vote-given':
    case 'arbitration-by-fencing':
    case 'promotion-claimed':
    case 'promotion-released':
    case 'local-data-chosen':
    case 'database-alone':
    case 'database-replica-connected':
    case 'database-replica-current':
    case 'database-primary-chosen':
      return [tie('follows', MEMBERSHIP, AFTERMATH_MS)];
    default:
      if (isClusterRestart(entry)) return [tie('mentions', MEMBERSHIP)];
      return entry.kind === 'quorum' || entry.kind === 'dc' ? [tie('follows', MEMBERSHIP, AFTERMATH_MS)] : [];
  }
}
