/** Selects the parts of a request and its response that an audit record may contain. */
import { type ClusterService, HostStepRequest } from '@nyx/contract';
import type { FastifyRequest } from 'fastify';

/** Fields of the path and the body. No other field is recorded, so a new route cannot leak a secret by default. */
const REQUEST_FIELDS =
  'name id user role node nodes resources confirm on stopServices acceptDataLoss votes version step'.split(' ');
/** The identity of a credential that the request has created, and the resources of a validation by agents. */
const RESPONSE_FIELDS = ['id', 'name', 'user', 'role', 'expiresAt', 'replaces', 'validated', 'unvalidated'];
const LIST_LENGTH_MAX = 32;

export const fieldOf = (value: unknown, field: string): unknown =>
  typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[field] : undefined;

function knownNames(service: ClusterService): readonly unknown[] {
  const { nodes, resources } = service.names();
  return [
    ...nodes,
    ...resources,
    ...service.users.known().map(({ name }) => name),
    'viewer',
    'operator',
    'administrator',
    'read',
    'operate',
    'admin',
    ...HostStepRequest.properties.step.enum,
  ];
}

function pick(source: unknown, fields: readonly string[], mayShow: (value: unknown) => boolean = () => true) {
  const textOf = (value: unknown): string =>
    typeof value === 'boolean' || (typeof value !== 'object' && mayShow(value)) ? String(value) : '?';
  const picked: Record<string, string> = {};
  for (const field of fields) {
    const value = fieldOf(source, field) ?? [];
    const values = Array.isArray(value) ? [...new Set(value)].slice(0, LIST_LENGTH_MAX) : [value];
    if (values.length > 0) picked[field] = values.map(textOf).join();
  }
  return picked;
}

function requested({ params, body }: FastifyRequest, mayShow?: (value: unknown) => boolean) {
  // In a path, `key` is the name of a registry entry. In a body it could be a secret.
  return { ...pick(body, REQUEST_FIELDS, mayShow), ...pick(params, [...REQUEST_FIELDS, 'key'], mayShow) };
}

/**
 * Returns the object of a request that has failed or changed nothing. A name that the cluster does not know becomes `?`, because it may
 * be a password or a token in the wrong place.
 */
export function attemptedObject(request: FastifyRequest, service: ClusterService): Record<string, string> {
  let known: readonly unknown[] | undefined;
  return requested(request, (value) => {
    known ??= knownNames(service);
    return known.includes(value);
  });
}

/** Returns the object of a successful request, with the configuration version that it has led to. */
export const affectedObject = (request: FastifyRequest, response: unknown): Record<string, string> => ({
  ...requested(request),
  ...(fieldOf(request.body, 'password') !== undefined && { changed: 'password' }),
  ...pick(response, RESPONSE_FIELDS),
  ...pick(fieldOf(response, 'acceptance'), ['version']),
});

/** Names the nodes that were added or removed while a configuration was applied, because that grants or revokes access. */
export function nodeChanges(before: readonly string[], after: readonly string[]): Record<string, string> {
  const addedNodes = after.filter((name) => !before.includes(name));
  const removedNodes = before.filter((name) => !after.includes(name));
  return pick({ addedNodes, removedNodes }, ['addedNodes', 'removedNodes']);
}
