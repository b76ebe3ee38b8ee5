/** The problems of resources, other than outages: overrides, remembered failures, and members that do not run. */

import { SCORE_INFINITY, withoutNumber } from '@nyx/config';
import { BY_CONFIGURATION, type Override, type ResourceStatus } from '@nyx/contract';
import { nextStepOf } from '@nyx/contract/problems';
import { joinSentences, listed, t } from '@nyx/foundation';
import { describeOutageCause } from '../../reporting/service-events.ts';
import { describeRequest } from '../../reporting/template.ts';
import { redundancyAdvice } from '../replica-status.ts';
import type { HealthFacts } from './health-facts.ts';
import { causeOf, cleanupStep, explainStep } from './outage-problems.ts';
import type { Problem } from './problem.ts';
import { stateSentence } from './wording.ts';

export const resourceProblems = (facts: HealthFacts): readonly Problem[] =>
  facts.isCurrent
    ? [
        ...facts.status.overrides.map((override) => OVERRIDE_PROBLEMS[override.kind](facts, override)),
        ...configuredStopProblems(facts),
        ...(facts.status.observing ? [] : unmanagedProblems(facts)),
        ...facts.status.resources.flatMap((resource) => memberProblems(facts, resource)),
        ...failureProblems(facts),
      ]
    : [];

const OVERRIDE_PROBLEMS: Record<Override['kind'], (facts: HealthFacts, override: Override) => Problem> = {
  stop({ servicesWith, assessments }, override) {
    const resource = override.resource ?? '';
    const services = servicesWith([resource]);
    const silent = services.filter((id) => assessments.get(id)?.silencingStop);
    const effect = silent.length > 0 ? t`Clients of ${listed(silent)} get no response while it is stopped.` : null;
    return {
      kind: 'stop',
      subject: { type: 'resources', resources: [resource] },
      identity: [resource, override.at],
      state: services.some((id) => assessments.get(id)?.health.is === 'stopped') ? 'stopped' : 'degraded',
      summary: t`${resource} was stopped by ${override.by}.`,
      causes: [describeRequest(override), effect],
      nextStep: nextStepOf(t`To start it, run: [[nyxctl start ${resource}]]`, { type: 'start', resource }),
      services,
    };
  },
  maintenance({ servicesWith, assessments }, override) {
    const { node, resource, by, at } = override;
    const target = node ?? resource;
    const affected = resource
      ? [resource]
      : [...assessments].flatMap(([id, { nodes }]) => (node === null || nodes.includes(node) ? id : []));
    const command = `nyxctl maintenance off ${target ?? ''}`.trim();
    const text = joinSentences([resumptionCaution(), t`To end maintenance mode, run: [[${command}]]`]);
    const nextStep = nextStepOf(text, { type: 'end-maintenance', node, resource });
    return {
      kind: 'maintenance',
      subject: { type: 'resources', resources: affected },
      identity: [target, by === BY_CONFIGURATION || at],
      state: 'maintenance',
      summary: target === null ? t`The cluster is in maintenance mode.` : stateSentence('maintenance', [target]),
      causes: [describeRequest(override), t`Monitoring and failover are paused.`],
      ...(by === BY_CONFIGURATION ? editAdvice('maintenance', resumptionCaution()) : { nextStep }),
      services: servicesWith(affected),
      nodes: node === null ? [] : [node],
    };
  },
  promotion({ servicesWith, status, recoveryAdviceFor, replicaStartOf }, claim) {
    const [node, resource] = [claim.node ?? '', claim.resource ?? ''];
    const copies = status.replicas.filter((copy) => copy.resource === resource);
    const isRunning = copies.some((copy) => copy.node === node);
    // `--use-local-data` takes the claim before it forces the disk.
    const isUnforced = copies.some((copy) => copy.node === node && copy.disk === 'Outdated');
    const recovery =
      recoveryAdviceFor(resource) ??
      replicaStartOf([resource]) ??
      (isRunning ? null : t`Start the replica on ${node}.`);
    return {
      kind: 'data',
      subject: { type: 'claim', resource, isOnlyReplica: isRunning && copies.length === 1 && !isUnforced && !recovery },
      identity: [resource, claim.at],
      state: 'no-redundancy',
      summary: isUnforced
        ? t`Only ${node} may be promoted for ${resource}, but its disk is outdated.`
        : t`Only ${node} has up-to-date data for ${resource}.`,
      ...(recovery ? { nextStep: nextStepOf(recovery) } : redundancyAdvice(copies)),
      services: servicesWith([resource]),
      nodes: [node],
    };
  },
};

const editAdvice = (setting: string, caution: string | null = null): Pick<Problem, 'nextStep' | 'needsChange'> => ({
  nextStep: nextStepOf(joinSentences([caution, t`To remove the setting ${setting}, run: [[nyxctl config edit]]`])),
  needsChange: true,
});

const resumptionCaution = (): string =>
  t`When Nyx resumes control, pending changes and recoveries can interrupt a service.`;

