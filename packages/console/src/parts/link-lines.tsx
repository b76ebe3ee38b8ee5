/** Draws the links between the responding node and one peer. */
import type { NodeStatus } from '@nyx/crm/contract';
import { texts } from '../texts/index.ts';
import { roundTripWords } from '../texts/times.ts';

export const LinkLines = ({ node }: { readonly node: NodeStatus }) => {
  const t = texts().node;
  return (
    <ul class="wires" aria-label={`${t.links}: ${node.name}`}>
      {node.links.map(({ link, state, roundTripUs }) => (
        <li key={link} data-tone={state === 'up' ? 'good' : 'bad'}>
          <span>{t.link(link)}</span>
          <b>{state === 'up' ? roundTripWords(roundTripUs) : t.linkDown}</b>
        </li>
      ))}
    </ul>
  );
};
