/** Lists the facts about constraints and tickets. Each constraint is one fact, even if it has resource sets. */

import { t } from '@nyx/foundation';
import type { ClusterModel } from '../../model/cluster-model.ts';
import type {
  ColocationConstraint,
  ColocationSetConstraint,
  ConstraintsModel,
  LocationConstraint,
  OrderConstraint,
  OrderSetConstraint,
  ResourceSet,
  TicketConstraint,
} from '../../model/constraint.ts';
import { formatScore, INFINITY } from '../../model/score.ts';
import { operationWords } from '../words.ts';
import type { Fact, FactKind } from './fact.ts';

interface Described {
  readonly sentence: string;
  readonly resources: readonly string[];
  readonly nodes?: readonly string[];
}

export function constraintFacts(model: ClusterModel): readonly Fact[] {
  const { locations, colocations, orders, tickets } = model.constraints;
  return [
    ...unheldTickets(model),
    ...sectionFacts('locations', 'location', locations, describeLocation),
    ...sectionFacts('colocations', 'colocation', colocations, describeColocation),
    ...sectionFacts('orders', 'order', orders, describeOrder),
    ...sectionFacts('tickets', 'ticket-constraint', tickets, describeTicket),
  ];
}

function sectionFacts<Constraint extends { readonly id: string }>(
  section: keyof ConstraintsModel,
  kind: FactKind,
  constraints: readonly Constraint[],
  describe: (constraint: Constraint) => Described,
): readonly Fact[] {
  const seen = new Set<string>();
  return constraints.flatMap((constraint) => {
    // A configuration may give two constraints the same ID. Explanations then treat both as a single fact.
    if (seen.has(constraint.id)) return [];
    seen.add(constraint.id);
    return [
      {
        id: `${kind} ${constraint.id}`,
        kind,
        nodes: [],
        ...describe(constraint),
        without: (model: ClusterModel): ClusterModel => ({
          ...model,
          constraints: {
            ...model.constraints,
            [section]: model.constraints[section].filter((each) => each.id !== constraint.id),
          },
        }),
      },
    ];
  });
}

const inRole = (role: string | undefined): string => (role === undefined || role === 'Started' ? '' : t` as ${role}`);

function describeLocation({ id, resource, node, score = 0, rules, role }: LocationConstraint): Described {
  const what = `${resource}${inRole(role)}`;
  if (rules || node === undefined) {
    return { sentence: t`constraint ${id} uses a rule to decide where ${what} may run`, resources: [resource] };
  }
  const sentence =
    score <= -INFINITY
      ? t`constraint ${id} bans ${what} from ${node}`
      : score < 0
        ? t`constraint ${id} avoids ${node} for ${what} (${score})`
        : t`constraint ${id} prefers ${node} for ${what} (${formatScore(score)})`;
  return { sentence, resources: [resource], nodes: [node] };
}

const resourcesOf = (sets: readonly ResourceSet[]): readonly string[] => sets.flatMap((set) => set.resources);

function describeColocation(constraint: ColocationConstraint | ColocationSetConstraint): Described {
  const { id } = constraint;
  if ('sets' in constraint) {
    const resources = resourcesOf(constraint.sets);
    return { sentence: t`constraint ${id} colocates ${resources.join(', ')}`, resources };
  }
  const { dependent, dependentRole, primary, primaryRole, score } = constraint;
  const strength = Math.abs(score) >= INFINITY ? '' : ` (${score})`;
  const sentence =
    score < 0
      ? t`constraint ${id} keeps ${dependent}${inRole(dependentRole)} away from ${primary}${inRole(primaryRole)}${strength}`
      : t`constraint ${id} colocates ${dependent}${inRole(dependentRole)} with ${primary}${inRole(primaryRole)}${strength}`;
  return { sentence, resources: [dependent, primary] };
}

function describeOrder(constraint: OrderConstraint | OrderSetConstraint): Described {
  const { id } = constraint;
  if ('sets' in constraint) {
    const resources = resourcesOf(constraint.sets);
    return { sentence: t`constraint ${id} orders ${resources.join(', ')}`, resources };
  }
  const { first, firstAction, then, thenAction } = constraint;
  return {
    sentence: t`constraint ${id} requires ${first} to ${operationWords(firstAction)} before ${then} may ${operationWords(thenAction)}`,
    resources: [first, then],
  };
}

function describeTicket({ id, ticket, resource, role }: TicketConstraint): Described {
  return {
    sentence: t`constraint ${id} makes ${resource}${inRole(role)} depend on ticket ${ticket}`,
    resources: [resource],
  };
}

/** Returns a fact for each required ticket that is not granted or is in standby. */
function unheldTickets(model: ClusterModel): readonly Fact[] {
  const ids = [...new Set(model.constraints.tickets.map(({ ticket }) => ticket))];
  return ids.flatMap((id) => {
    const ticket = model.tickets.find((each) => each.id === id);
    if (ticket?.granted && !ticket.standby) return [];
    return [
      {
        id: `ticket ${id}`,
        kind: 'ticket' as const,
        sentence: ticket?.granted ? t`ticket ${id} is in standby` : t`ticket ${id} is not granted`,
        resources: model.constraints.tickets.filter((each) => each.ticket === id).map((each) => each.resource),
        nodes: [],
        without: (changed: ClusterModel): ClusterModel => ({
          ...changed,
          tickets: [...changed.tickets.filter((each) => each.id !== id), { id, granted: true, standby: false }],
        }),
      },
    ];
  });
}
