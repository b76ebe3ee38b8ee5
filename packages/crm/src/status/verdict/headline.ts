/** The first sentences of the status: whether the services run, and what happens if a node fails. */

import type { HealthProblem, ResourceStatus, ServiceStatus } from '@nyx/contract';
import { joinSentences, listed, t } from '@nyx/foundation';
import { hasClusterMaintenance } from '../../replicated/state/overrides.ts';
import type { HealthFacts } from './health-facts.ts';
import { outageCondition } from './outage-problems.ts';
import { type StatedCondition, stateSentence } from './wording.ts';

const isRunning = ({ state }: ServiceStatus): boolean => ['healthy', 'degraded', 'no-redundancy'].includes(state);

const idsOf = (services: readonly ServiceStatus[]): string[] => services.map(({ id }) => id);

const sentencesFor = (condition: StatedCondition, names: readonly string[]): readonly string[] =>
  names.length === 0 ? [] : [stateSentence(condition, names)];

/** Maintenance mode is always mentioned, because the cluster recovers nothing while a forgotten one is on. */
export function headlineOf(
  facts: HealthFacts,
  services: readonly ServiceStatus[],
  problems: readonly HealthProblem[],
): string {
  const { status, isCurrent } = facts;
  if ((!isCurrent || status.configuration.version === 0) && problems[0]) return problems[0].summary;
  const targets = status.overrides.flatMap(({ kind, node, resource }) =>
    kind === 'maintenance' ? (node ?? resource ?? []) : [],
  );
  const maintenance = hasClusterMaintenance(status.overrides)
    ? [t`The cluster is in maintenance mode.`]
    : sentencesFor('maintenance', [...new Set(targets)]);
  const ending =
    facts.probingAfter === 'maintenance-off' && maintenance.length === 0 ? [t`Maintenance mode is ending.`] : [];
  const outages = outageSentences(facts, services);
  // Another server may be answering in the place of a resource that is down.
  const served = services.filter((each) => isRunning(each) && facts.assessments.get(each.id)?.fault);
  const partial = services.filter(
    (each) => isRunning(each) && !served.includes(each) && stoppedMembers(facts, each.id, false).length > 0,
  );
  const added = idsOf(services).filter((id) => facts.assessments.get(id)?.isNew);
  const wanted = services.filter((each) => !isSpare(facts, each));
  const main =
    outages.length > 0
      ? outages
      : [
          ...runningSentences(wanted, [...partial, ...served]),
          ...sentencesFor('served', idsOf(served)),
          ...partialSentences(partial),
          ...stopSentences(facts, services),
        ];
  return (
    joinSentences([...main, ...sentencesFor('starting', added), ...maintenance, ...ending, ...lastSeenDown(facts)]) ||
    t`No resources are configured.`
  );
}

/** Maintenance mode stops the monitors, but must not hide that a service was down by then. */
function lastSeenDown({ status, services, assessments, isAnswering, isFailed }: HealthFacts): readonly string[] {
  const missing = new Set(
    status.resources.flatMap(({ id, state, node }) =>
      state === 'maintenance' && (node === null || isFailed(id, node)) ? id : [],
    ),
  );
  const down = services.filter(({ id, resources }) => {
    const { health, stopped } = assessments.get(id) ?? {};
    return (
      health?.is === 'maintenance' &&
      !isAnswering(id) &&
      resources.some((each) => missing.has(each) && !stopped?.has(each))
    );
  });
  return status.settled && down.length > 0 ? [t`Nyx last saw ${listed(down.map(({ id }) => id))} down.`] : [];
}

function outageSentences({ assessments }: HealthFacts, services: readonly ServiceStatus[]): readonly string[] {
  const conditionOf = (id: string) => {
    const assessment = assessments.get(id);
    return assessment && outageCondition(assessment);
  };
  const affected = idsOf(services).filter(conditionOf);
  // A dependency can be down while its service is stopped or in maintenance mode.
  const ids = affected.length > 0 ? affected : [...assessments.keys()];
  // One sentence is enough for all services whose state is in doubt.
  const doubt = ids.some((id) => conditionOf(id) === 'uncertain') ? 'uncertain' : 'unknown';
  const groups = Map.groupBy(ids, (id) => (conditionOf(id) === 'unknown' ? doubt : conditionOf(id)));
  return (['down', 'uncertain', 'unknown', 'starting'] as const).flatMap((condition) =>
    sentencesFor(condition, groups.get(condition) ?? []),
  );
}

/** Nyx cannot tell whether clients need the members that are stopped. */
function partialSentences(partial: readonly ServiceStatus[]): readonly string[] {
  if (partial.length > 1) return [t`${listed(idsOf(partial))} are partly running.`];
  return partial.map(({ id, nodes }) => t`${id} is partly running on ${listed(nodes)}.`);
}

