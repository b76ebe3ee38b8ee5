/** Determines from the configuration alone which secrets a node needs for its resources and fence devices. */

import { t } from '@nyx/foundation';
import type { ClusterConfiguration } from '../model/cluster-configuration.ts';
import { placedPrimitives } from '../model/effective-meta.ts';
import { splitSecrets } from '../model/fence-devices.ts';
import { isExcludedFrom } from '../model/node-exclusion.ts';
import { parametersOnNode } from './node-parameters.ts';

export interface NeededSecret {
  /** The resource or fence device that uses the secret. */
  readonly resource: string;
  readonly secret: string;
}

/** Returns the secrets in the parameters of all resources and fence devices that the configuration could let `node` run. */
export const neededSecrets = (configuration: ClusterConfiguration, node: string): readonly NeededSecret[] => [
  ...resourceSecrets(configuration, node),
  ...(configuration.fencing.enabled ? deviceSecrets(configuration, node) : []),
  ...(configuration.witness?.location.secret
    ? [{ resource: t`the witness`, secret: configuration.witness.location.secret }]
    : []),
];

/** A node runs fence agents against other nodes, and unfences itself. */
const deviceSecrets = ({ fencing }: ClusterConfiguration, node: string): readonly NeededSecret[] =>
  fencing.devices
    .filter(({ targets, unfence }) => unfence || targets.some((target) => target !== node))
    .flatMap(({ id, parameters }) =>
      Object.values(splitSecrets(parameters).secrets).map((secret) => ({ resource: id, secret })),
    );

const resourceSecrets = (configuration: ClusterConfiguration, node: string): readonly NeededSecret[] =>
  placedPrimitives(configuration).flatMap((placed) => {
    const resource = placed.primitive.id;
    const { effective, possible } = parametersOnNode(configuration, placed.primitive, node);
    const secrets = new Set([effective, ...possible].flatMap((each) => Object.values(splitSecrets(each).secrets)));
    if (secrets.size === 0 || isExcludedFrom(configuration, placed, node)) return [];
    return [...secrets].map((secret) => ({ resource, secret }));
  });
