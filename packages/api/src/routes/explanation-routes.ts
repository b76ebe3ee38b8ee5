/**
 * `why`, `why-not` and `what-if`: explanations of the scheduler's decisions. They change nothing.
 */
import type { ResourceStatus, StatusView, TakeoverGap, WhatIfAnswer, WhyAnswer, WhyNotAnswer } from '@nyx/contract';
import { listed, t } from '@nyx/foundation';
import { Type } from 'typebox';
import { forReader } from '../http/language.ts';
import type { RoutePlugin } from '../server/route-options.ts';

const ResourceParams = Type.Object({ id: Type.String() });
/** The maximum number of assumptions in one request, far more than an operator needs. */
const ASSUMPTIONS_MAX = 100;
const WhatIfBody = Type.Object(
  {
    assume: Type.Array(Type.String({ minLength: 1, maxLength: 500 }), {
      minItems: 1,
      maxItems: ASSUMPTIONS_MAX,
      description: 'The hypothetical changes to the cluster, applied in order.',
    }),
  },
  { additionalProperties: false },
);

export const explanationRoutes: RoutePlugin = async (app, { service }) => {
  app.get(
    '/resources/:id/why',
    {
      schema: {
        operationId: 'whyResource',
        summary: 'Explain the placement of a resource',
        description:
          'The explanation includes the facts (such as constraints or failures) that would have to change for the resource ' +
          'to run elsewhere. They are found by running the scheduler without them.',
        tags: ['reasons'],
        params: ResourceParams,
        response: { 200: Type.Unsafe<WhyAnswer>(Type.Ref('WhyAnswer')) },
      },
    },
    async ({ params, caller, headers }) => {
      const answer = await forReader({ headers }, () => service.why(params.id, caller));
      return forReader({ headers }, () =>
        withClientView(withFailoverOutlook(answer, service.status()), service.status()),
      );
    },
  );

  app.get(
    '/resources/:id/why-not',
    {
      schema: {
        operationId: 'whyResourceNot',
        summary: 'Explain why a resource does not run on a node',
        tags: ['reasons'],
        params: ResourceParams,
        querystring: Type.Object(
          {
            node: Type.String({ minLength: 1 }),
            role: Type.Optional(
              Type.Literal('Promoted', {
                description: 'If true, explain why the resource is not promoted on the node.',
              }),
            ),
          },
          { additionalProperties: false },
        ),
        response: { 200: Type.Unsafe<WhyNotAnswer>(Type.Ref('WhyNotAnswer')) },
      },
    },
    async ({ params, query, caller, headers }) =>
      forReader({ headers }, () => service.whyNot(params.id, query.node, query.role ?? null, caller)),
  );

  app.post(
    '/what-if',
    {
      schema: {
        operationId: 'whatIf',
        summary: 'Predict what the cluster would do under given assumptions',
        description:
          'Assumptions are phrases such as `node nyx-primary down`; `nyxctl what-if --help` lists the forms. ' +
          'Changes nothing.',
        tags: ['reasons'],
        body: WhatIfBody,
        response: { 200: Type.Unsafe<WhatIfAnswer>(Type.Ref('WhatIfAnswer')) },
      },
    },
    async ({ body, caller, headers }) => {
      const prediction = await forReader({ headers }, () => service.whatIf(body.assume, caller));
      return forReader({ headers }, () => withServiceImpacts(prediction, service.status()));
    },
  );
};

/**
 * The scheduler knows neither the votes, the witness nor the fence devices, and takes a missing promotion score as final.
 * Where the status says more about the failover of a running resource, the answer follows it.
 */
function withFailoverOutlook(answer: WhyAnswer, { takeoverGaps, resources }: StatusView): WhyAnswer {
  const members = resources.filter(({ id, group }) => id === answer.resource || group === answer.resource);
  const [first] = members;
  if (!first || answer.actions.length > 0 || members.some(({ state }) => state !== 'started')) return answer;
  const gap = takeoverGaps?.find((each) => each.resources.includes(first.group ?? first.id));
  if (!gap || (answer.reasons.length > 0 && !gap.uncertain)) return answer;
  const place = first.instances?.some(({ role }) => role === 'Promoted')
    ? t`${answer.resource} is promoted on ${gap.node}`
    : t`${answer.resource} runs on ${gap.node}`;
  return {
    ...answer,
    sentence: gap.uncertain ? t`${place}, and its failover is uncertain` : t`${place}, but would not fail over now`,
    reasons: [{ sentence: gap.why, depth: 0 }],
    suggestion: null,
    decidedByScore: false,
  };
}

/** A service whose resources all run can still be down for its clients, which the scheduler does not know. */
function withClientView(answer: WhyAnswer, { services, resources }: StatusView): WhyAnswer {
  const service = services.find(({ id, resources: own }) => id === answer.resource || own.includes(answer.resource));
  if (service?.state !== 'down' || service.cause === null || answer.actions.length > 0) return answer;
  const members = resources.filter(({ id }) => service.resources.includes(id));
  if (members.some(({ state }) => state !== 'started' && state !== 'maintenance')) return answer;
  return {
    ...answer,
    sentence: describeUnanswered(service.id, members),
    reasons: [service.cause, service.nextStep?.text].flatMap((sentence) => (sentence ? { sentence, depth: 0 } : [])),
    suggestion: null,
    decidedByScore: false,
  };
}

