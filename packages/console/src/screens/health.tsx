/** What the cluster stands on: links, ring, fence devices, and what a look at every host finds. */
import type { CertificateView, LinkTrend } from '@nyx/api/client';
import type { Examination, StatusView, User } from '@nyx/crm/contract';
import { useEffect, useState } from 'preact/hooks';
import { minuteMs } from '../live.ts';
import { Curve } from '../parts/curve.tsx';
import { ApiRefusal, get, post, session } from '../session.ts';
import { texts } from '../texts/index.ts';
import { duration, moment } from '../texts/times.ts';

/** What this screen shows of the ring. */
interface Ring {
  readonly suspicionTimeoutMs: number;
  readonly stalls: readonly { readonly agoMs: number; readonly stallMs: number }[];
  readonly watchdog: { readonly state: string; readonly reason: string };
  readonly links: StatusView['nodes'][number]['links'];
}

const LOOK_EVERY_MS = 2000;

/** What `GET` answers for the path, asked again and again while somebody looks. */
function useLatest<Answer>(path: string, everyMs: number): Answer | null {
  const [answer, setAnswer] = useState<Answer | null>(null);
  useEffect(() => {
    const own = new AbortController();
    const look = (): void => {
      if (document.visibilityState === 'visible') get<Answer>(path, own.signal).then(setAnswer, () => {});
    };
    look();
    const timer = setInterval(look, everyMs);
    return () => {
      clearInterval(timer);
      own.abort();
    };
  }, [path, everyMs]);
  return answer;
}

/** An hour, as the API keeps it. */
const TREND_LENGTH = 360;
const TREND_EVERY_MS = 10_000;

function Trends() {
  const t = texts().health;
  const trends = useLatest<readonly LinkTrend[]>('ring/trends', TREND_EVERY_MS) ?? [];
  const top = Math.max(...trends.flatMap(({ roundTripUs }) => roundTripUs.map((value) => value ?? 0)), 0);
  return top === 0 ? null : (
    <section>
      <h2>{t.lastHour}</h2>
      {trends.map(({ peer, link, roundTripUs }) => {
        const label = `${peer}, ${texts().node.link(link)}`;
        return (
          <div key={label} class="trend">
            <span>{label}</span>
            <Curve label={label} values={roundTripUs} count={TREND_LENGTH} top={top} />
            <b>{duration(Math.max(...roundTripUs.map((value) => value ?? 0)) / 1000)}</b>
          </div>
        );
      })}
    </section>
  );
}

const RARELY_MS = 60_000;

/** Who may sign in, and by which certificate the node is known. */
function Access() {
  const t = texts();
  const users = useLatest<readonly User[]>('users', RARELY_MS);
  const certificate = useLatest<CertificateView>('certificate', RARELY_MS);
  return (
    <section class="access">
      {users === null ? null : (
        <>
          <h2>{t.health.users}</h2>
          <ul>
            {users.map(({ name, scope }) => (
              <li key={name}>{t.page.signedInAs(name, scope === 'admin')}</li>
            ))}
          </ul>
        </>
      )}
      {certificate?.fingerprint ? (
        <>
          <h2>{t.health.certificate}</h2>
          {certificate.expires === null ? null : <p>{t.health.expires(moment(certificate.expires, minuteMs.value))}</p>}
          <code>{certificate.fingerprint}</code>
        </>
      ) : null}
    </section>
  );
}

