/** Uses parameter digests to detect whether a recorded operation ran with the currently configured parameters. */
import { md5 } from '@noble/hashes/legacy.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { ClusterModel } from '../model/cluster-model.ts';
import type { OperationRecord, ParameterDigests } from '../model/history.ts';
import type { PrimitiveModel } from '../model/resource.ts';
import { holds } from '../rules/evaluate.ts';
import { findOperation } from './operations.ts';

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
  if (intervalMs > 0)
    parameters.CRM_meta_timeout = String(operation?.timeoutMs ?? model.options.defaultOperationTimeoutMs);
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

/** True if any parameter has changed since the recorded operation. */
export function hasOtherParameters(
  model: ClusterModel,
  primitive: PrimitiveModel,
  attributes: NodeAttributes,
  record: Pick<OperationRecord, 'operation' | 'intervalMs' | 'digests'>,
): boolean {
  const recorded = record.digests?.all;
  if (!recorded) return false;
  return digestOf(operationParameters(model, primitive, attributes, record.operation, record.intervalMs)) !== recorded;
}