/** In maintenance mode, Nyx knows only where a resource was when the monitors stopped. */
function describeUnanswered(service: string, members: StatusView['resources']): string {
  const unmonitored = members.filter(({ state }) => state === 'maintenance');
  if (unmonitored.length === 0) return t`${service} is down for its clients, although its resources are running`;
  const stopped = unmonitored.filter(({ node }) => node === null).map(({ id }) => id);
  return stopped.length > 0
    ? t`${service} is down for its clients, and Nyx last saw ${listed(stopped)} stopped`
    : t`${service} is down for its clients, and Nyx does not monitor its resources in maintenance mode`;
}

type Placement = WhatIfAnswer['placements'][number];

/** The scheduler assumes that fencing works. Where the manager knows better, the resources stay where they were. */
function withTakeoverGap(answer: WhatIfAnswer, { takeoverGaps, resources }: StatusView): WhatIfAnswer {
  const heldBy = (gap: TakeoverGap): ReadonlySet<string> =>
    new Set(resources.filter(({ id, group }) => gap.resources.includes(group ?? id)).map(({ id }) => id));
  const isUnpromoted = ({ impact, after }: Placement): boolean => impact === 'down' && after.length > 0;
  const doubt = takeoverGaps?.find(
    (each) =>
      each.uncertain && answer.placements.some((place) => isUnpromoted(place) && heldBy(each).has(place.resource)),
  );
  if (doubt) return { ...answer, uncertain: true, obstacle: t`This prediction is uncertain: ${doubt.why}.` };
  const gap = takeoverGaps?.find(({ node, uncertain }) => answer.lostNodes.includes(node) && !uncertain);
  // Another assumption, such as the end of a standby, may close the gap.
  if (!gap || answer.assumed.length > 1) return answer;
  const held = heldBy(gap);
  const placements = answer.placements.map((each): Placement => {
    if (each.impact !== 'interrupted' || !held.has(each.resource)) return each;
    return { ...each, after: each.before.filter(({ node }) => node !== gap.node), impact: 'down' };
  });
  const obstacle = t`In the cluster's current state, ${listed(gap.resources)} would not fail over: ${gap.why}.`;
  return { ...answer, placements, obstacle };
}

/** The scheduler also assumes that a fencing succeeds that has already failed. */
function withBlockedFencing(answer: WhatIfAnswer, { fencing }: StatusView): WhatIfAnswer {
  const targets = fencing.pending.flatMap(({ target, state, lastError }) =>
    state === 'no-device' || lastError !== null ? target : [],
  );
  if (targets.length === 0 || answer.obstacle) return answer;
  const obstacle = t`Failover is blocked now. This prediction holds only after the fencing of ${listed(targets)} has succeeded.`;
  return { ...answer, obstacle };
}

function servingNodes(places: Placement['after']): string[] {
  const promoted = places.filter(({ role }) => role === 'Promoted');
  return [...new Set((promoted.length > 0 ? promoted : places).map(({ node }) => node))].sort();
}

/** Whether the prediction starts or promotes a resource that is not serving now. */
function wouldReturn({ state, instances }: ResourceStatus, { after }: Placement): boolean {
  const isPromoted = ({ role }: { readonly role: string }): boolean => role === 'Promoted';
  if (state === 'started') return after.some(isPromoted) && !instances?.some(isPromoted);
  return state !== 'maintenance' && after.length > 0;
}

/** Adds the impact on each service, which is the worst impact on its resources and their dependencies. */
function withServiceImpacts(prediction: WhatIfAnswer, status: StatusView): WhatIfAnswer {
  const answer = withBlockedFencing(withTakeoverGap(prediction, status), status);
  const byId = new Map(answer.placements.map((each) => [each.resource, each]));
  const current = new Map(status.resources.map((each) => [each.id, each]));
  const impactOn = (needed: readonly Placement[], alreadyDown: boolean): Placement['impact'] => {
    const worst = (['down', 'interrupted'] as const).find((each) => needed.some(({ impact }) => impact === each));
    if (!alreadyDown || worst === 'down') return worst ?? 'none';
    // The members that still run can fail over, which does nothing for the clients of a service that lacks another one.
    const parts = needed.flatMap((placement) => {
      const resource = current.get(placement.resource);
      return resource ? { resource, placement } : [];
    });
    const lacksPart = parts.some(
      ({ resource, placement }) => placement.after.length === 0 && resource.state !== 'maintenance',
    );
    return !lacksPart && parts.some(({ resource, placement }) => wouldReturn(resource, placement))
      ? 'interrupted'
      : 'down';
  };
  const services = status.services.map(({ id, state, resources, dependencies }) => {
    const own = resources.flatMap((each) => byId.get(each) ?? []);
    const needed = [...own, ...dependencies.flatMap((each) => byId.get(each) ?? [])];
    const from = servingNodes(own.flatMap(({ before }) => before));
    const alreadyDown = state === 'down';
    const impact = from.length === 0 && !alreadyDown ? 'none' : impactOn(needed, alreadyDown);
    const to = impact === 'down' ? [] : servingNodes(own.flatMap(({ after }) => after));
    return { id, impact, alreadyDown, from, to };
  });
  return { ...answer, services };
}
