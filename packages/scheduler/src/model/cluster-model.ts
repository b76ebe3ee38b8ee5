/**
 * The scheduler's complete input: configuration, status and the current time. Nothing else influences a plan.
 *
 * `docs/internals/scheduler/model.md` explains how to build a model. Lists must be in configuration order, which breaks
 * ties.
 */
import type { ConstraintsModel } from './constraint.ts';
import type { FailCount, InFlightAction, ResourceHistory } from './history.ts';
import type { NodeModel } from './node.ts';
import type { ClusterOptions } from './options.ts';
import type { ConditionalSettings, ResourceModel } from './resource.ts';
import type { Settings } from './settings.ts';

export interface FenceDeviceModel {
  readonly id: string;
  readonly agent: string;
  /** The names of the nodes that the device can fence. Defaults to all nodes. */
  readonly targets?: readonly string[];
  /**
   * Set for fabric fencing, which leaves the node running. A node must then be unfenced before it runs resources that
   * require unfencing.
   */
  readonly provides?: 'unfencing';
}

/** An override: a runtime request that applies on top of the configuration, with who made it, when and why. */
export interface OverrideModel {
  /**
   * The kind of override:
   * - `maintenance`: the resource, the node or, if neither is given, the whole cluster is in maintenance mode.
   * - `stop`: the resource is kept stopped.
   * - `promotion`: the resource may be promoted only on the given node, which has the up-to-date data.
   */
  readonly kind: 'maintenance' | 'stop' | 'promotion';
  readonly node: string | null;
  readonly resource: string | null;
  /** When the override was set, such as `2026-01-01T12:00:00.000Z`. */
  readonly at: string;
  readonly by: string;
  /** The reason that the requester gave. May be empty. */
  readonly reason: string;
}

export interface ClusterModel {
  /** The current time in milliseconds since the Unix epoch. */
  readonly nowMs: number;
  /**
   * The time zone of date conditions: an IANA name, or a fixed offset in milliseconds east of UTC. Defaults to UTC. With
   * a name, the plan also depends on the time zone data of the runtime.
   */
  readonly timeZone?: string | number;
  /** True if this partition has quorum and may therefore act on behalf of the cluster. */
  readonly quorate: boolean;
  readonly options: ClusterOptions;
  readonly nodes: readonly NodeModel[];
  /** The cluster name, available to rules as the node attribute `#cluster-name`. */
  readonly clusterName?: string;
  /** The name of the designated controller (DC), which is shut down last. */
  readonly dc?: string;
  readonly fenceDevices: readonly FenceDeviceModel[];
  /** The configured resources, in configuration order. IDs are unique across the whole resource tree. */
  readonly resources: readonly ResourceModel[];
  /** The settings that apply if neither a resource nor its parents set them. */
  readonly resourceDefaults?: Settings;
  readonly conditionalDefaults?: readonly ConditionalSettings[];
  readonly constraints: ConstraintsModel;
  /**
   * The active overrides. The model's settings and constraints already reflect them, so this list is used only to
   * explain who requested what.
   */
  readonly overrides?: readonly OverrideModel[];
  /**
   * The resources that are stopped as part of a restart and will start again automatically. Used only for explanations.
   */
  readonly restarting?: readonly string[];
  /** The primitives that are kept stopped because they have left the configuration. Used only for explanations. */
  readonly retired?: readonly string[];
  /** Pacemaker manages the resources, so all of them are unmanaged, whatever their own settings say. */
  readonly isObserved?: boolean;
  /** The primitives whose service is tried again at `atMs`, except on the nodes `untriedOn`. Used only for explanations. */
  readonly retries?: readonly {
    readonly resource: string;
    readonly atMs: number;
    readonly untriedOn: readonly string[];
  }[];
  /** The retries that are in progress, or have not succeeded yet on any node. Each resource is named as in the operation history. */
  readonly attempts?: readonly {
    readonly resource: string;
    readonly node: string;
    readonly operation: 'start' | 'promote';
    /** True until the transition of the attempt ends, even if the operation has succeeded. The cluster is scheduled again then. */
    readonly isInProgress?: boolean;
  }[];
  /** The primitives that are never tried again despite their failures. Used only for explanations. */
  readonly withoutRetry?: readonly string[];
  /** The primitives whose failures on a node keep a stale replica from being promoted. Used only for explanations. */
  readonly staleReplicas?: readonly { readonly resource: string; readonly node: string }[];
  readonly history: readonly ResourceHistory[];
  /**
   * Resources that may be active on a node because they were started there, although that node has no history for them.
   * They are probed there even if resource discovery is disabled. Each is named as in the operation history.
   */
  readonly suspected?: readonly { readonly resource: string; readonly node: string }[];
  /**
   * The resources that earlier plans of the current transition have stopped. Each still counts as being on that
   * node, so that a restart or a move keeps its target between its stop and its start.
   */
  readonly justStopped?: readonly { readonly resource: string; readonly node: string }[];
  /** Instances whose node cannot launch their agent, named as in the operation history. No order waits for them. */
  readonly unlaunchable?: readonly { readonly resource: string; readonly node: string }[];
  /** The operations that were running on a node when its manager exited. Their agents may still be running. */
  readonly unfinished?: readonly { readonly resource: string; readonly node: string; readonly operation: string }[];
  /**
   * Active instances that count as unmanaged while their node is online, because the unmanaged resource `dependent`
   * needs them there. Each is named as in the operation history.
   */
  readonly pinned?: readonly { readonly resource: string; readonly node: string; readonly dependent: string }[];
  /** The running operations that have changed attributes, each with the resources whose placement reads those attributes. */
  readonly unfinishedWrites?: readonly {
    readonly resource: string;
    readonly node: string;
    readonly concerns: readonly string[];
  }[];
  readonly failCounts: readonly FailCount[];
  readonly inFlight: readonly InFlightAction[];
}