function Links({ links }: { readonly links: Ring['links'] }) {
  const t = texts().health;
  return (
    <section>
      <h2>{t.links}</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{t.peer}</th>
            <th scope="col">{t.address}</th>
            <th scope="col">{t.roundTrip}</th>
            <th scope="col">{t.state}</th>
            <th scope="col">{t.flaps}</th>
          </tr>
        </thead>
        <tbody>
          {links.map(({ peer, link, localAddress, peerAddress, state, roundTripUs, sinceMs, flaps }) => (
            <tr key={`${peer} ${link}`}>
              <td>
                {peer}, {texts().node.link(link)}
              </td>
              <td>
                {localAddress} → {peerAddress}
              </td>
              <td>{roundTripUs === null ? '' : duration(roundTripUs / 1000).replace(/^0 ms$/, '< 1 ms')}</td>
              <td data-tone={state === 'up' ? 'good' : 'bad'}>
                {state === 'up' ? t.up : t.down}, {duration(sinceMs)}
              </td>
              <td>{flaps}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

function Devices({ status }: { readonly status: StatusView }) {
  const t = texts().health;
  return (
    <section>
      <h2>{t.fencing}</h2>
      <table>
        <thead>
          <tr>
            <th scope="col">{t.device}</th>
            <th scope="col">{t.isolates}</th>
            <th scope="col">{t.state}</th>
            <th scope="col">{t.lastOff}</th>
          </tr>
        </thead>
        <tbody>
          {status.fencing.devices.map(({ id, agent, targets, state, lastOffMs }) => (
            <tr key={id}>
              <td>
                {id} <span class="muted">{agent}</span>
              </td>
              <td>{targets.join(', ')}</td>
              <td data-tone={state === 'working' ? 'good' : state === 'failing' ? 'bad' : 'warn'}>
                {t.deviceStates[state]}
              </td>
              <td>{lastOffMs === null ? '' : duration(lastOffMs)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="muted">{t.retry}</p>
    </section>
  );
}

function Hosts() {
  const t = texts().health;
  const [found, setFound] = useState<Examination | ApiRefusal | 'looking' | null>(null);
  const look = async (): Promise<void> => {
    setFound('looking');
    setFound(
      await post<Examination>('doctor').catch((error) =>
        error instanceof ApiRefusal ? error : new ApiRefusal(0, texts().page.failed),
      ),
    );
  };
  const findings = found !== null && found !== 'looking' && !(found instanceof ApiRefusal) ? found.findings : null;
  return (
    <section>
      <button type="button" disabled={found === 'looking'} onClick={look}>
        {found === 'looking' ? t.examining : t.examine}
      </button>
      {found instanceof ApiRefusal ? <p class="refusal">{found.message}</p> : null}
      {findings?.length === 0 ? <p data-tone="good">{t.sound}</p> : null}
      <ul class="findings">
        {findings?.map(({ nodes, message, remedy, severity, commands }) => (
          <li key={message} data-tone={severity === 'fault' ? 'bad' : severity === 'warning' ? 'warn' : 'none'}>
            <p>
              <b>{nodes.join(', ')}</b> {message}
            </p>
            <p class="muted">{remedy}</p>
            {commands.map(({ node, command }) => (
              <code key={`${node} ${command}`}>{command}</code>
            ))}
          </li>
        ))}
      </ul>
    </section>
  );
}

export function HealthScreen({ status }: { readonly status: StatusView }) {
  const t = texts().health;
  const ring = useLatest<Ring>('ring', LOOK_EVERY_MS);
  const { quorum } = status;
  const [stall] = ring?.stalls ?? [];
  return (
    <>
      <header class="screen-head">
        <h1>{texts().screens.health}</h1>
      </header>
      <dl class="facts">
        <div data-tone={quorum.quorate ? 'good' : 'bad'}>
          <dt>{t.quorum}</dt>
          <dd>{t.votes(quorum.votes, quorum.expectedVotes)}</dd>
        </div>
        {ring === null ? null : (
          <>
            <div>
              <dt>{t.detection}</dt>
              <dd>{duration(ring.suspicionTimeoutMs)}</dd>
            </div>
            <div>
              <dt>{t.stalls}</dt>
              <dd>{stall === undefined ? t.noStalls : `${duration(stall.stallMs)}`}</dd>
            </div>
            <div>
              <dt>{t.watchdog}</dt>
              <dd title={ring.watchdog.reason}>{t.watchdogStates[ring.watchdog.state]}</dd>
            </div>
          </>
        )}
      </dl>
      {ring === null ? null : <Links links={ring.links} />}
      <Trends />
      <Devices status={status} />
      <Hosts />
      {session.value?.scope === 'admin' ? <Access /> : null}
    </>
  );
}
