/** Routes under `handover`, with which `nyxctl adopt` moves the resources between Pacemaker and Nyx. */
import { HostStepRequest, HostStepResults } from '@nyx/contract';
import { joinSentences, listed, NyxError, t, withPeriod } from '@nyx/foundation';
import { Type } from 'typebox';
import { CONFIGURATION_BYTES_MAX } from '../http/messages.ts';
import { isForwarded } from '../server/access.ts';
import { ChangeQuery, COMMAND_RESPONSES, executeCommand } from '../server/command-route.ts';
import type { RouteOptions, RoutePlugin } from '../server/route-options.ts';

const closed = { additionalProperties: false };
const COMMON = { tags: ['configuration'], description: 'Only for `nyxctl adopt`, on the local socket.' };
const Change = Type.Object({ document: Type.String(), base: Type.Integer({ minimum: 0 }) }, closed);
const HANDOVER = { origin: 'nyxctl adopt', isHandover: true } as const;

async function runStep({ service, askHosts }: RouteOptions, request: HostStepRequest): Promise<HostStepResults> {
  const answers = await askHosts?.(request);
  const results = service.status().nodes.flatMap(({ id, name: node }) => {
    const answer = answers?.get(id);
    return answer ? [{ node, ...answer }] : [];
  });
  const errors = results.flatMap(({ node, error }) =>
    error === null ? [] : withPeriod(t`The step ${request.step} failed on ${node}: ${error}`),
  );
  if (errors.length > 0) throw new NyxError('NYX_CLUSTER_HANDOVER_REFUSED', joinSentences(errors));
  return results.map(({ error: _, ...result }) => result);
}

async function requirePassivePacemaker(options: RouteOptions): Promise<void> {
  const passive = (await runStep(options, { step: 'inspect' })).filter(
    ({ state }) => state && state.pacemaker !== 'managing',
  );
  const others = options.service.status().nodes.filter(({ name }) => !passive.some(({ node }) => node === name));
  if (others.length === 0) return;
  const nodes = listed(others.map(({ name }) => name));
  throw new NyxError('NYX_CLUSTER_HANDOVER_REFUSED', t`Pacemaker may still manage the resources on ${nodes}.`);
}

export const handoverRoutes: RoutePlugin = async (app, options) => {
  const { service } = options;
  app.addHook('preHandler', async (request) => {
    if (isForwarded(request))
      throw new NyxError('NYX_API_INVALID_REQUEST', t`A handover is possible only through the local socket.`);
  });
  const command = { ...COMMON, querystring: ChangeQuery, response: COMMAND_RESPONSES };

  app.post(
    '/handover/steps',
    {
      schema: {
        ...COMMON,
        operationId: 'runHandoverStep',
        summary: 'Run one step of a handover on every host',
        body: HostStepRequest,
        response: { 200: Type.Object({ nodes: HostStepResults }) },
      },
    },
    async ({ body }) => ({ nodes: await runStep(options, body) }),
  );

  app.post(
    '/handover/plan',
    {
      bodyLimit: CONFIGURATION_BYTES_MAX,
      schema: {
        ...COMMON,
        operationId: 'planHandover',
        summary: 'Preview what Nyx would do once it manages the resources',
        body: Change,
        response: { 200: Type.Ref('ConfigurationPlan') },
      },
    },
    async ({ body, caller }) => service.planConfiguration({ ...body, ...HANDOVER }, caller),
  );

  app.post(
    '/handover/claims',
    {
      schema: {
        ...command,
        operationId: 'carryOverBan',
        summary: "Turn DRBD's ban in Pacemaker into a promotion claim",
        body: Type.Object({ resource: Type.String(), node: Type.String() }, closed),
      },
    },
    async ({ body, query }, reply) => executeCommand(service, { type: 'claim-promotion', ...body }, query, reply),
  );

  app.post(
    '/handover',
    {
      bodyLimit: CONFIGURATION_BYTES_MAX,
      schema: { ...command, operationId: 'handOver', summary: 'End or begin observing', body: Change },
    },
    async ({ body, query }, reply) => {
      await requirePassivePacemaker(options);
      return executeCommand(service, { type: 'configure', ...body, ...HANDOVER }, query, reply);
    },
  );
};
