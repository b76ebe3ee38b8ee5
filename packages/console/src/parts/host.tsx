/** The card of one node: its state, its resources, its links and its fence devices. */
import type { NodeStatus, StatusView } from '@nyx/contract';
import { isUnresponsive } from '@nyx/contract/link-replies';
import type { ComponentChildren } from 'preact';
import { hasMaintenance, presencesOf, TONE_OF_NODE } from '../model/placement.ts';
import { panelAddress } from '../place.ts';
import { texts } from '../texts/index.ts';
import { duration } from '../texts/times.ts';
import { Icon } from './icon.tsx';
import { DownLinks, LinkLines } from './link-lines.tsx';
import { Chains } from './resource-chains.tsx';

/** Returns whether and how a node can be fenced. */
function fencingOf({ fencing, witness }: StatusView, node: string): { readonly tone: string; readonly words: string } {
  const t = texts().node;
  const own = fencing.devices.filter(({ targets }) => targets.includes(node));
  const { watchdog, takeoverMs = null } = witness?.nodes.find(({ name }) => name === node) ?? {};
  if (!fencing.enabled || (own.length === 0 && !watchdog)) return { tone: 'bad', words: t.noPower };
  const named = (state: (typeof own)[number]['state']): readonly string[] =>
    own.filter((device) => device.state === state).map(({ id }) => id);
  const [working, failing, unknown] = [named('working'), named('failing'), named('unknown')];
  if (fencing.pending.some(({ target, state }) => target === node && state === 'self-fencing'))
    return { tone: 'warn', words: t.watchdogAwaited };
  if (failing.length > 0) return { tone: 'bad', words: t.powerBroken(failing) };
  if (fencing.pending.some(({ target, lastError }) => target === node && lastError !== null))
    return { tone: 'bad', words: t.fencingFailed };
  if (working.length > 0) return { tone: 'good', words: t.power(working) };
  if (unknown.length > 0) return { tone: 'none', words: t.powerUnknown(unknown) };
  // The watchdogs are disarmed on purpose while one node runs the cluster.
  if (takeoverMs === null) return { tone: witness?.state === 'alone' ? 'none' : 'warn', words: t.watchdogIdle };
  return { tone: 'good', words: t.watchdog(duration(takeoverMs)) };
}

const Power = ({ tone, words }: ReturnType<typeof fencingOf>) => (
  <p class="power" data-tone={tone}>
    <Icon name="power" />
    {words}
  </p>
);

interface HostProperties {
  readonly status: StatusView;
  readonly node: NodeStatus;
  readonly children: ComponentChildren;
}

function Frame({ status, node, children }: HostProperties) {
  const t = texts();
  const isPaused = hasMaintenance(status, node.name) || hasMaintenance(status, null);
  const isSilent = (node.state === 'online' || node.state === 'standby') && isUnresponsive(node.links);
  const states = [
    isSilent ? t.node.unresponsive : t.nodeStates[node.state],
    ...(node.standby && node.state !== 'standby' ? [t.nodeStates.standby] : []),
    ...(node.unfit ? [t.node.unfit] : []),
    ...(isPaused ? [t.resourceStates.maintenance] : []),
  ];
  return (
    <article
      class="host"
      data-tone={isSilent || ((isPaused || node.unfit) && node.state === 'online') ? 'warn' : TONE_OF_NODE[node.state]}
    >
      <header>
        <h2>
          <a href={panelAddress('node', node.name)}>{node.name}</a>
        </h2>
        <span class="state">{states.join(' · ')}</span>
        {node.version === null ? null : (
          <span class="version" title={t.node.version(node.version)}>
            {node.version}
          </span>
        )}
        {node.dc ? (
          <span class="badge" title={t.node.dcHelp}>
            {t.node.dc}
          </span>
        ) : null}
      </header>
      {children}
    </article>
  );
}

/** A node in the diagram. The links of a two-node cluster are drawn between the cards instead of on them. */
export const Host = ({ status, node, children }: HostProperties) => (
  <Frame status={status} node={node}>
    <Chains status={status} node={node} />
    {status.nodes.length === 2 ? null : <LinkLines links={node.links} />}
    {status.nodes.length === 2 ? null : <DownLinks node={node} />}
    <footer>
      <Power {...fencingOf(status, node.name)} />
      {children}
    </footer>
  </Frame>
);

/** A node next to the table of services. It shows links and fence devices only while they are not known to work. */
export function CompactHost({ status, node, children }: HostProperties) {
  const t = texts().node;
  const here = status.resources.flatMap((each) => presencesOf(status, each)).filter((each) => each.node === node.name);
  const isLastSeen = here.length > 0 && here.every(({ state }) => state === 'unknown');
  const fencing = fencingOf(status, node.name);
  return (
    <Frame status={status} node={node}>
      {node.downLinks.length > 0 ? (
        <DownLinks node={node} />
      ) : (
        <LinkLines links={node.links.filter(({ state }) => state === 'down')} />
      )}
      {fencing.tone === 'good' ? null : <Power {...fencing} />}
      <footer>
        <p class="muted">{isLastSeen ? t.lastRan(here.length) : t.resourceCount(here.length)}</p>
        {children}
      </footer>
    </Frame>
  );
}
