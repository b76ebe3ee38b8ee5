/** Says that the picture is old, since when, and where a newer one may be had. */
import type { StatusView } from '@nyx/crm/contract';
import { silentS } from '../live.ts';
import { texts } from '../texts/index.ts';

export function Old({ status }: { readonly status: StatusView }) {
  const t = texts().old;
  if (silentS.value === 0) return null;
  const { port } = location;
  const others = status.nodes.filter(({ name, links }) => name !== status.seenBy && links.length > 0);
  const hostOf = (address: string): string => (address.includes(':') ? `[${address}]` : address);
  return (
    <section class="old" role="alert">
      <b>{t.title(status.seenBy, silentS.value)}</b> {t.detail}{' '}
      {others.map(({ name, links }) => (
        <span key={name}>
          <a href={`https://${name}:${port}/${location.hash}`}>{name}</a>
          {links.map(({ peerAddress }) => (
            <a key={peerAddress} href={`https://${hostOf(peerAddress)}:${port}/${location.hash}`}>
              {peerAddress}
            </a>
          ))}
        </span>
      ))}
    </section>
  );
}
