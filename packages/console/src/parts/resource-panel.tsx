/** The panel of a primitive, group or clone: its actions, and the details that `nyxctl resource show` prints. */

import { to } from '@nyx/api/requests';
import type { FailureDetection, ResourceDetails, ResourceStatus, StatusView } from '@nyx/contract';
import { type ComponentChildren, Fragment } from 'preact';
import { useState } from 'preact/hooks';
import { minuteMs } from '../live.ts';
import { ACTS, type Act } from '../model/acts.ts';
import { failCountOn, presencesOf } from '../model/placement.ts';
import { toneOfService } from '../model/service-rows.ts';
import { panelAddress, place } from '../place.ts';
import { ApiError, ask, session } from '../session.ts';
import { detailTexts } from '../texts/details.ts';
import { texts } from '../texts/index.ts';
import { duration, moment } from '../texts/times.ts';
import { ActButtons } from './act-buttons.tsx';
import { FormButton, ResourceEditButtons } from './edit-buttons.tsx';
import { displayPresence, FailCountBadge } from './presence.tsx';
import { useQuery } from './queries.ts';
import { RecentEvents } from './recent-events.tsx';

const OUTPUT_LINES = 20;
/** With more nodes, the moves are folded, because the check of each move runs the scheduler. */
const UNFOLDED_NODES_MAX = 3;

interface Titled {
  readonly title: string;
  readonly children: ComponentChildren;
}

const Section = ({ title, children }: Titled) => (
  <section>
    <h3>{title}</h3>
    {children}
  </section>
);

/** Renders its content, and so sends its requests, only while it is open. */
function Folded({ title, children }: Titled) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{title}</summary>
      {isOpen ? children : null}
    </details>
  );
}

const Timed = ({ lines }: { readonly lines: readonly { at: string; text: string; isBad?: boolean }[] }) =>
  lines.length === 0 ? (
    <p class="muted">{detailTexts().none}</p>
  ) : (
    <ol class="timed">
      {lines.map(({ at, text, isBad }) => (
        <li key={at + text} data-tone={isBad ? 'bad' : undefined}>
          <time dateTime={at}>{moment(at, minuteMs.value)}</time>
          <span>{text}</span>
        </li>
      ))}
    </ol>
  );

interface Subject {
  readonly status: StatusView;
  readonly id: string;
  readonly members: readonly ResourceStatus[];
}

const States = ({ status, id, members }: Subject) => (
  <ul class="presences">
    {members.flatMap((member) =>
      presencesOf(status, member).map((presence) => {
        const { tone, words, replica } = displayPresence(status, member, presence);
        return (
          <li key={`${member.id} ${presence.node}`} data-tone={tone}>
            {member.id === id ? null : <a href={panelAddress('resource', member.id)}>{member.id}</a>}
            <b>{words}</b> {presence.node}
            <FailCountBadge count={failCountOn(member, presence.node)} />
            {replica}
          </li>
        );
      }),
    )}
  </ul>
);

/** Members can all be running while their service is down, because of a resource that it depends on. */
function ServiceProblem({ status, id }: Subject) {
  const service = status.services.find((each) => each.id === id);
  return service?.cause ? (
    <p class="service-problem" data-tone={toneOfService(service)}>
      <b>{texts().healthStates[service.state]}</b> {service.cause}
    </p>
  ) : null;
}

function Actions({ status, id, members }: Subject) {
  const group = members[0]?.group ?? id;
  const setOn = (kind: 'stop' | 'maintenance', names: readonly string[]): string | undefined =>
    names.find((name) => status.overrides.some((each) => each.kind === kind && each.resource === name));
  // An override must be ended on the resource or group on which it was set.
  const related = [group, ...members.map((member) => member.id)];
  const maintenance = setOn('maintenance', related);
  const stopped = setOn('stop', [group, id]);
  const isStopped = members.every(({ state }) => state === 'stopped');
  const hasFailed = members.some(
    (each) => failCountOn(each, null) > 0 || status.failures.some(({ resource }) => resource === each.id),
  );
  const moves = status.nodes.flatMap(({ name }) =>
    isStopped || name === members[0]?.node ? [] : ACTS.move(group, name),
  );
  const foldsMoves = moves.length > 0 && status.nodes.length > UNFOLDED_NODES_MAX;
  const acts: readonly Act[] = [
    ...(hasFailed ? [ACTS.cleanup(id)] : []),
    ...(isStopped || setOn('stop', related) ? [ACTS.start(stopped ?? id)] : []),
    ...(foldsMoves ? [] : moves),
    ...(isStopped ? [] : [ACTS.restart(id)]),
    ACTS.maintenance(!maintenance, maintenance ?? id, 'resources'),
    ...(stopped ? [] : [ACTS.stop(id, group === id ? null : group)]),
  ];
  return (
    <section>
      <ActButtons acts={acts} />
      {foldsMoves ? (
        <Folded title={detailTexts().move}>
          <ActButtons acts={moves} />
        </Folded>
      ) : null}
    </section>
  );
}