/** A spare is meant to be stopped, so it must not make the headline say that a service is missing. */
function isSpare({ assessments }: HealthFacts, { id, state, severity }: ServiceStatus): boolean {
  const stops = [...(assessments.get(id)?.stopped.values() ?? [])];
  return (
    state === 'stopped' && severity === 'ok' && stops.length > 0 && stops.every(({ isConfigured }) => isConfigured)
  );
}

function runningSentences(services: readonly ServiceStatus[], excepted: readonly ServiceStatus[]): readonly string[] {
  const running = services.filter((each) => isRunning(each) && !excepted.includes(each));
  const names = listed(idsOf(running));
  const nodes = [...new Set(running.flatMap((service) => service.nodes))];
  if (running.length === 0) return [];
  if (running.length === 1) return [t`${names} is running on ${listed(nodes)}.`];
  if (running.length <= 3)
    return [nodes.length === 1 ? t`${names} are running on ${listed(nodes)}.` : t`${names} are running.`];
  return running.length === services.length
    ? [t`All ${running.length} services are running.`]
    : [t`${running.length} of ${services.length} services are running.`];
}

const stoppedMembers = ({ assessments }: HealthFacts, service: string, withSpares: boolean): readonly string[] =>
  [...(assessments.get(service)?.stopped ?? [])]
    .filter(([member, { origin, isConfigured }]) => withSpares || !isConfigured || member !== origin)
    .map(([member]) => member);

/** Names the stopped services and members. A spare is named only if no service runs. */
function stopSentences(facts: HealthFacts, services: readonly ServiceStatus[]): readonly string[] {
  const isIdle = !services.some(isRunning);
  const stops = services.flatMap(({ id, state, resources }) => {
    const members = stoppedMembers(facts, id, isIdle).map((name) => ({ name, resources: [name] }));
    return state === 'stopped' && members.length > 0 ? [{ name: id, resources }] : members;
  });
  if (stops.length === 0) return [];
  const byId = new Map(facts.status.resources.map((resource) => [resource.id, resource]));
  const groups = Map.groupBy(stops, ({ resources }) => progressOfStop(resources.flatMap((id) => byId.get(id) ?? [])));
  return (['stopped', 'stopping', 'unknown'] as const).flatMap((condition) =>
    sentencesFor(condition, groups.get(condition)?.map(({ name }) => name) ?? []),
  );
}

/** A request to stop says nothing about the result, so the headline follows the list of resources. */
function progressOfStop(resources: readonly ResourceStatus[]): StatedCondition {
  if (resources.some(({ state }) => state === 'unknown')) return 'unknown';
  return resources.some(({ node }) => node !== null) ? 'stopping' : 'stopped';
}

/** Promises a takeover only for the services that have a takeover node. */
export function takeoverSentence({ takeovers }: HealthFacts, services: readonly ServiceStatus[]): string | null {
  if (services.some(({ state }) => state === 'down' || state === 'unknown')) return null;
  const uncertain = services.filter(({ id, state }) => takeovers.uncertain.includes(id) && state !== 'no-redundancy');
  const unready = idsOf(services).filter((id) => takeovers.unready.has(id));
  const nodes = [...new Set(unready.flatMap((id) => takeovers.unready.get(id) ?? []))];
  const names = listed(idsOf(uncertain));
  const sentences = [
    promisedTakeover(services),
    uncertain.length > 0
      ? t`The failover of ${names} is uncertain: it depends on a promotion score that the agent has not set yet.`
      : null,
    unready.length > 0
      ? t`The failover of ${listed(unready)} is uncertain: a check has failed on ${listed(nodes)}.`
      : null,
  ];
  return joinSentences(sentences) || null;
}

function promisedTakeover(services: readonly ServiceStatus[]): string | null {
  const single = services.filter(({ state, nodes }) => state !== 'stopped' && nodes.length === 1);
  const covered = single.filter(({ takeoverNode }) => takeoverNode !== null);
  const [first] = covered;
  if (!first) return null;
  const others = single.filter(({ takeoverNode }) => takeoverNode === null).map(({ id }) => id);
  if (others.length > 0) return t`Every running service except ${listed(others)} can fail over.`;
  return covered.every(({ nodes, takeoverNode }) => nodes[0] === first.nodes[0] && takeoverNode === first.takeoverNode)
    ? t`If ${first.nodes[0] ?? ''} fails now, ${first.takeoverNode ?? ''} takes over.`
    : t`If any one node fails now, another node takes over its services.`;
}
