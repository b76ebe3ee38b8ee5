/**
 * Runs the `validate-all` action of resource agents, only on an administrator's request: the action can change the host.
 * That of `pgsql`, for example, edits `postgresql.conf`. The result is only advice: an agent sees this node as it is now,
 * where the resource's disk may not be mounted.
 */

import { randomUUID } from 'node:crypto';
import type { CloneContext, OperationRequest } from '@nyx/agents/contract';
import { type KnownAgents, splitSecrets } from '@nyx/config';
import type { ChangedPrimitive } from '@nyx/config/editing';
import { t } from '@nyx/foundation';
import { clip, type ResourceAgentPorts, resolveSecrets } from './resource-agent-work.ts';

const RESOURCES_MAX = 20;
/** How long a request waits for all agents together. */
const LIMIT_MS = 5000;
/** How many agents run at once, for all requests together. */
const QUEUES = 2;
/** OCF 1.1: at this level, `validate-all` also checks the host. */
const CHECK_LEVEL = 10;
const OCF_UNIMPLEMENTED = 3;

export interface ValidationPorts extends Pick<ResourceAgentPorts, 'resolveSecret'> {
  readonly executor: Pick<ResourceAgentPorts['executor'], 'execute' | 'cancel'>;
}

/** The changed primitives of a configuration with `nodeCount` nodes, as seen on `node`. */
export interface ValidationWork {
  readonly node: OperationRequest['node'];
  readonly nodeCount: number;
  readonly primitives: readonly ChangedPrimitive[];
}

/** Agents of promotable resources reject settings that do not describe such a clone. */
function cloneContext(
  clone: NonNullable<ChangedPrimitive['clone']>,
  nodeCount: number,
  canNotify: boolean,
): CloneContext {
  return {
    instance: 0,
    max: clone.instances ?? nodeCount,
    nodeMax: clone.perNode,
    globallyUnique: clone.unique,
    notify: clone.notify ?? canNotify,
    promotable: clone.promotion !== null,
    promotedMax: clone.promotion?.maximum ?? 0,
    promotedNodeMax: clone.promotion?.perNode ?? 0,
  };
}

async function parametersOf(ports: ValidationPorts, { parameters }: ChangedPrimitive) {
  const { parameters: plain, secrets } = splitSecrets(parameters);
  return {
    parameters: { ...plain, ...(await resolveSecrets(ports, secrets)) },
    secretParameters: Object.keys(secrets),
  };
}

interface Verdicts {
  /** The reasons of the agents that reject their parameters, by resource ID, with secrets redacted. */
  readonly rejections: ReadonlyMap<string, string>;
  readonly validated: readonly string[];
  /** Includes the resources whose agent lacks the action, hangs or cannot be run, or whose secret is not stored yet. */
  readonly unvalidated: readonly string[];
}

/** Validates at most 20 resources, resolves within `limitMs`, and never rejects. */
export async function agentVerdicts(
  ports: ValidationPorts,
  { descriptions }: Pick<KnownAgents, 'descriptions'>,
  { node, nodeCount, primitives }: ValidationWork,
  limitMs = LIMIT_MS,
): Promise<Verdicts> {
  const has = (agent: string, action: string): boolean =>
    descriptions.get(agent)?.actions?.some(({ name }) => name === action) ?? false;
  const rejections = new Map<string, string>();
  const answered = new Set<string>();
  const deadline = AbortSignal.timeout(limitMs);
  const validate = async (primitive: ChangedPrimitive, index: number): Promise<void> => {
    const { id, agent, clone } = primitive;
    const operationId = `validation-${randomUUID()}`;
    const parameters = await parametersOf(ports, primitive);
    if (deadline.aborted) return;
    deadline.addEventListener('abort', () => ports.executor.cancel(operationId));
    const { status, exitCode, exitReason } = await ports.executor.execute({
      operationId,
      // The executor runs one action at a time for each resource. Under the resource's own name, the validation would
      // interrupt its monitor and delay its stop. No resource ID contains a plus sign.
      resource: `validation+${index % QUEUES}`,
      agent,
      action: 'validate-all',
      intervalMs: 0,
      timeoutMs: limitMs,
      checkLevel: CHECK_LEVEL,
      ...parameters,
      node,
      ...(clone && { clone: cloneContext(clone, nodeCount, has(agent, 'notify')) }),
    });
    if (status !== 'done' || exitCode === OCF_UNIMPLEMENTED) return;
    answered.add(id);
    if (exitCode !== 0) rejections.set(id, clip(exitReason) || t`exit code ${exitCode}`);
  };
  const asked = primitives.filter(({ agent }) => has(agent, 'validate-all')).slice(0, RESOURCES_MAX);
  const expired = new Promise((resolve) => deadline.addEventListener('abort', resolve));
  await Promise.race([Promise.allSettled(asked.map(validate)), expired]);
  const ids = primitives.map(({ id }) => id);
  return {
    rejections: new Map(rejections),
    validated: ids.filter((id) => answered.has(id)),
    unvalidated: ids.filter((id) => !answered.has(id)),
  };
}
