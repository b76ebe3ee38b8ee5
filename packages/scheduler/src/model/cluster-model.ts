/**
 * The scheduler's whole input: configuration, status and the present time. Nothing else influences a plan.
 *
 * `docs/internals/scheduler/model.md` tells how to fill it. Lists keep the configured order, because it breaks ties.
 */
import type { ConstraintsModel, TicketModel } from './constraint.ts';
import type { FailCount, InFlightAction, ResourceHistory } from './history.ts';
import type { NodeModel } from './node.ts';
import type { ClusterOptions } from './options.ts';
import type {
  ConditionalMeta,
  ConditionalOnFail,
  MetaAttributes,
  OperationModel,
  ResourceAgent,
  ResourceModel,
} from './resource.ts';

/** A device that can fence nodes and is not itself managed as a resource. */
export interface FenceDeviceModel {
  readonly id: string;
  readonly agent: string;
  /** Names of the nodes it can fence; absent means all. */
  readonly targets?: readonly string[];
  /** It cuts nodes off and leaves them running, so each has to be unfenced before it runs what needs that. */
  readonly provides?: 'unfencing';
}

/** Devices tried for a target, level by level. */
export interface FencingLevel {
  readonly target: string;
  readonly level: number;
  readonly devices: readonly string[];
}

/** What the implied resources of an agent have by default. */
export interface AgentDefaults {
  readonly agent: ResourceAgent;
  readonly meta: MetaAttributes;
  /** Their operations, where defaults depend on the agent or the operation. */
  readonly operations?: readonly OperationModel[];
}

/** A constraint that names a resource which does not exist: a name that was misspelt, or a resource that is gone. */
export interface UnknownReference {
  readonly constraint: string;
  readonly name: string;
  /** The resources that the constraint names beside it. */
  readonly others: readonly string[];
}

/** What somebody has asked of the cluster beside its configuration, and who. */
export interface HoldModel {
  /**
   * - `maintenance`: the resource, the node, or with neither the whole cluster is left alone.
   * - `stop`: the resource is kept stopped.
   * - `promotion`: the resource is promoted on the node alone, which has the latest data.
   */
  readonly kind: 'maintenance' | 'stop' | 'promotion';
  readonly node: string | null;
  readonly resource: string | null;
  /** Since when, as `2026-01-01T12:00:00.000Z`. */
  readonly at: string;
  readonly by: string;
  /** In the words of whoever asked; may be empty. */
  readonly reason: string;
}

export interface ClusterModel {
  /** The present time, milliseconds since 1970-01-01T00:00:00Z. */
  readonly nowMs: number;
  /** Whether this partition has quorum, that is, whether it may act on behalf of the cluster. */
  readonly quorate: boolean;
  readonly options: ClusterOptions;
  readonly nodes: readonly NodeModel[];
  /** The cluster's name, as the node attribute `#cluster-name` gives it to rules. */
  readonly clusterName?: string;
  /** The name of the designated controller, which is shut down last. */
  readonly dc?: string;
  /** Unmanaged fence devices. Devices that are resources (`stonith:*` primitives) are in `resources`. */
  readonly fenceDevices: readonly FenceDeviceModel[];
  readonly fencingLevels?: readonly FencingLevel[];
  /** In configured order. Ids are unique over the whole tree. */
  readonly resources: readonly ResourceModel[];
  /** Meta attributes for whatever neither a resource nor what contains it sets. */
  readonly resourceDefaults?: MetaAttributes;
  readonly conditionalDefaults?: readonly ConditionalMeta[];
  /** What holds beside them for resources of an agent, needed for those that the configuration implies alone. */
  readonly agentDefaults?: readonly AgentDefaults[];
  /** Settings for operations that do not set them. */
  readonly operationDefaults?: Omit<Partial<OperationModel>, 'name' | 'intervalMs' | 'id'>;
  /** What failures lead to by default where that differs by operation or agent: the first whose condition holds. */
  readonly conditionalOnFail?: readonly ConditionalOnFail[];
  readonly constraints: ConstraintsModel;
  /** What constraints name in vain. No plan looks at it; people are told. */
  readonly unknownReferences?: readonly UnknownReference[];
  /**
   * What people have asked for. The settings and constraints of the model have it already, and no plan looks at this; people are told who
   * asked. Absent where the model is not of a cluster that `nyxctl` can ask for anything.
   */
  readonly holds?: readonly HoldModel[];
  /** Resources that are stopped for a restart: they are started again by themselves. No plan looks at this either. */
  readonly restarting?: readonly string[];
  readonly tickets: readonly TicketModel[];
  readonly history: readonly ResourceHistory[];
  /** Where resources were started of which the history has nothing, by their names on record. They are probed there, whatever `discovery` says. */
  readonly suspected?: readonly { readonly resource: string; readonly node: string }[];
  readonly failCounts: readonly FailCount[];
  readonly inFlight: readonly InFlightAction[];
}
