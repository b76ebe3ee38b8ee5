/** The table of services of a large cluster, with search. Each service unfolds into its resources. */
import type { ResourceStatus, StatusView } from '@nyx/contract';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { failCountOn, presencesOf } from '../model/placement.ts';
import { type ServiceRow, serviceRowsOf, toneOfService } from '../model/service-rows.ts';
import { panelAddress } from '../place.ts';
import { texts } from '../texts/index.ts';
import { Icon } from './icon.tsx';
import { displayPresence, FailCountBadge } from './presence.tsx';

/** The number of services that are listed until the operator asks for all. */
const ROWS_AT_FIRST = 30;
/** A service on more nodes than this shows their number. Its resources show the names. */
const NODE_NAMES_MAX = 3;

const NodeLink = ({ name }: { readonly name: string }) => <a href={panelAddress('node', name)}>{name}</a>;

interface MemberProperties {
  readonly status: StatusView;
  readonly resource: ResourceStatus;
  readonly isDependency: boolean;
}

function MemberRows({ status, resource, isDependency }: MemberProperties) {
  const presences = presencesOf(status, resource);
  return presences.map((presence, index) => {
    const { tone, words, replica } = displayPresence(status, resource, presence);
    return (
      <tr key={presence.node} class="member">
        {index > 0 ? null : (
          <th scope="row" rowSpan={presences.length}>
            <a href={panelAddress('resource', resource.id)}>{resource.id}</a>
            <small>{isDependency ? `${texts().services.dependency} · ${resource.agent}` : resource.agent}</small>
          </th>
        )}
        <td data-tone={tone}>
          {words}
          {replica}
        </td>
        <td class="where">{presence.node === null ? null : <NodeLink name={presence.node} />}</td>
        {index > 0 ? null : (
          <td rowSpan={presences.length}>
            <FailCountBadge count={failCountOn(resource, null)} />
          </td>
        )}
      </tr>
    );
  });
}

function ServiceRows({ status, service, members, matches }: ServiceRow & { readonly status: StatusView }) {
  const t = texts();
  const [isOpen, setOpen] = useState(false);
  const { id, state, nodes, cause, takeoverNode } = service;
  const isLastSeen = members.some((each) => each.state === 'unknown' && service.resources.includes(each.id));
  const note = cause ?? (takeoverNode && t.services.failsOverTo(takeoverNode));
  return (
    <tbody data-state={state} data-tone={toneOfService(service)}>
      <tr class="service">
        <th scope="row">
          <button
            type="button"
            class="quiet"
            aria-expanded={isOpen}
            aria-label={t.services.resourcesOf(id)}
            onClick={() => setOpen(!isOpen)}
          >
            <Icon name="chevron" />
          </button>
          <a href={panelAddress('resource', id)}>{id}</a>
        </th>
        <td class="health">{t.healthStates[state]}</td>
        <td class="where">
          {nodes.length > NODE_NAMES_MAX
            ? t.services.nodeCount(nodes.length)
            : nodes.map((name) => <NodeLink key={name} name={name} />)}
          {isLastSeen && nodes.length > 0 ? <small>{t.services.lastSeen}</small> : null}
        </td>
        <td>
          <FailCountBadge count={service.failCount} />
        </td>
      </tr>
      {isOpen && note ? (
        <tr class="member">
          <td colSpan={4} class="muted">
            {note}
          </td>
        </tr>
      ) : null}
      {(isOpen ? members : matches).map((each) => (
        <MemberRows key={each.id} status={status} resource={each} isDependency={!service.resources.includes(each.id)} />
      ))}
    </tbody>
  );
}

export function ServiceTable({ status, tools }: { readonly status: StatusView; readonly tools: ComponentChildren }) {
  const t = texts().services;
  const [query, setQuery] = useState('');
  const [limit, setLimit] = useState(ROWS_AT_FIRST);
  const rows = serviceRowsOf(status, query);
  return (
    <section class="services">
      <header>
        <h2>{t.title}</h2>
        <input
          id="find"
          type="search"
          aria-label={t.search}
          placeholder={t.search}
          value={query}
          onInput={({ currentTarget }) => setQuery(currentTarget.value)}
        />
        {tools}
      </header>
      <table hidden={rows.length === 0}>
        <thead>
          <tr>
            {t.columns.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        {rows.slice(0, limit).map((row) => (
          <ServiceRows key={row.service.id} status={status} {...row} />
        ))}
      </table>
      {rows.length === 0 && query !== '' ? <p role="status">{t.noMatch}</p> : null}
      {rows.length > limit ? (
        <button type="button" onClick={() => setLimit(Number.POSITIVE_INFINITY)}>
          {t.showAll(rows.length)}
        </button>
      ) : null}
    </section>
  );
}
