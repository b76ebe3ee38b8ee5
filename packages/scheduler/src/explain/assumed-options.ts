/** Sets a cluster option by its configuration name (`no-quorum-policy`) and rejects invalid values. */
import { NyxError, parseDurationMs, t } from '@nyx/foundation';
import type { ClusterModel } from '../model/cluster-model.ts';
import { type ClusterOptions, DEFAULT_OPTIONS } from '../model/options.ts';
import { parseScore } from '../model/score.ts';
import { unknownName } from '../simulate/model-names.ts';
import { nameInModel } from './setting-names.ts';

const WORDS: Partial<Readonly<Record<keyof ClusterOptions, readonly string[]>>> = {
  noQuorumPolicy: ['stop', 'freeze', 'ignore', 'demote', 'fence'],
  fencingAction: ['reboot', 'off'],
  placementStrategy: ['default', 'utilization', 'minimal', 'balanced'],
  nodeHealthStrategy: ['none', 'migrate-on-red', 'only-green', 'progressive', 'custom'],
};

/** Converts an option's key in the model (`noQuorumPolicy`) to its configuration name (`no-quorum-policy`). */
const optionName = (key: string): string =>
  key.replace(/Ms$/, '').replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);

/** Returns the model with the cluster option set. Throws `NYX_SCHEDULER_UNKNOWN_NAME` or `NYX_SCHEDULER_ASSUMPTION`. */
export function withOption(model: ClusterModel, name: string, text: string): ClusterModel {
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