function Placement({ details: { placement, arrivals, resources } }: { readonly details: ResourceDetails }) {
  const t = detailTexts();
  const reasons = (placement?.reasons ?? []).map(({ sentence }) => sentence);
  const lines = arrivals.map(({ at, resource, from, to, cause }) => ({
    at,
    text: `${from === null ? t.started(resource, to) : t.moved(from, to)} ${cause === null ? '' : t.cause(cause)}`,
  }));
  return (
    <Section title={t.placement}>
      <p>{placement?.sentence ?? resources[0]?.why}</p>
      <ul class="reasons">
        {[...reasons, ...(placement?.remarks ?? [])].map((reason) => (
          <li key={reason}>{reason}</li>
        ))}
      </ul>
      {lines.length === 0 ? null : <Timed lines={lines} />}
    </Section>
  );
}

const isMapping = (value: unknown): value is object => typeof value === 'object' && value !== null;

const inline = (value: unknown): string => {
  if (Array.isArray(value)) return value.map(inline).join('; ');
  if (!isMapping(value)) return String(value);
  return (
    Object.entries(value)
      .map(([key, each]) => `${key}: ${inline(each)}`)
      .join(', ') || '✓'
  );
};

/** The keys that only structure an entry of the configuration. Their content is listed in their place. */
const WRAPPERS = ['group', 'primitive', 'parameters', 'operations'];

const settingRows = (settings: object, parent = ''): ComponentChildren =>
  Object.entries(settings).map(([key, value]) => {
    if (isMapping(value) && WRAPPERS.includes(key)) return settingRows(value, key);
    const isMember = parent === 'group' && isMapping(value);
    return (
      <Fragment key={key}>
        <dt class={isMember ? 'part' : undefined}>{key === 'agent' ? detailTexts().agent : key}</dt>
        <dd>{isMember ? <dl class="properties">{settingRows(value)}</dl> : inline(value)}</dd>
      </Fragment>
    );
  });

function AgentOutput({ id }: { readonly id: string }) {
  const request = to('GET resources/{id}/logs', { path: { id }, query: { lines: OUTPUT_LINES } });
  const log = useQuery(id, (signal) => ask(request, signal));
  if (log === null || log instanceof ApiError) return <p class="muted">{log?.message ?? texts().page.loading}</p>;
  const lines = log.lines.map(({ at, node, resource, action, level, message }) => ({
    at,
    text: `${node} ${resource === id ? '' : resource} ${action}: ${message}`,
    isBad: level === 'error',
  }));
  return (
    <div class="agent-output">
      <Timed lines={lines} />
      {log.missingNodes.length === 0 ? null : <p class="muted">{detailTexts().missing(log.missingNodes)}</p>}
    </div>
  );
}

function detectionWords(detection: FailureDetection): string {
  const t = detailTexts();
  return detection.kind === 'monitor' ? t.monitorEvery(duration(detection.intervalMs)) : t.detections[detection.kind];
}

function Details({ id, members }: Subject) {
  const t = detailTexts();
  const details = useQuery(id, (signal) => ask(to('GET resources/{id}', { path: { id } }), signal));
  if (details === null || details instanceof ApiError)
    return <p class="muted">{details?.message ?? texts().page.loading}</p>;
  const detection = members.find((each) => each.id === id)?.detection;
  const failures = details.failures.map(({ at, resource, operation, node, reason }) => ({
    at,
    text: `${t.failed(resource, operation, node)} ${reason}`,
    isBad: true,
  }));
  return (
    <>
      <Placement details={details} />
      {failures.length === 0 ? null : (
        <Section title={t.failures}>
          <Timed lines={failures} />
        </Section>
      )}
      <Section title={t.settings}>
        <dl class="properties">
          {settingRows({ ...details.settings, ...(detection && { [t.detection]: detectionWords(detection) }) })}
        </dl>
      </Section>
      <Section title={t.constraints}>
        <ul class="constraints">
          {details.constraints.map((constraint) => (
            <li key={constraint}>
              <span>{constraint}</span>
              <FormButton subject={{ noun: 'constraint', id: constraint }} />
            </li>
          ))}
          {details.constraints.length === 0 ? <li class="muted">{t.none}</li> : null}
        </ul>
      </Section>
      <Section title={t.operations}>
        <Timed
          lines={details.operations.map(({ at, message, kind }) => ({
            at,
            text: message,
            isBad: kind !== 'operation-finished',
          }))}
        />
      </Section>
    </>
  );
}

export function ResourcePanel({ status }: { readonly status: StatusView }) {
  const t = detailTexts();
  const id = place.value.panel?.name ?? '';
  const members = status.resources.filter((each) => each.id === id || each.group === id);
  const group = members[0]?.group ?? id;
  const isViewer = session.value?.role === 'viewer';
  const subject = { status, id, members };
  return (
    <>
      <section>
        <ServiceProblem {...subject} />
        <States {...subject} />
        {group === id ? null : (
          <p class="muted">
            {t.memberOf} <a href={panelAddress('resource', group)}>{group}</a>
          </p>
        )}
      </section>
      {isViewer ? null : <Actions {...subject} />}
      <div class="acts">
        <ResourceEditButtons status={status} id={id} />
      </div>
      <Details {...subject} />
      <Folded title={t.output}>{isViewer ? <p class="muted">{t.needsOperator}</p> : <AgentOutput id={id} />}</Folded>
      <Folded title={texts().latest}>
        <RecentEvents resource={id} />
      </Folded>
      <code>nyxctl resource show {id}</code>
    </>
  );
}
