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
  /** The kind of the condition and its subjects, separated by spaces. */
  readonly key: string;
  /** `mentions` lets later events find the incident without keeping it open. `follows` only joins the incident. */
  readonly effect: 'begins' | 'ends' | 'mentions' | 'follows';
  /** Unless the condition holds, the event joins its incident only this long after the last event about it. */
  readonly withinMs: number;
}

/** A fault that returns within this time is flapping, and continues its incident. */
const FLAPPING_MS = 600_000;
/** The time within which several nodes report the same fault. */
export const SAME_FAULT_MS = 3000;
/** The time within which the consequences of a membership change are logged. The alert about a problem takes a minute. */
const AFTERMATH_MS = 120_000;
const LINK_NUMBERS = [0, 1, 2, 3, 4, 5, 6, 7];
const MEMBERSHIP = 'membership';

const tie = (effect: ConditionTie['effect'], key: string, withinMs = 0): ConditionTie => ({ key, effect, withinMs });
const flapping = (key: string, isOver: boolean): ConditionTie => tie(isOver ? 'ends' : 'begins', key, FLAPPING_MS);

/** Returns the two nodes of a link event, sorted by name. */
export const linkEnds = ({ by, node }: StoredEntry): string[] => [by, node ?? ''].sort();

const absenceTies = ({ node }: StoredEntry): readonly ConditionTie[] => [
  tie('begins', `node ${node}`),
  tie('follows', `removal ${node}`, FLAPPING_MS),
  tie('mentions', MEMBERSHIP),
];

/** Returns the ties of an event, the strongest first. */
export function conditionTies(entry: StoredEntry): readonly ConditionTie[] {
  const { kind, node, resource, data } = entry;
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
      return [
        flapping(`link ${data.link} ${linkEnds(entry).join(' ')}`, kind === 'link-up'),
        // One failed network adapter takes down the links to all peers.
        ...linkEnds(entry).map((end) => tie('mentions', `adapter ${data.link} ${end}`, SAME_FAULT_MS)),
      ];
    case 'node-unfit':
    case 'node-fit':
      return [flapping(`unfit ${node}`, kind === 'node-fit')];
    case 'network':
      return [flapping(`network ${node}`, entry.code === 'network-recovered')];
    case 'data':
      return [
        flapping(`replica ${node} ${entry.parameters.volume}`, entry.code === 'replica-up-to-date'),
        tie('follows', `node ${node}`, AFTERMATH_MS),
      ];
    case 'failure':
      return [tie('mentions', `failure ${node} ${resource}`, FLAPPING_MS)];
    case 'launch-failed':
    case 'launch-recovered':
      return [flapping(`launch ${node} ${resource}`, kind === 'launch-recovered'), tie('follows', `unfit ${node}`)];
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
      flapping(subject, kind === 'problem-resolved'),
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

/** Whether a condition whose end was not logged still holds. Its node may have been removed or restarted since. */
export function conditionHolds(key: string, state: ClusterState, configuration: ClusterConfiguration | null): boolean {
  const [kind, first = '', ...rest] = key.split(' ');
  const configured = (node: string) => configuration?.nodes.find(({ name }) => name === node);
  switch (kind) {
    case 'node':
      return configured(first) !== undefined && !isNodeOnline(state, first);
    case 'link':
      return rest.every((node) => !configuration || Number(first) < (configured(node)?.links.length ?? 0));
    case 'network':
      return findNode(state, first)?.networkFailure != null;
    case 'unfit':
      return isUnfit(findNode(state, first));
    case 'replica':
      return (findNode(state, first)?.replicas ?? []).some(
        ({ name, disk, connection }) => name === rest[0] && (disk !== 'UpToDate' || connection === 'StandAlone'),
      );
    case 'launch':
      return state.instances.some((each) => each.node === first && each.resource === rest[0] && each.launchFailure);
    default:
      return reportingOf(state).incidents.some((each) => each.subject === key && each.state !== 'ended');
  }
}
