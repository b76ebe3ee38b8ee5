/**
 * What callers may ask that takes reading a document or planning. It changes nothing.
 *
 * All of it is carried out in the advisor's thread (`serve-advice.ts`), so questions and answers are plain data.
 */

import { NyxError } from '@nyx/foundation';
import { type ClusterModel, simulate, whatIf, why, whyNot } from '@nyx/scheduler';
import {
  agentsNamed,
  checkDocument,
  type KnownAgents,
  mayFollow,
  type Surroundings,
  secretsNamed,
} from '../configuration/index.ts';
import type { FileAccess } from '../contract/cluster-service.ts';
import type { ConfigurationChange, PlannedCommand } from '../contract/commands.ts';
import type { ConfigurationCheck } from '../contract/configuration-check.ts';
import type { CommandPlan, ConfigurationPlan } from '../contract/configuration-plan.ts';
import type { SimulationRequest } from '../contract/simulation.ts';
import { type RehearsalBasis, rehearse } from '../controller/rehearsal.ts';
import { readDocument, rememberingEnvironment } from '../io/environment.ts';
import { withNewcomer } from '../joining/index.ts';

/** What would follow from the change, where `check` is what is said of its document. */
function planOf(basis: RehearsalBasis, change: ConfigurationChange, check: ConfigurationCheck): ConfigurationPlan {
  const answer = { version: basis.state.version?.sequence ?? 0, check, refusal: null, consequences: null };
  if (!check.valid) return answer;
  const asker = { by: basis.sender, reason: '' };
  const command = { type: 'configure', ...change } as const;
  const { refusal, consequences } = rehearse(basis, rememberingEnvironment(), command, asker);
  if (refusal === null) return { ...answer, consequences };
  const { code, message, remedy } = new NyxError(refusal.code, refusal.message, refusal);
  return { ...answer, refusal: { code, message, remedy } };
}

function planCommand(basis: RehearsalBasis, command: PlannedCommand, by: string): CommandPlan {
  const { refusal, consequences } = rehearse(basis, rememberingEnvironment(), command, { by, reason: '' });
  if (refusal !== null) throw new NyxError(refusal.code, refusal.message, refusal);
  return consequences;
}

/** Every question by its name, with `surroundings` as what is known of this host beside its agents. */
export const adviceWith = (surroundings: Omit<Surroundings, 'agents'>) => {
  const { files: _, ...withoutFiles } = surroundings;
  const check = (
    document: string,
    origin: string,
    agents: KnownAgents | null,
    sight?: FileAccess,
    storedDocument = '',
  ) => {
    const seen = { ...(sight === 'without-files' ? withoutFiles : surroundings), storedDocument };
    return checkDocument(document, origin, agents === null ? seen : { ...seen, agents });
  };
  return {
    agentsNamed,
    check,
    /** What is wrong with the document whatever host it is on. */
    checkAlone: (document: string, origin: string, storedDocument = ''): ConfigurationCheck =>
      checkDocument(document, origin, { storedDocument }),
    /** What configurations are compared by; empty where the document is none. */
    digestOf: (document: string): string => {
      const reading = readDocument(document, '');
      return reading.ok ? reading.digest : '';
    },
    /** Whether a node may go from the one document to the other at once. */
    mayFollow: (before: string, after: string): boolean => {
      const [one, other] = [readDocument(before, ''), readDocument(after, '')];
      return one.ok && other.ok && mayFollow(one.configuration, other.configuration);
    },
    plan: (
      basis: RehearsalBasis,
      change: ConfigurationChange,
      agents: KnownAgents | null,
      sight?: FileAccess,
      storedDocument = '',
    ) => planOf(basis, change, check(change.document, change.origin, agents, sight, storedDocument)),
    planCommand,
    simulate: (model: ClusterModel, { at, ...request }: SimulationRequest) =>
      simulate(at === undefined ? model : { ...model, nowMs: Date.parse(at) }, request),
    why,
    whyNot,
    whatIf,
    withNewcomer,
    secretsNamed,
  };
};

export type Advice = ReturnType<typeof adviceWith>;
export type AdviceQuestion = keyof Advice;
