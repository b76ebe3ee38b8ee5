/**
 * Branded identifier types, which keep similar-looking values from being mixed up.
 *
 * The brand exists only at compile time. The functions here validate and brand a value where it enters the program,
 * such as in the configuration parser or the datagram decoder.
 */
import { assert } from './assert.ts';

declare const brand: unique symbol;
type Branded<Value, Name extends string> = Value & { readonly [brand]: Name };

/** A node's number in the cluster: an integer from 1 to {@link NODE_ID_MAX}, the same on every node. */
export type NodeId = Branded<number, 'NodeId'>;
/** A node's name, as written in the configuration. */
export type NodeName = Branded<string, 'NodeName'>;
/** The id of a resource (primitive, group, clone), unique in the configuration. */
export type ResourceId = Branded<string, 'ResourceId'>;
/**
 * Identifies one run of a ring process: a random number from 1 to 2^48 - 1, chosen at startup. A fencing result applies
 * to one incarnation only, so a node that has restarted is never treated as fenced.
 */
export type Incarnation = Branded<number, 'Incarnation'>;

/** The highest node id. The wire format has two bytes for the sender's id. */
export const NODE_ID_MAX = 65_535;
const INCARNATION_MAX = 2 ** 48 - 1;
const IDENTIFIER = /^[A-Za-z_][A-Za-z0-9_.-]*$/;
const NODE_NAME = /^[A-Za-z0-9]([A-Za-z0-9.-]{0,62}[A-Za-z0-9])?$/;

export const isNodeId = (value: unknown): value is NodeId =>
  Number.isInteger(value) && (value as number) >= 1 && (value as number) <= NODE_ID_MAX;

export function nodeId(value: number): NodeId {
  assert(isNodeId(value), `a node id must be an integer from 1 to ${NODE_ID_MAX}, not ${value}`);
  return value;
}

/** True if `value` is a host name of at most 64 characters. */
export const isNodeName = (value: string): value is NodeName => NODE_NAME.test(value);

export function nodeName(value: string): NodeName {
  assert(isNodeName(value), `a node name must be a host name, not ${JSON.stringify(value)}`);
  return value;
}

/** True if `value` starts with a letter or underscore, followed by letters, digits, `_`, `.` and `-`. */
export const isIdentifier = (value: string): boolean => IDENTIFIER.test(value);

export function resourceId(value: string): ResourceId {
  assert(isIdentifier(value), `a resource id must start with a letter or underscore: ${JSON.stringify(value)}`);
  return value as ResourceId;
}

export const isIncarnation = (value: unknown): value is Incarnation =>
  Number.isSafeInteger(value) && (value as number) >= 1 && (value as number) <= INCARNATION_MAX;

export function incarnation(value: number): Incarnation {
  assert(isIncarnation(value), `an incarnation must be an integer from 1 to 2^48 - 1, not ${value}`);
  return value;
}
