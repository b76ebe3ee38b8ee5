/** Ties all that fails because of a missing or refused secret to that secret's problem. */

import { worstSeverity, worstState } from '@nyx/contract/problems';
import { listed, memoized, t } from '@nyx/foundation';
import { secretUses } from '../secret-uses.ts';
import type { HealthFacts } from './health-facts.ts';
import { about, isOn, type Problem, withCode } from './problem.ts';

export const isMissingSecret = withCode('NYX_HOST_SECRET_MISSING');

/** Makes one problem of the nodes' reports about each missing secret. */
export function missingSecretProblems(warned: readonly Problem[]): readonly Problem[] {
  const reports = warned.filter(isMissingSecret).filter(about('secrets'));
  return [...Map.groupBy(reports, ({ subject }) => subject.names.join(' '))].flatMap(([name, alike]) => {
    const nodes = alike.flatMap((report) => report.nodes ?? []);
    const summary = t`The secret ${name} is missing on ${listed(nodes)}.`;
    return alike.slice(0, 1).map(({ reportedBy: _, severity: __, ...first }) => ({ ...first, summary, nodes }));
  });
}

const usesIn = memoized(({ configuration }: HealthFacts) =>
  Map.groupBy(configuration ? secretUses({ instances: [] }, configuration) : [], ({ secret }) => secret),
);

/** Whether `effect` is what a user of the secret suffers if the nodes of `cause` cannot use that secret. */
export function failsWithoutSecret(cause: Problem, effect: Problem, facts: HealthFacts): boolean {
  const { subject, nodes = [] } = effect;
  const names = cause.subject.type === 'secrets' ? cause.subject.names : [];
  const users = names.flatMap((name) => usesIn(facts).get(name) ?? []);
  const isUsedBy = (kind: (typeof users)[number]['kind'], id?: string): boolean =>
    users.some((user) => user.kind === kind && user.id === (id ?? user.id));
  if (subject.type === 'launch') return isUsedBy('resource', subject.resource) && isOn(cause, subject.node);
  // The other nodes use the device, and not its target.
  if (subject.type === 'device' && cause.nodes?.some((node) => nodes.some((target) => target !== node)))
    return subject.fault === 'failing' && isUsedBy('fence-device', subject.device);
  if (withCode('NYX_CLUSTER_WITNESS_UNUSABLE')(effect)) return isUsedBy('witness');
  return (
    withCode('NYX_CLUSTER_ALERT_UNDELIVERED')(effect) && isUsedBy('alert') && nodes.some((node) => isOn(cause, node))
  );
}

/** Whether `effect` concerns only services with an agent that cannot be launched without the secret. */
export function followsFailedLaunch({ effects = [] }: Problem, effect: Problem, facts: HealthFacts): boolean {
  const { subject, failure, services = [] } = effect;
  const unlaunched = facts.servicesWith(effects.filter(about('launch')).map((each) => each.subject.resource));
  return subject.type !== 'ban' && !failure && services.length > 0 && services.every((id) => unlaunched.includes(id));
}

export function absorbFailures(_: HealthFacts, secret: Problem, effects: readonly Problem[]): Problem {
  const all = [secret, ...effects].map((each) => ({ state: 'degraded', severity: 'warning', ...each }) as const);
  const described = effects.flatMap(({ kind, summary, causes = [] }) => [
    summary,
    ...(kind === 'device' ? causes : []),
  ]);
  return {
    ...secret,
    state: worstState(all),
    severity: worstSeverity(all),
    causes: [...(secret.causes ?? []), ...described],
    services: [...new Set(all.flatMap(({ services = [] }) => services))],
  };
}
