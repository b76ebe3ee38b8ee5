/** The card of one node: its state, the resources that run or could run on it, and its fence devices. */
import type { NodeStatus, ResourceStatus, StatusView } from '@nyx/crm/contract';
import type { ComponentChildren } from 'preact';
import { isAt, type Service, servicesOf } from '../model/services.ts';
import { panelAddress } from '../place.ts';
import { texts } from '../texts/index.ts';
import { duration } from '../texts/times.ts';
import { Icon, iconOf } from './icon.tsx';

type Tone = 'good' | 'warn' | 'bad' | 'none';

export const TONE_OF_NODE: Readonly<Record<NodeStatus['state'], Tone>> = {
  online: 'good',
  standby: 'warn',
  joining: 'warn',
  lost: 'bad',
  fencing: 'bad',
  fenced: 'bad',
  left: 'none',
  'never-seen': 'none',
};

export const TONE_OF_RESOURCE: Readonly<Record<ResourceStatus['state'], Tone>> = {
  started: 'good',
  stopped: 'none',
  starting: 'warn',
  stopping: 'warn',
  failed: 'bad',
  blocked: 'bad',
  maintenance: 'warn',
  unknown: 'bad',
};

/**
 * Returns the note next to a resource name: its role or replica state if it is promotable, or its state if it is not
 * running.
 */
function remarkOf(status: StatusView, resource: ResourceStatus, node: string): string {
  const t = texts();
  const instance = resource.instances?.find((each) => each.node === node);
  if (instance?.role === 'Promoted') return t.resource.promoted;
  const copy = status.replicas.find((each) => each.resource === resource.id && each.node === node);
  if (copy && copy.disk !== 'UpToDate') {
    return copy.donePercent === null ? copy.disk : `${copy.disk}, ${Math.floor(copy.donePercent)} %`;
  }
  if (instance?.role === 'Unpromoted') return t.resource.copy;
  return resource.state === 'started' ? '' : t.resourceStates[resource.state];
}

const Step = ({
  status,
  resource,
  node,
}: {
  readonly status: StatusView;
  readonly resource: ResourceStatus;
  readonly node: string;
}) => (
  <li data-tone={TONE_OF_RESOURCE[resource.state]} data-moves={resource.instances === null ? resource.id : undefined}>
    <a href={panelAddress('resource', resource.id)}>
      <Icon name={iconOf(resource.agent)} />
      <span class="name">{resource.id}</span>
      <span class="remark">{remarkOf(status, resource, node)}</span>
    </a>
  </li>
);

/** Lists the resources that are not running on any node, so that the operator can still select and start them. */
export function Nowhere({ status }: { readonly status: StatusView }) {
  const nowhere = status.resources.filter(({ node, instances }) => node === null && !instances?.length);
  return nowhere.length === 0 ? null : (
    <section class="nowhere chain">
      <h3>{texts().node.nowhere}</h3>
      <ol>
        {nowhere.map((resource) => (
          <Step key={resource.id} status={status} resource={resource} node="" />
        ))}
      </ol>
    </section>
  );
}

/** A placeholder in a node's card for a group member that is not running on that node. */
const Place = ({ resource }: { readonly resource: ResourceStatus }) => (
  <li class="place" aria-hidden="true">
    <Icon name={iconOf(resource.agent)} />
    <span class="name">{resource.id}</span>
  </li>
);

interface ChainProperties {
  readonly status: StatusView;
  readonly service: Service;
  readonly node: NodeStatus;
}

function Chain({ status, service, node }: ChainProperties) {
  const t = texts();
  const here = service.members.filter((member) => isAt(member, node.name));
  const gap = status.takeoverGaps?.find(({ resources }) => resources.includes(service.id));
  const mayRun = node.state === 'online' && !gap;
  const isElsewhere = here.length === 0;
  if (isElsewhere && status.nodes.length > 3) return null;
  const word = node.state === 'standby' ? t.node.mayNot : mayRun ? t.node.couldRun : t.node.cannot;
  return (
    <section class={`chain${isElsewhere ? ' elsewhere' : ''}`} data-ready={mayRun}>
      <h3>
        {service.id === service.members[0]?.id ? null : <span>{service.id}</span>}
        {isElsewhere ? <small>{word}</small> : null}
      </h3>
      <ol>
        {service.members.map((member) =>
          isAt(member, node.name) ? (
            <Step key={member.id} status={status} resource={member} node={node.name} />
          ) : (
            <Place key={member.id} resource={member} />
          ),
        )}
      </ol>
    </section>
  );
}

function Power({ status, node }: { readonly status: StatusView; readonly node: string }) {
  const t = texts().node;
  const { enabled, devices } = status.fencing;
  const own = devices.filter(({ targets }) => targets.includes(node));
  const { watchdog, takeoverMs = null } = status.witness?.nodes.find(({ name }) => name === node) ?? {};
  if (enabled && own.length === 0 && watchdog) {
    return (
      <p class="power" data-tone={takeoverMs === null ? 'warn' : 'good'}>
        <Icon name="power" />
        {takeoverMs === null ? t.watchdogIdle : t.watchdog(duration(takeoverMs))}
      </p>
    );
  }
  const named = (state: (typeof own)[number]['state']): readonly string[] =>
    own.filter((device) => device.state === state).map(({ id }) => id);
  const [working, failing, unknown] = [named('working'), named('failing'), named('unknown')];
  const tone = failing.length > 0 || own.length === 0 || !enabled ? 'bad' : 'good';
  const words =
    own.length === 0 || !enabled
      ? t.noPower
      : failing.length > 0
        ? t.powerBroken(failing)
        : working.length > 0
          ? t.power(working)
          : t.powerUnknown(unknown);
  return (
    <p class="power" data-tone={tone}>
      <Icon name="power" />
      {words}
    </p>
  );
}

interface HostProperties {
  readonly status: StatusView;
  readonly node: NodeStatus;
  readonly children: ComponentChildren;
}

export const Host = ({ status, node, children }: HostProperties) => (
  <article class="host" data-tone={TONE_OF_NODE[node.state]}>
    <header>
      <h2>
        <a href={panelAddress('node', node.name)}>{node.name}</a>
      </h2>
      <span class="state">{texts().nodeStates[node.state]}</span>
      {node.version === undefined ? null : (
        <span class="version" title={texts().node.version(node.version)}>
          {node.version}
        </span>
      )}
      {node.dc ? (
        <span class="badge" title={texts().node.dcHelp}>
          {texts().node.dc}
        </span>
      ) : null}
    </header>
    {servicesOf(status).map((service) => (
      <Chain key={service.id} status={status} service={service} node={node} />
    ))}
    <footer>
      <Power status={status} node={node.name} />
      {children}
    </footer>
    {node.pending === null ? null : <p class="pending">{node.pending}</p>}
  </article>
);
