/** Uses parameter digests to detect whether a recorded operation ran with the currently configured parameters. */
import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord, ParameterDigests } from '../model/history.ts';
import type { PrimitiveModel } from '../model/resource.ts';
import { holds } from '../rules/evaluate.ts';
import { findOperation } from './operations.ts';

export type ParameterChange = 'none' | 'restart' | 'reload';

type NodeAttributes = ReadonlyMap<string, string>;

const ESCAPES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  '\n': '&#10;',
  '\r': '&#13;',
  '\t': '&#9;',
};
const escapeText = (text: string): string => text.replace(/[&<>"\n\r\t]/g, (character) => ESCAPES[character] as string);

/** Serializes parameters to the text from which the recorded digest is computed. */
function digestedText(parameters: Readonly<Record<string, string>>): string {
  let pairs = '';
  for (const name of Object.keys(parameters).sort()) pairs += ` ${name}="${escapeText(parameters[name] as string)}"`;
  return ` <parameters${pairs}/>\n`;
}

/** Pacemaker's history has MD5 digests. They only detect changes, and protect nothing. */
const hashOf = (text: string): string => bytesToHex(md5(utf8ToBytes(text)));

/** Every plan needs the same digests: a few for each resource. */
const known = new Map<string, string>();
const KNOWN_MAX = 4096;

/** Returns the digest of the parameters as it is stored in the operation history. */
export function digestOf(parameters: Readonly<Record<string, string>>): string {
  const text = digestedText(parameters);
  const remembered = known.get(text);
  if (remembered !== undefined) return remembered;
  if (known.size === KNOWN_MAX) known.clear();
  const digest = hashOf(text);
  known.set(text, digest);
  return digest;
}

/**
 * Returns the resource's parameters on the node with these `attributes`. Conditional parameters whose rule matches
 * override the unconditional ones.
 */
export function parametersOn(
  model: ClusterModel,
  primitive: PrimitiveModel,
  attributes: NodeAttributes | null,
): Record<string, string> {
  const parameters: Record<string, string> = {};
  const add = (more: Readonly<Record<string, string>>): void => {
    for (const name of Object.keys(more)) if (!Object.hasOwn(parameters, name)) parameters[name] = more[name] as string;
  };
  for (const block of primitive.conditionalParameters ?? []) {
    const nodeAttribute = attributes ? { nodeAttribute: (name: string) => attributes.get(name) ?? null } : {};
    if (!holds(block.condition, { nowMs: model.nowMs, timeZone: model.timeZone, ...nodeAttribute })) continue;
    add(block.parameters);
  }
  add(primitive.parameters);
  return parameters;
}

/** Returns the parameters of an operation: the resource's parameters on the node plus the operation's own. */
function operationParameters(
  model: ClusterModel,
  primitive: PrimitiveModel,
  attributes: NodeAttributes,
  name: string,
  intervalMs: number,
) {
  const operation = findOperation(primitive, name, intervalMs);
  const parameters = Object.assign(parametersOn(model, primitive, attributes), operation?.parameters);
  for (const key of Object.keys(parameters)) if (isLeftOut(key)) delete parameters[key];
  if (intervalMs > 0) {
    const timeout = operation?.timeoutMs ?? model.operationDefaults?.timeoutMs;
    parameters.CRM_meta_timeout = String(timeout ?? model.options.defaultOperationTimeoutMs);
  }
  return parameters;
}

const LEFT_OUT = new Set(['crm_feature_set', 'id']);
const isLeftOut = (name: string): boolean => LEFT_OUT.has(name) || name.startsWith('CRM_meta_');

/** Returns the digests to record for a scheduled operation. */
export function digestsFor(
  model: ClusterModel,
  primitive: PrimitiveModel,
  attributes: NodeAttributes,
  name: string,
  intervalMs: number,
): ParameterDigests {
  return { all: digestOf(operationParameters(model, primitive, attributes, name, intervalMs)) };
}

/** True if any parameter, including private ones, has changed since the recorded operation. */
export function hasOtherParameters(
  model: ClusterModel,
  primitive: PrimitiveModel,
  attributes: NodeAttributes,
  record: OperationRecord,
): boolean {
  const recorded = record.digests?.all;
  if (!recorded) return false;
  return digestOf(operationParameters(model, primitive, attributes, record.operation, record.intervalMs)) !== recorded;
}

/** Returns whether the parameter changes since the recorded operation require a restart, a reload or nothing. */
export function changeSince(
  model: ClusterModel,
  primitive: PrimitiveModel,
  attributes: NodeAttributes,
  record: Pick<OperationRecord, 'operation' | 'intervalMs' | 'digests'>,
): ParameterChange {
  const recorded = record.digests;
  if (recorded?.all === undefined) return 'none';
  const parameters = operationParameters(model, primitive, attributes, record.operation, record.intervalMs);
  if (digestOf(parameters) === recorded.all || onlyPrivateChanged(parameters, recorded)) return 'none';
  const own = findOperation(primitive, record.operation, record.intervalMs)?.parameters;
  // A reload cannot apply parameters that are set on the operation itself, so a change to such a one-time operation
  // needs a restart.
  if (own && record.intervalMs === 0) return 'restart';
  if (recorded.restart !== undefined && restartChanged(parameters, recorded)) return 'restart';
  return 'reload';
}

function restartChanged(parameters: Readonly<Record<string, string>>, recorded: ParameterDigests): boolean {
  // If the record has no list of non-reloadable parameters, a change to any parameter forces a restart.
  const listed = recorded.restartParameters;
  const forcing = Object.entries(parameters).filter(([key]) => listed === undefined || listed.includes(key));
  return digestOf(Object.fromEntries(forcing)) !== recorded.restart;
}

/** True if only private parameters differ. Their values may be masked in a sanitized CIB. */
function onlyPrivateChanged(parameters: Readonly<Record<string, string>>, recorded: ParameterDigests): boolean {
  if (recorded.secure === undefined) return false;
  const listed = recorded.secureParameters ?? [];
  // Exclude the `pcmk_...` parameters, which belong to the fencer and not to the agent.
  const isPublic = ([key]: [string, string]): boolean => !listed.includes(key) && !key.startsWith('pcmk_');
  const rest = Object.fromEntries(Object.entries(parameters).filter(isPublic));
  if (digestOf(rest) === recorded.secure) return true;
  const { CRM_meta_timeout: _, ...withoutTimeout } = rest;
  return digestOf(withoutTimeout) === recorded.secure;
}
