/** Finds everything that needs a secret. Such a secret is not removed, and its absence explains their failures. */
import { type ClusterConfiguration, type ParameterValue, type PlacedPrimitive, placedPrimitives } from '@nyx/config';
import type { SecretUse } from '@nyx/contract';
import type { ClusterState } from '../replicated/state/cluster-state.ts';
import { mayRun } from '../replicated/state/instance-queries.ts';

const usesOf = (kind: SecretUse['kind'], id: string, values: readonly ParameterValue[]): SecretUse[] =>
  [...new Set(values.flatMap((value) => (typeof value === 'string' ? [] : value.secret)))].map((secret) => ({
    kind,
    id,
    secret,
  }));

const valuesOf = ({ primitive: { parameters, parametersOn } }: PlacedPrimitive): ParameterValue[] =>
  [parameters, ...Object.values(parametersOn)].flatMap(Object.values);

/** Includes resources that run with an earlier configuration, because they are stopped with its parameters. */
export function secretUses(
  { instances }: Pick<ClusterState, 'instances'>,
  effective: ClusterConfiguration,
  committed = effective,
) {
  const { fencing, alerts, witness } = effective;
  const definitions = Map.groupBy([effective, committed].flatMap(placedPrimitives), ({ primitive }) => primitive.id);
  const configured = [
    ...[...definitions].flatMap(([id, own]) => usesOf('resource', id, own.flatMap(valuesOf))),
    ...fencing.devices.flatMap(({ id, parameters }) => usesOf('fence-device', id, Object.values(parameters))),
    ...alerts.flatMap(({ id, receiver }) => {
      if (receiver.to === 'mail') return [];
      return usesOf(
        'alert',
        id,
        receiver.to === 'ocf' ? Object.values(receiver.parameters) : [receiver.webhook, receiver.proxy ?? ''],
      );
    }),
    ...usesOf('witness', 'witness', witness?.location.secret ? [{ secret: witness.location.secret }] : []),
  ];
  const named = new Set(configured.map(({ secret }) => secret));
  const earlier = instances.filter(mayRun).flatMap(({ resource, startedWith }) =>
    Object.values(startedWith?.secrets ?? {})
      .filter((secret) => !named.has(secret))
      .map((secret) => [`${resource} ${secret}`, { kind: 'resource', id: resource, secret }] as const),
  );
  return [...configured, ...new Map<string, SecretUse>(earlier).values()];
}
