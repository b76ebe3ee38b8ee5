/** Ties all that fails because of a missing or refused secret to that secret's problem. */

import { withoutNumber } from '@nyx/config';
import type { SecretUse } from '@nyx/contract';
import { nextStepOf, type ProblemDraft, worstSeverity, worstState } from '@nyx/contract/problems';
import { joinSentences, listed, type NyxErrorCode, t } from '@nyx/foundation';
import { secretUses } from '../secret-uses.ts';
import type { HealthFacts } from './health-facts.ts';
import { solveFirst } from './wording.ts';

const MISSING: NyxErrorCode = 'NYX_HOST_SECRET_MISSING';
const REFUSED: NyxErrorCode = 'NYX_HOST_SECRET_WRITABLE';
const SHARED: NyxErrorCode = 'NYX_HOST_DIRECTORY_WRITABLE';

/** The kinds of problems that a service has when an agent of it cannot be launched. */
const OF_LAUNCHES: readonly ProblemDraft['kind'][] = ['outage', 'resource', 'failover'];

export function withMissingSecrets(facts: HealthFacts, problems: readonly ProblemDraft[]): readonly ProblemDraft[] {
  const reports = problems.filter(({ code }) => code === MISSING);
  if (reports.length === 0 || !facts.configuration) return problems;
  const uses = secretUses({ instances: [] }, facts.configuration);
  let others = problems.filter(({ code }) => code !== MISSING);
  const merged = [...Map.groupBy(reports, ({ identity: [, name] }) => String(name))].map(([name, alike]) => {
    const nodes = alike.flatMap((report) => report.nodes ?? []);
    const users = uses.filter(({ secret }) => secret === name);
    const direct = others.filter((problem) => users.some((user) => failsWithout(user, nodes, problem)));
    const services = facts.servicesWith(direct.flatMap((problem) => unlaunchedResource(problem) ?? []));
    const isIndirect = ({ kind, failure, services: own = [] }: ProblemDraft): boolean =>
      OF_LAUNCHES.includes(kind) && !failure && own.length > 0 && own.every((id) => services.includes(id));
    const effects = [...direct, ...others.filter(isIndirect)];
    others = others.filter((problem) => !effects.includes(problem));
    // Another user could take the new value away again, or has linked the directory to where none can be stored.
    const exposed = problems.find((each) => each.code === SHARED && each.nodes?.some((node) => nodes.includes(node)));
    const step = alike[0]?.nextStep ?? null;
    const nextStep = exposed && step ? nextStepOf(joinSentences([solveFirst(exposed), step.text])) : step;
    return secretProblem(name, nodes, nextStep, effects);
  });
  return [...others, ...merged];
}

/** Lets each problem that a refused secret causes refer to that secret's problem. That one stays apart, as a matter of security. */
export function withRefusedSecrets(facts: HealthFacts, problems: readonly ProblemDraft[]): readonly ProblemDraft[] {
  const reports = problems.filter(({ code }) => code === REFUSED);
  if (reports.length === 0 || !facts.configuration) return problems;
  const uses = secretUses({ instances: [] }, facts.configuration);
  return problems.map((problem) => {
    const root = reports.find(({ identity: [, names], nodes = [] }) =>
      uses.some((use) => String(names).split(' ').includes(use.secret) && failsWithout(use, nodes, problem)),
    );
    if (!root) return problem;
    return { ...problem, nextStep: nextStepOf(solveFirst(root)) };
  });
}

const unlaunchedResource = ({ code, identity: [resource] }: ProblemDraft): string | null =>
  code === ('NYX_CLUSTER_LAUNCH_FAILED' satisfies NyxErrorCode) ? withoutNumber(String(resource)) : null;

/** Whether the problem is what `user` suffers if `lacking` do not have its secret. */
function failsWithout(user: SecretUse, lacking: readonly string[], problem: ProblemDraft): boolean {
  const { code, identity, nodes = [] } = problem;
  switch (user.kind) {
    case 'resource':
      return unlaunchedResource(problem) === user.id && lacking.some((node) => identity.includes(node));
    case 'fence-device': {
      // The other nodes use the device, and not its target.
      const [device, isDistrusted] = identity;
      const isUsed = lacking.some((node) => nodes.some((target) => target !== node));
      return problem.kind === 'device' && device === user.id && isDistrusted === false && isUsed;
    }
    case 'alert':
      return (
        code === ('NYX_CLUSTER_ALERT_UNDELIVERED' satisfies NyxErrorCode) &&
        nodes.some((node) => lacking.includes(node))
      );
    case 'witness':
      return code === ('NYX_CLUSTER_WITNESS_UNUSABLE' satisfies NyxErrorCode);
  }
}

function secretProblem(
  name: string,
  nodes: string[],
  nextStep: ProblemDraft['nextStep'],
  effects: readonly ProblemDraft[],
): ProblemDraft {
  const all = [{}, ...effects].map(({ state = 'degraded', severity = 'warning' }: Partial<ProblemDraft>) => ({
    state,
    severity,
  }));
  return {
    kind: 'warning',
    code: MISSING,
    identity: [MISSING, name],
    state: worstState(all),
    severity: worstSeverity(all),
    summary: t`The secret ${name} is missing on ${listed(nodes)}.`,
    causes: effects.flatMap(({ kind, summary, causes = [] }) => [summary, ...(kind === 'device' ? causes : [])]),
    nextStep,
    services: [...new Set(effects.flatMap(({ services = [] }) => services))],
    nodes,
  };
}
