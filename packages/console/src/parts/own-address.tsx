/** The warnings before an action removes this page's address, and the banner afterward. Both link to the nodes. */

import type { NodeAddresses } from '@nyx/api/client';
import { to } from '@nyx/api/requests';
import type { StatusView } from '@nyx/contract';
import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { liveStatus, silentS } from '../live.ts';
import { isAmong, pageLoss, urlHost } from '../model/own-address.ts';
import { texts } from '../texts/index.ts';
import { useLatest } from './latest.ts';

const ASK_EVERY_MS = 30_000;

const reported = signal<readonly NodeAddresses[] | null>(null);

const nodeNames = (): readonly string[] => liveStatus.value?.nodes.map(({ name }) => name) ?? [];
const hostsOf = (name: string): readonly string[] => reported.value?.find(({ node }) => node === name)?.hosts ?? [name];

const NodeLinks = ({ except }: { readonly except?: string | undefined }) => (
  <ul class="node-links">
    {nodeNames()
      .filter((name) => name !== except)
      .map((name) => (
        <li key={name}>
          {hostsOf(name).map((host) => (
            <a key={host} href={`https://${urlHost(host)}:${location.port}/${location.hash}`}>
              {host}
            </a>
          ))}
        </li>
      ))}
  </ul>
);

/** `node` is given if the `removed` hosts are those of that node. */
export function AddressWarning({ removed, node }: { readonly removed: readonly string[]; readonly node?: string }) {
  const t = texts().ask;
  const floating = liveStatus.value?.services.flatMap(({ addresses }) => addresses) ?? [];
  const loss = pageLoss(location.hostname, removed, [...floating, ...nodeNames().flatMap(hostsOf)]);
  return (
    loss && (
      <div class="address-warning" data-tone="warn" role="note">
        <b>{loss === 'certain' ? t.endsPage(location.hostname) : t.mayEndPage(node ? [node] : removed)}</b> {t.useNode}
        <NodeLinks except={node} />
      </div>
    )
  );
}

export const FencingWarning = ({ node }: { readonly node: string }) =>
  node === liveStatus.value?.seenBy ? <AddressWarning removed={hostsOf(node)} node={node} /> : null;

export function StaleBanner({ status: { seenBy } }: { readonly status: StatusView }) {
  const t = texts().old;
  // Fetch the addresses in advance, while the node still responds.
  const latest = useLatest(to('GET addresses'), ASK_EVERY_MS)?.nodes ?? null;
  useEffect(() => {
    reported.value = latest;
  }, [latest]);
  if (silentS.value === 0) return null;
  // The node behind a floating address may be healthy.
  const silent = isAmong(location.hostname, hostsOf(seenBy)) ? seenBy : location.hostname;
  return (
    <section class="old" role="alert">
      <b>{t.title(silent, silentS.value)}</b> {t.detail}
      <NodeLinks />
    </section>
  );
}