/** A spare is no problem. A target role is one if it stops other resources too, or leaves no service running. */
function configuredStopProblems({ assessments, services, servicesWith }: HealthFacts): readonly Problem[] {
  const isStopped = (id: string): boolean => assessments.get(id)?.health.is === 'stopped';
  const isIdle = services.every(({ id }) => isStopped(id));
  const stops = [...assessments].flatMap(([top, { stopped }]) =>
    [...stopped].flatMap(([id, { origin, isConfigured, isRetired }]) =>
      isConfigured && !isRetired && (isIdle || id !== origin) ? [{ name: isStopped(top) ? top : id, origin }] : [],
    ),
  );
  if (stops.length === 0) return [];
  const names = [...new Set(stops.map(({ name }) => name))];
  const origins = [...new Set(stops.map(({ origin }) => origin))];
  return [
    {
      kind: 'stop',
      subject: { type: 'resources', resources: names },
      identity: [names, origins],
      state: names.some(isStopped) ? 'stopped' : 'degraded',
      summary: stateSentence('stopped', names),
      causes: [t`The configuration sets target-role: Stopped for ${listed(origins)}.`],
      ...editAdvice('target-role'),
      services: servicesWith(names),
    },
  ];
}

const unmanagedProblems = ({ assessments, servicesWith }: HealthFacts): readonly Problem[] =>
  [...assessments.values()]
    .filter(({ unmanaged }) => unmanaged.length > 0)
    .map(({ unmanaged }) => ({
      kind: 'resource',
      subject: { type: 'resources', resources: unmanaged },
      identity: unmanaged,
      state: 'no-redundancy',
      summary: t`Nyx does not manage or recover ${listed(unmanaged)}.`,
      ...editAdvice('is-managed', resumptionCaution()),
      services: servicesWith(unmanaged),
    }));

/** Reports a primitive that is not in its intended state, although its top-level resource has no outage. */
function memberProblems(facts: HealthFacts, resource: ResourceStatus): readonly Problem[] {
  const { id, group, state, why, activeOn } = resource;
  const { status, assessments, servicesWith } = facts;
  const assessment = assessments.get(group ?? id);
  if (!status.settled || status.fencing.pending.length > 0 || state === 'maintenance') return [];
  if (assessment?.health.is !== 'up' && assessment?.health.is !== 'stopped') return [];
  if (assessment.fault) return [];
  const isStopped = assessment.stopped.has(id);
  // A failed instance of a clone, and a failure that is ignored, are among the remembered failures.
  if (isStopped ? activeOn.length === 0 : state === 'started' || state === 'failed') return [];
  const subject = { type: 'resources', resources: [id] } as const;
  const shared = { kind: 'resource', subject, identity: [id, state], causes: [why] } as const;
  const about = { ...shared, services: servicesWith([id]), nextStep: explainStep(id) };
  if (isStopped && state === 'started') return [{ ...about, summary: stateSentence('stopping', [id]) }];
  if (isStopped)
    return [
      { ...about, severity: 'critical', summary: t`${id} could not be stopped.`, nextStep: cleanupStep(facts, id) },
    ];
  if (state === 'starting') return [{ ...about, summary: stateSentence('starting', [id]), nextStep: null }];
  if (state === 'unknown') return [{ ...about, summary: stateSentence('unknown', [id]) }];
  return activeOn.length > 0
    ? [{ ...about, severity: 'critical', summary: t`${id} is blocked.` }]
    : [{ ...about, summary: t`${id} is not running.`, ...facts.attemptFor(id) }];
}

function failureProblems(facts: HealthFacts): readonly Problem[] {
  const { status, failures, assessments, servicesWith } = facts;
  const inOutages = new Set(
    [...assessments.values()].map(causeOf).map((each) => each?.type === 'failed' && each.resource),
  );
  const latest = new Map(failures.map((failure) => [`${withoutNumber(failure.resource)} ${failure.node}`, failure]));
  return status.resources.flatMap(({ id, failCounts, state, node: current, instances }) =>
    status.nodes.flatMap(({ name: node }): readonly Problem[] => {
      const last = latest.get(`${id} ${node}`);
      if (!last || inOutages.has(id)) return [];
      const { fault: failure = last, repeats = 0 } = facts.faultBehind(last) ?? {};
      const failCount = failCounts[node] ?? 1;
      const count = failCount - repeats;
      const isCounted = count > 1 && failCount < SCORE_INFINITY;
      return [
        {
          kind: 'failure',
          subject: { type: 'resources', resources: [id] },
          identity: [id, failCount, last.at],
          failure,
          summary: isCounted ? t`${id} has failed ${count} times on ${node}.` : t`${id} has failed on ${node}.`,
          causes: [
            failure.operation === 'monitor'
              ? t`Result of the monitor: ${failure.reason}.`
              : describeOutageCause({ type: 'failed', ...failure }, 1),
            ...(state === 'started' && instances === null && current ? [t`It is now running on ${current}.`] : []),
          ],
          nextStep: cleanupStep(facts, id),
          services: servicesWith([id]),
          nodes: [node],
        },
      ];
    }),
  );
}
