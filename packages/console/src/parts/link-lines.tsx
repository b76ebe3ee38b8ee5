/** Draws what connects the nodes: the links from the responding node to a peer, and the witness. */
import type { LinkStatus, NodeStatus, StatusView } from '@nyx/contract';
import { isUnanswered } from '@nyx/contract/link-replies';
import { witnessTone } from '../model/witness.ts';
import { linkTo } from '../place.ts';
import { texts } from '../texts/index.ts';
import { roundTripWords } from '../texts/times.ts';
import { Icon } from './icon.tsx';

/** Returns the color of a link, and its round-trip time or else its fault. */
export function lookOf(link: LinkStatus) {
  const t = texts().node;
  if (link.state === 'down') return { tone: 'bad', words: t.linkDown };
  if (isUnanswered(link)) return { tone: 'warn', words: t.unresponsive };
  return { tone: 'good', words: roundTripWords(link.roundTripUs) };
}

export function LinkLines({ links }: Pick<NodeStatus, 'links'>) {
  const t = texts().node;
  return links.length === 0 ? null : (
    <ul class="wires" aria-label={t.links}>
      {links.map((each) => (
        <li key={each.link} data-tone={lookOf(each).tone}>
          <span>{t.link(each.link)}</span> <b>{lookOf(each).words}</b>
        </li>
      ))}
    </ul>
  );
}

/** Lists the links of a node that are down, including those to peers other than the responding node. */
export const DownLinks = ({ node: { downLinks } }: { readonly node: NodeStatus }) =>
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
