/** Expands a validated constraint into one constraint for each resource that it lists. */
import { assert, nodeName, resourceId } from '@nyx/foundation';
import {
  type ConfiguredColocation,
  type ConfiguredLocation,
  type ConfiguredOrder,
  type ConstraintConfiguration,
  type OrderedStage,
  SCORE_INFINITY,
} from '../model/cluster-configuration.ts';
import { PREFERENCE_SCORE } from '../model/defaults.ts';
import type { DocumentValue } from '../schema/document-schema.ts';
import { instancesNamed, nodesNamed, orderedStep, stagesOf } from './text-forms.ts';

type ConstraintValue = NonNullable<DocumentValue['constraints']>[number];

export const scoreOf = (value: number | 'must'): number => (value === 'must' ? SCORE_INFINITY : value);

/** Expands the constraint at `index`. Its ID is its 1-based number, as shown by `nyxctl constraint list`. */
export function toConstraints(value: ConstraintValue, index: number): readonly ConstraintConfiguration[] {
  const id = String(index + 1);
  if ('order' in value) return [order(id, value)];
  if ('locate' in value) return textsOf(value.locate).map((text) => location(id, value, text));
  return textsOf('colocate' in value ? value.colocate : value.separate).map((text) => colocation(id, value, text));
}

const textsOf = (written: string | readonly string[]): readonly string[] =>
  typeof written === 'string' ? [written] : written;

/** Parses a resource reference into its ID and optional role. */
function instances(text: string) {
  const named = instancesNamed(text);
  assert(named !== null, 'a resource reference that passed validation must be parsable');
  const { role, resource } = named;
  return { role, resource: resourceId(resource) };
}

function location(
  id: string,
  value: Extract<ConstraintValue, { locate: unknown }>,
  subject: string,
): ConfiguredLocation {
  const nodes = nodesNamed(value.prefer ?? value.avoid ?? '');
  assert(nodes !== null, 'a location constraint that passed validation must name a node or a condition');
  const strength = scoreOf(value.score ?? PREFERENCE_SCORE);
  const by = value['score-attribute'] ?? null;
  const { resource, role } = instances(subject);
  return {
    kind: 'location',
    id,
    resource,
    role,
    nodes: 'node' in nodes ? nodeName(nodes.node) : nodes.condition,
    score: value.prefer === undefined && strength > 0 ? -strength : strength,
    scoreAttribute: by,
    discovery: value.discovery ?? 'always',
  };
}

function colocation(
  id: string,
  value: Extract<ConstraintValue, { colocate: unknown } | { separate: unknown }>,
  subject: string,
): ConfiguredColocation {
  const [other, sign] = 'colocate' in value ? [value.with, 1] : [value.from, -1];
  const [dependent, primary] = [instances(subject), instances(other)];
  return {
    kind: 'colocation',
    id,
    dependent: dependent.resource,
    dependentRole: dependent.role,
    primary: primary.resource,
    primaryRole: primary.role,
    score: sign * scoreOf(value.score ?? 'must'),
    by: value.by ?? null,
    influence: value.influence ?? null,
  };
}

function order(id: string, value: Extract<ConstraintValue, { order: unknown }>): ConfiguredOrder {
  const stages = stagesOf(value.order).map(
    ({ steps, isOneEnough }): OrderedStage => ({
      isOneEnough,
      steps: steps.map((text) => {
        const step = orderedStep(text);
        assert(step !== null, 'an order constraint step that passed validation must be parsable');
        return { action: step.action, resource: resourceId(step.resource) };
      }),
    }),
  );
  const strictness = value.kind ?? 'mandatory';
  return {
    kind: 'order',
    id,
    stages,
    strictness,
    symmetrical: value.symmetrical ?? strictness !== 'serialize',
  };
}
