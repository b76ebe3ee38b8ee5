/** The first stage of the scheduler: resolves the settings that apply now, and flattens the resources into slots. */

import type { ClusterModel } from '../model/cluster-model.ts';
import { nextSettingsChange, withPresentSettings } from '../settings/present-settings.ts';
import { type CompiledResource, compileResources } from './resources.ts';

export interface CompiledModel {
  /** The model with its time-based settings resolved. */
  readonly model: ClusterModel;
  /** In configuration order. */
  readonly resources: readonly CompiledResource[];
  /** The first time at which a time-based setting may change, or `null`. */
  readonly validUntilMs: number | null;
}

/** Throws `NYX_SCHEDULER_INVALID_MODEL` if the model exceeds a size limit. */
export function compile(written: ClusterModel): CompiledModel {
  const model = withPresentSettings(written);
  return { model, resources: compileResources(model), validUntilMs: nextSettingsChange(written) };
}
