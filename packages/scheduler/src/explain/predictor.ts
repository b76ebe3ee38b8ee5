/**
 * What `what-if` asks of a cluster. A running cluster answers with its manager's own code. A file has only a model, so its answer
 * lacks what the manager adds: the sparing of nodes, fallbacks, and the attributes that agents set.
 */

import { NyxError, parseDurationMs, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { GENERATED } from '../model/generated-constraints.ts';
import { type ClusterOptions, DEFAULT_OPTIONS } from '../model/options.ts';
import { changeResource } from '../model/resource-tree.ts';
import { INFINITY, parseScore } from '../model/score.ts';
import type { Settings } from '../model/settings.ts';
import { readSetting, SETTING_NAMES } from '../settings/meta-attributes.ts';
import { withPresentSettings } from '../settings/present-settings.ts';
import type { ApplyOptions } from '../simulate/apply-plan.ts';
import { inject } from '../simulate/inject.ts';
import { unknownName } from '../simulate/model-names.ts';
import { type Settled, settle } from '../simulate/settle.ts';
import { type AssumedEdit, type AssumedEvent, type Assumptions, isPromotable } from './assumption.ts';
import { nameInModel } from './setting-names.ts';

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

/** Predicts from a model alone. `edited` returns the model for a changed configuration. */
export function modelPredictor(
  written: ClusterModel,
  edited = (edits: readonly AssumedEdit[]): ClusterModel => edits.reduce(withEdit, withPresentSettings(written)),
): Predictor {
  return {
    model: withPresentSettings(written),
    assume({ edits, events }) {
      const model = events.reduce(withEvent, withPresentSettings(edits.length > 0 ? edited(edits) : written));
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

function withEdit(model: ClusterModel, edit: AssumedEdit): ClusterModel {
  if (edit.kind === 'setting') {
    const { resource, name, value } = edit;
    if (resource === null) return withOption(model, name, value);
    const assumed = assumedSetting(name, value);
    return changeResource(model, resource, (each) => ({ ...each, settings: { ...each.settings, ...assumed } }));
  }
  const { locations, colocations, orders } = model.constraints;
  const isKept = ({ id }: { readonly id: string }): boolean => id !== edit.id;
  return {
    ...model,
    constraints: {
      locations: locations.filter(isKept),
      colocations: colocations.filter(isKept),
      orders: orders.filter(isKept),
    },
  };
}

/** Throws `NYX_SCHEDULER_ASSUMPTION` for an unknown name or an invalid value. */
function assumedSetting(written: string, text: string): Settings {
  const name = SETTING_NAMES.get(nameInModel(written.replace(/^(clone|promotable)\./, '')));
  if (name === undefined) throw unknownName('option', written, [...SETTING_NAMES.keys()]);
  const value = readSetting(name, text);
  if (value !== undefined) return { [name]: value };
  throw new NyxError('NYX_SCHEDULER_ASSUMPTION', t`invalid value "${text}" for ${written}`, {
    data: { text },
    remedy: t`Write the value as in a CIB, such as 100, INFINITY, true or 30s.`,
  });
}

const WORDS: Partial<Readonly<Record<keyof ClusterOptions, readonly string[]>>> = {
  noQuorumPolicy: ['stop', 'freeze', 'ignore', 'demote'],
  fencingAction: ['reboot', 'off'],
  placementStrategy: ['default', 'utilization', 'minimal', 'balanced'],
  nodeHealthStrategy: ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'],
};

/** Converts an option's key in the model (`noQuorumPolicy`) to its configuration name (`no-quorum-policy`). */
const optionName = (key: string): string =>
  key.replace(/Ms$/, '').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Returns the model with the cluster option set. Throws `NYX_SCHEDULER_ASSUMPTION`. */
function withOption(model: ClusterModel, name: string, text: string): ClusterModel {
  const keys = Object.keys(DEFAULT_OPTIONS) as (keyof ClusterOptions)[];
  const key = keys.find((each) => optionName(each) === nameInModel(name));
  if (key === undefined) throw unknownName('option', name, keys.map(optionName));
  return { ...model, options: { ...model.options, [key]: readValue(key, name, text) } };
}

function readValue(key: keyof ClusterOptions, name: string, text: string): boolean | number | string {
  const refuse = (allowed: string): NyxError =>
    new NyxError('NYX_SCHEDULER_ASSUMPTION', t`invalid value "${text}" for ${name}`, {
      data: { text },
      remedy: t`Valid values: ${allowed}.`,
    });
  const words = WORDS[key];
  if (words) {
    if (!words.includes(text)) throw refuse(words.join(', '));
    return text;
  }
  if (typeof DEFAULT_OPTIONS[key] === 'boolean') {
    if (text !== 'true' && text !== 'false') throw refuse(t`true or false`);
    return text === 'true';
  }
  const number = key.endsWith('Ms') ? parseDurationMs(text) : parseScore(text);
  if (number === null) throw refuse(key.endsWith('Ms') ? t`a duration with a unit` : t`an integer or INFINITY`);
  return number;
}
