/**
 * The side panel for a node or resource: its state and the reasons for it, its recent events, and the available
 * actions.
 */

import type { StatusView } from '@nyx/contract';
import type { ComponentChildren } from 'preact';
import { ACTS } from '../model/acts.ts';
import { hasMaintenance } from '../model/placement.ts';
import { mayNeedConfirmation } from '../model/witness.ts';
import { closePanel, place } from '../place.ts';
import { texts } from '../texts/index.ts';
import { ActButtons, StepButton } from './act-buttons.tsx';
import { Icon } from './icon.tsx';
import { LazyScreen } from './lazy-screen.tsx';
import { lookOf } from './link-lines.tsx';
import { RecentEvents } from './recent-events.tsx';

function NodePanel({ status, name }: { readonly status: StatusView; readonly name: string }) {
  const t = texts();
  const node = status.nodes.find((each) => each.name === name);
  if (!node) return null;
  return (
    <>
      <p class="muted">{t.nodeStates[node.state]}</p>
      {node.pending === null ? null : <p>{node.pending}</p>}
      <ul>
        {node.links.map((each) => {
          const { tone, words } = lookOf(each);
          return (
            <li key={each.link} data-tone={tone}>
              {t.node.link(each.link)}: {each.localAddress} → {each.peerAddress},{' '}
              {tone === 'good' ? t.health.up : words}
            </li>
          );
        })}
      </ul>
      {mayNeedConfirmation(status, name) ? (
        <StepButton action={{ type: 'recover', resource: null, node: name }} isMain />
      ) : null}
      <ActButtons
        acts={[
          ...(node.state === 'fenced' ? [ACTS.powerOn(name)] : []),
          node.standby ? ACTS.unstandby(name) : ACTS.standby(name),
          ACTS.maintenance(!hasMaintenance(status, name), name, 'nodes'),
          ACTS.fence(name),
        ]}
      />
      <section>
        <h3>{t.latest}</h3>
        <RecentEvents node={name} />
      </section>
    </>
  );
}

const Frame = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <aside class="panel" aria-labelledby="panel-title">
    <header>
      <h2 id="panel-title">{title}</h2>
      <button type="button" class="quiet" aria-label={texts().page.close} onClick={closePanel}>
        <Icon name="cross" />
      </button>
    </header>
    {children}
  </aside>
);

/**
 * Returns the node or resource named in the URL, but only if it exists. Otherwise a crafted link could put arbitrary
 * text on the page.
 */
export function openPanelOf({ nodes, resources }: StatusView): typeof place.value.panel {
  const { panel } = place.value;
  if (panel === null) return null;
  const known =
    panel.kind === 'node' ? nodes.map(({ name }) => name) : resources.flatMap(({ id, group }) => [id, group ?? id]);
  return known.includes(panel.name) ? panel : null;
}

/** Renders the side panel, if one is open. */
export function Panel({ status }: { readonly status: StatusView }) {
  const panel = openPanelOf(status);
  if (panel === null) return null;
  return (
    <Frame key={`${panel.kind} ${panel.name}`} title={panel.name}>
      {panel.kind === 'node' ? (
        <NodePanel status={status} name={panel.name} />
      ) : (
        <LazyScreen
          name="resource-panel"
          load={async () => (await import('./resource-panel.tsx')).ResourcePanel}
          status={status}
        />
      )}
    </Frame>
  );
}
