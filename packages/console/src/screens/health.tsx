/** The Health screen: quorum, links, fence devices, alerts, host checks, users and tokens. */
import type { CertificateView, ClusterSample, LinkTrend, NotedAttribute, TokenSummary } from '@nyx/api/client';
import type { RingOperations, StatusView, User } from '@nyx/crm/contract';
import { minuteMs } from '../live.ts';
import { Card, CardRow } from '../parts/card.tsx';
import { Curve } from '../parts/curve.tsx';
import { AlertCard, DeviceCard, HostCard, WitnessCard } from '../parts/equipment.tsx';
import { useLatest } from '../parts/latest.ts';
import { session } from '../session.ts';
import { texts } from '../texts/index.ts';
import { duration, moment, roundTripWords } from '../texts/times.ts';

type Ring = Awaited<ReturnType<RingOperations['status']>>;

const RING_EVERY_MS = 2000;
const RARELY_MS = 60_000;
/** The interval between the samples that the API returns. */
const TREND_STEP_MS = 10_000;
const STALLS_SHOWN = 4;

const highest = (values: LinkTrend['roundTripUs']): number => Math.max(0, ...values.map((value) => value ?? 0));

function Links({ ring }: { readonly ring: Ring | null }) {
  const t = texts().health;
  const trends = useLatest<readonly LinkTrend[]>('ring/trends', TREND_STEP_MS) ?? [];
  const top = highest(trends.map(({ roundTripUs }) => highest(roundTripUs)));
  return (
    <Card title={t.links} command="nyxctl links" empty={t.none}>
      {ring?.links.map(({ peer, link, localAddress, peerAddress, state, roundTripUs, sinceMs, flaps }) => {
        const name = `${peer}, ${texts().node.link(link)}`;
        const values = trends.find((each) => each.peer === peer && each.link === link)?.roundTripUs ?? [];
        const caption = t.trend(duration(values.length * TREND_STEP_MS), roundTripWords(highest(values)));
        return (
          <CardRow key={name} name={name} detail={`${localAddress} → ${peerAddress} · ${t.flaps(flaps)}`}>
            <p class="measure" data-tone={state === 'up' ? 'good' : 'bad'}>
              <b>{state === 'up' ? roundTripWords(roundTripUs) : t.down}</b>
              <small>{t.lasting(state === 'up' ? t.up : t.down, duration(sinceMs))}</small>
            </p>
            {highest(values) === 0 ? null : (
              <div class="trend">
                <Curve label={name} values={values} top={top} />
                <small>{caption}</small>
              </div>
            )}
          </CardRow>
        );
      })}
    </Card>
  );
}

const METRICS = ['nodesOnline', 'resourcesStarted', 'failures'] as const;

function Metrics() {
  const t = texts().health;
  const samples = useLatest<readonly ClusterSample[]>('status/trends', TREND_STEP_MS) ?? [];
  if (samples.length === 0) return null;
  return (
    <Card title={t.lately(duration(samples.length * TREND_STEP_MS))} command="/metrics" empty="">
      {METRICS.map((metric) => {
        const values = samples.map((sample) => sample[metric]);
        return (
          <CardRow key={metric} name={t.metrics[metric]}>
            <b>{values.at(-1)}</b>
            {highest(values) === 0 ? null : <Curve label={t.metrics[metric]} values={values} top={highest(values)} />}
          </CardRow>
        );
      })}
    </Card>
  );
}

function Stalls({ ring }: { readonly ring: Ring | null }) {
  const t = texts().health;
  return (
    <Card title={t.stalls} command="nyxctl ring" empty={t.noStalls}>
      {ring?.stalls.slice(0, STALLS_SHOWN).map(({ agoMs, stallMs }) => (
        <CardRow key={agoMs} name={duration(stallMs)}>
          <span>{t.ago(duration(agoMs))}</span>
        </CardRow>
      ))}
    </Card>
  );
}

function Attributes() {
  const t = texts().health;
  return (
    <Card title={t.attributes} command="nyxctl attributes" empty={t.none}>
      {useLatest<readonly NotedAttribute[]>('attributes')?.map(({ node, name, value }) => (
        <CardRow key={`${node} ${name}`} name={name} detail={node}>
          <span>{value}</span>
        </CardRow>
      ))}
    </Card>
  );
}

function Access() {
  const t = texts().health;
  const row = (entry: User | TokenSummary) => (
    <CardRow key={JSON.stringify(entry)} name={'user' in entry ? `${entry.name} (${entry.user})` : entry.name}>
      <span>{t.roles[entry.role]}</span>
    </CardRow>
  );
  return (
    <>
      <Card title={t.users} command="nyxctl user list" empty={t.none}>
        {useLatest<readonly User[]>('users', RARELY_MS)?.map(row)}
      </Card>
      <Card title={t.tokens} command="nyxctl token list" empty={t.none}>
        {useLatest<readonly TokenSummary[]>('tokens', RARELY_MS)?.map(row)}
      </Card>
    </>
  );
}

function Certificate() {
  const t = texts().health;
  const { expires, node } = useLatest<CertificateView>('certificate', RARELY_MS) ?? {};
  if (!expires) return null;
  const row = (
    <CardRow
      name={t.expires(moment(expires, minuteMs.value))}
      detail={node?.issuer === 'cluster' ? t.renewed : t.notRenewed}
    >
      <code>{node?.fingerprint}</code>
    </CardRow>
  );
  return (
    <Card title={t.certificate} command="nyxctl certificate --json" empty="">
      {[row]}
    </Card>
  );
}

export function HealthScreen({ status }: { readonly status: StatusView }) {
  const t = texts().health;
  const ring = useLatest<Ring>('ring', RING_EVERY_MS);
  const { quorum, dc } = status;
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
        <div>
          <dt>{t.dc}</dt>
          <dd>{dc ?? '–'}</dd>
        </div>
        <div>
          <dt>{t.detection}</dt>
          <dd>{ring === null ? '–' : duration(ring.suspicionTimeoutMs)}</dd>
        </div>
        <div>
          <dt>{t.watchdog}</dt>
          <dd title={ring?.watchdog.reason}>{t.watchdogStates[ring?.watchdog.state ?? ''] ?? '–'}</dd>
        </div>
      </dl>
      <div class="cards">
        <div>
          <Links ring={ring} />
          {status.witness && <WitnessCard witness={status.witness} />}
          <DeviceCard status={status} />
          <AlertCard />
          {session.value?.role === 'administrator' ? <HostCard /> : null}
        </div>
        <div>
          <Metrics />
          <Stalls ring={ring} />
          <Attributes />
          {session.value?.role === 'administrator' ? <Access /> : null}
          <Certificate />
        </div>
      </div>
    </>
  );
}
