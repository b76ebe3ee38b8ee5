/** The banner shown when the node stops responding: how stale the data is, and links to the console on other nodes. */
import type { PeerAddresses } from '@nyx/api/client';
import type { NodeStatus, StatusView } from '@nyx/contract';
import { silentS } from '../live.ts';
import { texts } from '../texts/index.ts';
import { useLatest } from './latest.ts';

const ASK_EVERY_MS = 30_000;

function hostsOf({ name, links }: NodeStatus, known: readonly PeerAddresses[] | null): readonly string[] {
  const reported = known?.find(({ node }) => node === name)?.hosts ?? [];
  return [...new Set([name, ...reported, ...links.map(({ peerAddress }) => peerAddress)])];
}

export function StaleBanner({ status }: { readonly status: StatusView }) {
  const t = texts().old;
  // Fetch the peers' addresses in advance, while the node still responds. A browser usually cannot reach their link
  // addresses.
  const known = useLatest<readonly PeerAddresses[]>('addresses', ASK_EVERY_MS);
  if (silentS.value === 0) return null;
  const { port } = location;
  const others = status.nodes.filter(({ name }) => name !== status.seenBy);
  const hostOf = (address: string): string => (address.includes(':') ? `[${address}]` : address);
  return (
    <section class="old" role="alert">
      <b>{t.title(status.seenBy, silentS.value)}</b> {t.detail}{' '}
      {others.map((node) => (
        <span key={node.name}>
          {hostsOf(node, known).map((host) => (
            <a key={host} href={`https://${hostOf(host)}:${port}/${location.hash}`}>
              {host}
            </a>
          ))}
        </span>
      ))}
    </section>
  );
}
