/** While quorum or a node is lost, polls the status of the other nodes and shows where their views differ. */

import type { PeerView } from '@nyx/api/client';
import { to } from '@nyx/api/requests';
import type { StatusView } from '@nyx/contract';
import { useEffect, useState } from 'preact/hooks';
import { disagreementsOf } from '../model/disagreements.ts';
import { ask } from '../session.ts';
import { texts } from '../texts/index.ts';

const ASK_EVERY_MS = 5000;

function useViews(isWanted: boolean): readonly PeerView[] {
  const [views, setViews] = useState<readonly PeerView[]>([]);
  useEffect(() => {
    setViews([]);
    if (!isWanted) return;
    const own = new AbortController();
    const load = (): void =>
      void ask(to('GET views'), own.signal).then(
        (answer) => setViews(answer.views),
        () => {},
      );
    load();
    const timer = setInterval(load, ASK_EVERY_MS);
    return () => {
      clearInterval(timer);
      own.abort();
    };
  }, [isWanted]);
  return views;
}

export function OtherViews({ status }: { readonly status: StatusView }) {
  const t = texts();
  const isDegraded =
    !status.quorum.quorate || status.nodes.some(({ state }) => state === 'lost' || state === 'fencing');
  const views = useViews(isDegraded);
  const disagreements = disagreementsOf(status, views);
  if (disagreements.length === 0) return null;
  const nodes = [status.seenBy, ...views.flatMap(({ node, status: view }) => (view === null ? [] : [node]))];
  const words = (belief: string | null | undefined): string => {
    if (belief === undefined) return '';
    if (belief === null) return t.node.nowhere;
    if (belief === 'unknown') return t.resourceStates.unknown;
    return (t.nodeStates as Readonly<Record<string, string>>)[belief] ?? belief;
  };
  return (
    <section class="peer-views">
      <h2>{t.disagreements}</h2>
      <table>
        <thead>
          <tr>
            <td />
            {nodes.map((node) => (
              <th key={node} scope="col">
                {t.page.seenBy(node)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {disagreements.map(({ subject, by }) => (
            <tr key={subject}>
              <th scope="row">{subject}</th>
              {nodes.map((node) => (
                <td key={node}>{words(by.get(node))}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
