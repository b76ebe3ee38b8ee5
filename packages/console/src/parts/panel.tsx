/**
 * The side panel for a node or resource: its state and the reasons for it, its recent events, and the available
 * actions.
 */
import type { ResourceStatus, StatusView, WhyAnswer } from '@nyx/crm/contract';
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { minuteMs } from '../live.ts';
import { ACTS } from '../model/acts.ts';
import { closePanel, place } from '../place.ts';
import { ApiError, get } from '../session.ts';
import { texts } from '../texts/index.ts';
import { moment } from '../texts/times.ts';
import { ActButton } from './act-dialog.tsx';
import { Icon } from './icon.tsx';
import { RecentEvents } from './recent-events.tsx';

function Why({ resource }: { readonly resource: string }) {
  const t = texts();
  const [answer, setAnswer] = useState<WhyAnswer | ApiError | null>(null);
  useEffect(() => {
    const own = new AbortController();
    get<WhyAnswer>(`resources/${encodeURIComponent(resource)}/why`, own.signal).then(setAnswer, (error) => {
      if (error instanceof ApiError) setAnswer(error);
    });
    return () => own.abort();
  }, [resource]);
  if (answer === null) return <p class="muted">{t.page.loading}</p>;
  if (answer instanceof ApiError) return <p class="muted">{answer.message}</p>;
  const { sentence, reasons, because, remarks } = answer;
  const facts = because?.sets.flatMap((set) => set.facts) ?? [];
  return (
    <>
      <p>{sentence}.</p>
      <ul>
        {[...reasons, ...facts].map((reason) => (
          <li key={reason.sentence}>{reason.sentence}</li>
        ))}
        {remarks.map((remark) => (
          <li key={remark}>{remark}</li>
        ))}
      </ul>
    </>
  );
}

const Recent = (of: Parameters<typeof RecentEvents>[0]) => (
  <section>
    <h3>{texts().latest}</h3>
    <RecentEvents {...of} />
  </section>
);

interface ResourceProperties {
  readonly status: StatusView;
  readonly resource: ResourceStatus;
}

function ResourceFacts({ status, resource }: ResourceProperties) {
  const t = texts();
  const failures = status.failures.filter((failure) => failure.resource === resource.id);
  const copies = status.replicas.filter((copy) => copy.resource === resource.id);
  return (
    <>
      {failures.length === 0 ? null : (
        <section>
          <h3>{t.resource.failures}</h3>
          <ul>
            {failures.map(({ node, operation, reason, at }) => (
              <li key={`${node} ${operation}`} data-tone="bad">
                {moment(at, minuteMs.value)}, {operation}, {node}: {reason}
              </li>
            ))}
          </ul>
        </section>
      )}
      {copies.length === 0 ? null : (
        <section>
          <h3>{t.resource.data}</h3>
          <ul>
            {copies.map(({ node, disk, connection, donePercent }) => (
              <li key={node}>
                {node}: {disk}, {connection}
                {donePercent === null ? '' : `, ${Math.floor(donePercent)} %`}
              </li>
            ))}
          </ul>
        </section>
      )}
      <dl>
        <dt>{t.resource.runsWith}</dt>
        <dd>{resource.agent}</dd>
        {resource.detection === null ? null : (
          <>
            <dt>{t.resource.detection}</dt>
            <dd>{resource.detection}</dd>
          </>
        )}
      </dl>
    </>
  );
}

function ResourceActs({ status, resource }: ResourceProperties) {
  const { id, group, state, node } = resource;
  const service = group ?? id;
  const overrideOf = (kind: 'stop' | 'maintenance') =>
    status.overrides.find((hold) => hold.kind === kind && [id, service].includes(hold.resource ?? ''));
  // Maintenance mode must be ended on the same resource or group on which it was started.
  const maintenance = overrideOf('maintenance')?.resource ?? null;
  const elsewhere = status.nodes.filter((each) => each.state === 'online' && each.name !== node);
  const hasFailed = status.failures.some((failure) => failure.resource === id);
  return (
    <div class="acts">
      {overrideOf('stop') ? <ActButton act={ACTS.start(service)} /> : null}
      {state === 'started'
        ? elsewhere.map(({ name }) => <ActButton key={name} act={ACTS.move(service, name)} />)
        : null}
      {state === 'started' ? <ActButton act={ACTS.restart(id)} /> : null}
      {hasFailed ? <ActButton act={ACTS.cleanup(id)} /> : null}
      <ActButton act={ACTS.maintenance(maintenance === null, maintenance ?? service, 'resources')} />
      {overrideOf('stop') ? null : <ActButton act={ACTS.stop(service)} />}
    </div>
  );
}

function ResourcePanel({ status, name }: { readonly status: StatusView; readonly name: string }) {
  const t = texts();
  const resource = status.resources.find(({ id }) => id === name);
  if (!resource) return null;
  const words = [t.resourceStates[resource.state], resource.node].filter((word) => word !== null);
  // A change in any of these values may change the explanation, so they form the key that makes `Why` fetch it again.
  const { configuration, nodes, failures } = status;
  const circumstances = [...words, configuration.version, failures.length, ...nodes.map(({ state }) => state)];
  return (
    <>
      <p class="muted">{words.join(', ')}</p>
      <section>
        <h3>{t.resource.why}</h3>
        <Why key={circumstances.join()} resource={resource.id} />
      </section>
      <ResourceFacts status={status} resource={resource} />
      <ResourceActs status={status} resource={resource} />
      <Recent resource={resource.id} />
    </>
  );
}

function NodePanel({ status, name }: { readonly status: StatusView; readonly name: string }) {
  const t = texts();
  const node = status.nodes.find((each) => each.name === name);
  if (!node) return null;
  const isPresent = ['online', 'standby', 'joining'].includes(node.state);
  const endsService = status.takeoverGaps?.some((gap) => gap.node === name) ?? false;
  const isInMaintenance = status.overrides.some((hold) => hold.kind === 'maintenance' && hold.node === name);
  const isUnfenced = node.state === 'lost' || node.state === 'fencing';
  return (
    <>
      <p class="muted">{t.nodeStates[node.state]}</p>
      {node.pending === null ? null : <p>{node.pending}</p>}
      <ul>
        {node.links.map(({ link, localAddress, peerAddress, state }) => (
          <li key={link} data-tone={state === 'up' ? 'good' : 'bad'}>
            {t.node.link(link)}: {localAddress} → {peerAddress}, {state === 'up' ? t.health.up : t.health.down}
          </li>
        ))}
      </ul>
      <div class="acts">
        {node.standby ? (
          <ActButton act={ACTS.unstandby(name)} />
        ) : isPresent ? (
          <ActButton act={ACTS.standby(name, endsService)} />
        ) : null}
        {isPresent ? <ActButton act={ACTS.maintenance(!isInMaintenance, name, 'nodes')} /> : null}
        {isUnfenced ? <ActButton act={ACTS.confirmOff(name)} /> : null}
        <ActButton act={ACTS.fence(name)} />
      </div>
      <Recent node={name} />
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
  const known = panel.kind === 'node' ? nodes.map(({ name }) => name) : resources.map(({ id }) => id);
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
        <ResourcePanel status={status} name={panel.name} />
      )}
    </Frame>
  );
}
