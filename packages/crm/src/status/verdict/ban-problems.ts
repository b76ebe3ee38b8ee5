/** The location constraints that keep a service from failing over. Operators forget the bans that they have set. */

import { bansOn, type ClusterConfiguration, type ConfiguredLocation, serviceLayout } from '@nyx/config';
import { nextStepOf, type ProblemDraft } from '@nyx/contract/problems';
import { t } from '@nyx/foundation';
import type { HealthFacts } from './health-facts.ts';

type Ban = readonly [location: ConfiguredLocation, node: string];

/** Returns the bans of the members of these top-level resources from these nodes. */
function bansOf(configuration: ClusterConfiguration, tops: readonly string[], nodes: readonly string[]): Ban[] {
  const members = tops.flatMap((id) => serviceLayout(configuration).members.get(id) ?? []);
  return nodes.flatMap((node) =>
    [...new Set(members.flatMap((placed) => bansOn(configuration, placed, node)))].map((ban): Ban => [ban, node]),
  );
}

/** `nyxctl unban` removes only a constraint of the form that `nyxctl ban` writes. */
function banAdvice({ constraints }: ClusterConfiguration, [{ id, resource, nodes, discovery }, node]: Ban) {
  const isPlain = nodes === node && discovery === 'always' && constraints.filter((each) => each.id === id).length === 1;
  const text = isPlain
    ? t`If the ban from ${node} is no longer needed, run: [[nyxctl unban ${resource} ${node}]]`
    : t`To allow another node in the location constraints, run: [[nyxctl config edit]]`;
  return { nextStep: nextStepOf(text), needsChange: true } as const;
}

/** Returns the advice for running resources that only bans keep on `node`, or `null` if they have no ban. */
export function pinAdvice({ configuration, status }: HealthFacts, resources: readonly string[], node: string) {
  const others = status.nodes.flatMap(({ name }) => (name === node ? [] : name));
  const [ban] = configuration ? bansOf(configuration, resources, others) : [];
  return configuration && ban ? banAdvice(configuration, ban) : null;
}

export const isBanProblem = ({ kind, identity }: ProblemDraft): boolean => kind === 'failover' && identity[0] === 'ban';

/** Reports each ban from an online node of a resource that stays down. While it runs, its takeover gap is the problem. */
export function banProblems(facts: HealthFacts): readonly ProblemDraft[] {
  const { configuration, status, assessments, attemptFor, servicesWith } = facts;
  if (!configuration) return [];
  const stranded = [...assessments].flatMap(([id, { health, fault }]) => {
    const cause = health.is === 'down' ? health.cause : fault?.cause;
    const lacksNode = cause?.type === 'failed' || (cause?.type === 'stopped' && !cause.lostNode);
    return lacksNode && (status.settled || attemptFor(id)) ? id : [];
  });
  const online = status.nodes.flatMap(({ name, state }) => (state === 'online' ? name : []));
  return bansOf(configuration, stranded, online).map(([ban, node]) => ({
    kind: 'failover',
    identity: ['ban', ban.resource],
    state: 'no-redundancy',
    summary: t`${ban.resource} is banned from ${node}, so it cannot fail over to that node.`,
    ...banAdvice(configuration, [ban, node]),
    services: servicesWith([ban.resource]),
    nodes: [node],
  }));
}
