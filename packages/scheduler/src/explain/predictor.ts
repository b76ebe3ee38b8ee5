/**
 * What `what-if` asks of a cluster. A running cluster answers with its manager's own code. A file has only a model, so its answer
 * lacks what the manager adds: the sparing of nodes, fallbacks, and the attributes that agents set.
 */

import { assert } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { GENERATED } from '../model/generated-constraints.ts';
import { INFINITY } from '../model/score.ts';
import { withPresentSettings } from '../settings/present-settings.ts';
import type { ApplyOptions } from '../simulate/apply-plan.ts';
import { inject } from '../simulate/inject.ts';
import { type Settled, settle } from '../simulate/settle.ts';
import { type AssumedEdit, type AssumedEvent, type Assumptions, isPromotable } from './assumption.ts';

/** The operations and fencings that fail during a prediction. Each operation fails once. */
export type Faults = Pick<ApplyOptions, 'failures' | 'fencingFails'>;

export interface Predictor {
  /** The cluster as it is. */
  readonly model: ClusterModel;
  /** Throws a `NyxError` if the cluster would refuse an assumed change. */
  assume(assumptions: Assumptions): AssumedCluster;
}

export interface AssumedCluster {
  /** The cluster with the assumptions, before any plan. */
  readonly model: ClusterModel;
  /** Carries out the plans until the cluster is idle. */
  run(faults: Faults): Settled;
}

/** Predicts from a model alone. `reconfigured` returns the model with other settings, which only its configuration can validate. */
export function modelPredictor(
  written: ClusterModel,
  reconfigured?: (settings: readonly AssumedEdit[]) => ClusterModel,
): Predictor {
  return {
    model: withPresentSettings(written),
    assume({ edits, events }) {
      const settings = edits.filter(({ kind }) => kind === 'setting');
      const edited = settings.length === 0 ? written : reconfigured?.(settings);
      assert(edited, 'a setting can be assumed only with the configuration');
      const model = events.reduce(withEvent, withPresentSettings(withoutRemoved(edited, edits)));
      return { model, run: (faults) => settle(model, faults) };
    },
  };
}

function withEvent(model: ClusterModel, event: AssumedEvent): ClusterModel {
  if (event.kind !== 'move') return inject(model, [event]);
  const { resource, node } = event;
  const role = isPromotable(model, resource) ? { role: 'Promoted' as const } : {};
  const location = { ...GENERATED.move(resource), resource, ...role, node, score: INFINITY };
  const others = model.constraints.locations.filter(({ id }) => id !== location.id);
  return { ...model, constraints: { ...model.constraints, locations: [...others, location] } };
}

function withoutRemoved(model: ClusterModel, edits: readonly AssumedEdit[]): ClusterModel {
  const { locations, colocations, orders } = model.constraints;
  const isKept = ({ id }: { readonly id: string }): boolean => !edits.some((edit) => 'id' in edit && edit.id === id);
  return {
    ...model,
    constraints: {
      locations: locations.filter(isKept),
      colocations: colocations.filter(isKept),
      orders: orders.filter(isKept),
    },
  };
}
