/**
 * Builds a configuration for running Nyx alongside Pacemaker as an observer, on different ports and with all resources
 * unmanaged. Removing the single line `is-managed: false` under `defaults` makes Nyx manage what Pacemaker managed.
 */

import type { ClusterConfiguration, PrimitiveConfiguration, ResourceConfiguration } from '@nyx/config';
import { parseDocument } from 'yaml';

/** Ports close to 5405 and 2224, which Corosync and pcsd occupy. */
const PORTS_BESIDE: ClusterConfiguration['ports'] = { ring: 5505, api: 2225 };
const MANAGED = ['defaults', 'is-managed'] as const;

/**
 * Returns the configuration with which Nyx only observes a running Pacemaker cluster: other ports, and
 * `is-managed: false` as the default. A primitive keeps its own `is-managed` setting only if Pacemaker does not manage
 * it.
 */
export const besidePacemaker = (configuration: ClusterConfiguration): ClusterConfiguration => ({
  ...configuration,
  ports: PORTS_BESIDE,
  resources: configuration.resources.map((each) => withExplicitManagement(each, configuration.defaults.isManaged)),
  defaults: { ...configuration.defaults, isManaged: false },
});

function withExplicitManagement<Resource extends ResourceConfiguration | PrimitiveConfiguration>(
  resource: Resource,
  inherited: boolean,
): Resource {
  const { isManaged = inherited, ...meta } = resource.meta;
  if (!('kind' in resource) || resource.kind === 'primitive') {
    return { ...resource, meta: isManaged ? meta : { ...meta, isManaged } };
  }
  if (resource.kind === 'clone')
    return { ...resource, meta, copied: withExplicitManagement(resource.copied, isManaged) };
  return { ...resource, meta, members: resource.members.map((member) => withExplicitManagement(member, isManaged)) };
}

/** Switches a valid configuration between observing and managing. Comments and key order are preserved. */
export function withManagement(document: string, manages: boolean): string {
  const edited = parseDocument(document);
  if (manages) {
    edited.deleteIn(MANAGED);
    if (Object.keys(edited.toJS()?.defaults ?? {}).length === 0) edited.delete('defaults');
  } else edited.setIn(MANAGED, false);
  return edited.toString({ lineWidth: 0, flowCollectionPadding: true });
}
