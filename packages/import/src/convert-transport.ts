/** Converts Corosync's multicast transport (`transport: udp` in corosync.conf(5)) to the `transport` key. */

import type { ClusterConfiguration } from '@nyx/config';
import { isMulticastGroup, MULTICAST_TTL, PORT_MAX, TTL_MAX } from '@nyx/config';
import { type CorosyncConf, valueAt } from './corosync-conf.ts';
import { changed, type Decisions, TAKEN } from './findings.ts';

interface TransportConversion {
  readonly corosync: CorosyncConf;
  readonly beside: boolean;
  readonly decisions: Decisions;
}

const UNUSABLE = changed('Nyx cannot use this value, and uses the default of `transport.multicast` instead');
const ONE_SETTING = changed('Nyx uses the first multicast group and TTL on all links, with consecutive ports');
const PORT_IN_USE = changed('Corosync still uses this port, so Nyx sends multicast to `ring-port`');

const isUpTo = (max: number) => (value: string) => /^[1-9]\d*$/.test(value) && Number(value) <= max;

/** Returns the multicast settings, or `null` for unicast. Records a verdict for each key that it reads. */
export function convertTransport({
  corosync,
  beside,
  decisions,
}: TransportConversion): ClusterConfiguration['multicast'] {
  // `udp` was the default of Corosync 2, so its files often name only the group.
  const transport = valueAt(corosync, 'totem.transport') ?? (valueAt(corosync, 'totem.interface.mcastaddr') && 'udp');
  if (transport !== 'udp' || valueAt(corosync, 'totem.interface.broadcast') === 'yes') return null;
  decisions.set('corosync totem.transport', TAKEN);
  const take = (key: string, isUsable: (value: string) => boolean): string | null => {
    const entries = corosync.entries.filter(({ path }) => path === `totem.interface.${key}`);
    const taken = entries.find(({ value }) => isUsable(value));
    for (const entry of entries) {
      decisions.set(`corosync line ${entry.line}`, entry === taken ? TAKEN : taken ? ONE_SETTING : UNUSABLE);
    }
    return taken?.value ?? null;
  };
  if (beside) decisions.set('corosync totem.interface.mcastport', PORT_IN_USE);
  const port = beside ? null : take('mcastport', isUpTo(PORT_MAX));
  return {
    group: take('mcastaddr', isMulticastGroup),
    port: port === null ? null : Number(port),
    ttl: Number(take('ttl', isUpTo(TTL_MAX)) ?? MULTICAST_TTL),
  };
}
