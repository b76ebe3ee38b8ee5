/** The audit trail on the Admin screen. It is not polled, because each query is itself recorded. */
import { type InputsOf, to } from '@nyx/api/requests';
import type { AuditListing, AuditRecord } from '@nyx/contract';
import { useState } from 'preact/hooks';
import { Pending, useLoaded } from '../forms/review.tsx';
import { Choice, submitted } from '../forms/task-dialog.tsx';
import { minuteMs } from '../live.ts';
import { ApiError } from '../session.ts';
import { adminTexts } from '../texts/admin.ts';
import { texts } from '../texts/index.ts';
import { moment, secondsOf } from '../texts/times.ts';

const LIMIT = { first: 20, factor: 5, max: 1000 };
const TONES: Readonly<Record<string, string>> = { ok: 'good', unchanged: 'none', started: 'warn' };

type Filters = InputsOf<'GET audit'>['query'];

function Row({ at, node, user, credential, address, action, object, result, count }: AuditRecord) {
  const t = adminTexts();
  return (
    <li>
      <time dateTime={at}>{moment(at, minuteMs.value) + secondsOf(at).slice(-3)}</time>
      <p class="subject">
        <b>{count > 1 ? `${action} × ${count}` : action}</b>
        <small>
          {Object.entries(object)
            .map((entry) => entry.join('='))
            .join(' ')}
        </small>
      </p>
      <p class="subject">
        {user ?? t.anonymous}
        {credential?.kind === 'token' ? ` (${credential.id})` : null}
        <small>
          {address ?? t.local} <span>→ {node}</span>
        </small>
      </p>
      <span data-tone={TONES[result] ?? 'bad'}>{result}</span>
    </li>
  );
}

function Records({ records, missingNodes }: AuditListing) {
  return (
    <ul>
      {missingNodes.length > 0 ? (
        <li>
          <span data-tone="warn">{adminTexts().missingRecords(missingNodes.join(', '))}</span>
        </li>
      ) : null}
      {records.length === 0 ? <li class="muted">{texts().health.none}</li> : null}
      {records.toReversed().map((record) => (
        <Row key={record.id} {...record} />
      ))}
    </ul>
  );
}

/** A change of `round` loads the records again. */
export function AuditTrail({ round }: { readonly round: number }) {
  const t = adminTexts();
  const [search, setSearch] = useState<{ filters: Filters; limit: number; count: number }>({
    filters: {},
    limit: LIMIT.first,
    count: 0,
  });
  const { filters, limit, count } = search;
  const listing = useLoaded(to('GET audit', { query: { ...filters, limit } }), round + count);
  const filter = (event: Event): void => {
    const field = submitted(event);
    const given = {
      user: field('user').trim() || undefined,
      failed: field('failed') === '' ? undefined : true,
      until: field('until') === '' ? undefined : new Date(field('until')).toISOString(),
    };
    setSearch({ filters: given, limit: LIMIT.first, count: count + 1 });
  };
  const showMore = (): void => setSearch({ ...search, limit: Math.min(limit * LIMIT.factor, LIMIT.max) });
  const isLoaded = listing !== null && !(listing instanceof ApiError);
  return (
    <section class="card audit" aria-label={t.audit} aria-busy={listing === null}>
      <header>
        <h2>{t.audit}</h2>
        <code>nyxctl audit</code>
      </header>
      <form onSubmit={filter}>
        <label>
          {t.user}
          <input name="user" maxLength={64} autocomplete="off" autocapitalize="off" spellcheck={false} />
        </label>
        <Choice
          label={t.result}
          name="failed"
          options={[
            ['', t.all],
            ['true', t.failed],
          ]}
        />
        <label>
          {t.until}
          <input name="until" type="datetime-local" />
        </label>
        <button type="submit">{t.show}</button>
      </form>
      {isLoaded ? <Records {...listing} /> : <Pending error={listing} />}
      {isLoaded && listing.truncated ? (
        <p>
          {limit < LIMIT.max ? (
            <button type="button" onClick={showMore}>
              {t.more}
            </button>
          ) : (
            t.truncated
          )}
        </p>
      ) : null}
    </section>
  );
}
