/** Draws what connects the nodes: the links from the responding node to a peer, and the witness. */
import type { NodeStatus, StatusView } from '@nyx/contract';
import { witnessTone } from '../model/witness.ts';
import { linkTo } from '../place.ts';
import { texts } from '../texts/index.ts';
import { roundTripWords } from '../texts/times.ts';
import { Icon } from './icon.tsx';

export function LinkLines({ links }: Pick<NodeStatus, 'links'>) {
  const t = texts().node;
  return links.length === 0 ? null : (
    <ul class="wires" aria-label={t.links}>
      {links.map(({ link, state, roundTripUs }) => (
        <li key={link} data-tone={state === 'up' ? 'good' : 'bad'}>
          <span>{t.link(link)}</span> <b>{state === 'up' ? roundTripWords(roundTripUs) : t.linkDown}</b>
        </li>
      ))}
    </ul>
  );
}

/** Lists the links of a node that are down, including those to peers other than the responding node. */
export const DownLinks = ({ node: { downLinks = [] } }: { readonly node: NodeStatus }) =>
  [...Map.groupBy(downLinks, ({ link }) => link)].map(([link, ends]) => (
    <p key={link} class="power" data-tone="bad">
      <Icon name="cross" />
      {texts().node.linkDownTo(
        link,
        ends.map(({ peer }) => peer),
      )}
    </p>
  ));

export function WitnessMark({ status: { witness, seenBy } }: { readonly status: StatusView }) {
  const t = texts().health;
  return witness ? (
    <a class="witness" href={linkTo('health')} title={witness.reason} data-tone={witnessTone(witness)}>
      {t.witness} <b>{witness.state === 'alone' ? t.continues(seenBy) : t.witnessStates[witness.state]}</b>
    </a>
  ) : null;
}
