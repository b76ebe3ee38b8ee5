/** The Health screen: quorum, links, fence devices, alerts and host checks. */

import type { LinkTrend } from '@nyx/api/client';
import { to } from '@nyx/api/requests';
import type { RingReading, StatusView } from '@nyx/contract';
import { isUnanswered } from '@nyx/contract/link-replies';
import { minuteMs } from '../live.ts';
import { roundedUp } from '../model/timeline.ts';
import { Card, CardRow } from '../parts/card.tsx';
import { Curve, TREND_STEP_MS } from '../parts/curve.tsx';
import { AlertCard, DeviceCard, HostCard, WitnessCard } from '../parts/equipment.tsx';
import { useLatest } from '../parts/latest.ts';
import { lookOf } from '../parts/link-lines.tsx';
import { session } from '../session.ts';
import { texts } from '../texts/index.ts';
import { duration, moment, roundTripWords } from '../texts/times.ts';

const RING_EVERY_MS = 2000;
const RARELY_MS = 60_000;
const STALLS_SHOWN = 4;

const highest = (values: LinkTrend['roundTripUs']): number => Math.max(0, ...values.map((value) => value ?? 0));

/** The labels show tenths of a millisecond. */
const ROUND_TRIP_AXIS_MIN_US = 100;

function Links({ ring, node }: { readonly ring: RingReading | null; readonly node: string }) {
  const t = texts().health;
  const trends = useLatest(to('GET ring/trends'), TREND_STEP_MS)?.links ?? [];
  const top = roundedUp(highest([ROUND_TRIP_AXIS_MIN_US, ...trends.map(({ roundTripUs }) => highest(roundTripUs))]));
  const cell = (status: RingReading['links'][number]) => {
    const { peer, link, localAddress, peerAddress, state, changedMsAgo, unansweredMs, flaps } = status;
    const { tone, words } = lookOf(status);
    const lasting = isUnanswered(status)
      ? t.unanswered(duration(unansweredMs ?? 0))
      : t.lasting(t[state], duration(changedMsAgo));
    const name = texts().node.link(link);
    const values = trends.find((each) => each.peer === peer && each.link === link)?.roundTripUs ?? [];
    return (
      <div key={link} class="link-trend" data-tone={tone}>
        <p>
          {name} <small>{`${localAddress} → ${peerAddress}`}</small>
          <b>{words}</b>
        </p>
        <small>{`${lasting} · ${t.flaps(flaps)}`}</small>
        {values.length === 0 ? null : (
          <Curve label={`${peer}, ${name}`} values={values} top={top} format={roundTripWords} />
        )}
      </div>
    );
  };
  const peers = ring ? [...Map.groupBy(ring.links, ({ peer }) => peer)] : undefined;
  return (
    <Card title={t.links} command="nyxctl links" empty={t.none}>
      {peers?.map(([peer, links]) => (
        <CardRow key={peer} name={peer}>
          <span>{t.linksOf(node)}</span>
          <div class="link-trends">{links.map(cell)}</div>
        </CardRow>
      ))}
    </Card>
  );
}

const METRICS = ['nodesOnline', 'resourcesStarted', 'failures'] as const;

function Metrics() {
  const t = texts().health;
  const samples = useLatest(to('GET status/trends'), TREND_STEP_MS)?.samples ?? [];
  if (samples.length === 0) return null;
  return (
    <Card title={t.lately(duration(samples.length * TREND_STEP_MS))} command="/metrics" empty="">
      {METRICS.map((metric) => {
        const values = samples.map((sample) => sample[metric]);
        return (
          <CardRow key={metric} name={t.metrics[metric]}>
            <b>{values.at(-1)}</b>
            <Curve label={t.metrics[metric]} values={values} top={Math.max(1, highest(values))} />
          </CardRow>
        );
      })}
    </Card>
  );
}

function Stalls({ ring }: { readonly ring: RingReading | null }) {
  const t = texts().health;
  return (
    <Card title={t.stalls} command="nyxctl ring" empty={t.noStalls}>
      {ring?.stalls.slice(0, STALLS_SHOWN).map(({ endedMsAgo, stallMs }) => (
        <CardRow key={endedMsAgo} name={duration(stallMs)}>
          <span>{t.ago(duration(endedMsAgo))}</span>
        </CardRow>
      ))}
    </Card>
  );
}

function Attributes() {
  const t = texts().health;
  return (
    <Card title={t.attributes} command="nyxctl attributes" empty={t.none}>
      {useLatest(to('GET attributes'))?.attributes.map(({ node, name, value }) => (
        <CardRow key={`${node} ${name}`} name={name} detail={node}>
          <span>{value}</span>
        </CardRow>
      ))}
    </Card>
  );
}

function Certificate() {
  const t = texts().health;
  const { expiresAt, node } = useLatest(to('GET certificate'), RARELY_MS) ?? {};
  if (!expiresAt) return null;
  const row = (
    <CardRow
      name={t.expires(moment(expiresAt, minuteMs.value))}
      detail={node?.issuer === 'cluster' ? t.renewed : t.notRenewed}
    >
      <code>{node?.fingerprint}</code>
    </CardRow>
  );
  return (
    <Card title={t.certificate} command="nyxctl certificate show --json" empty="">
      {[row]}
    </Card>
  );
}

export function HealthScreen({ status }: { readonly status: StatusView }) {
  const t = texts().health;
  const ring = useLatest(to('GET ring'), RING_EVERY_MS);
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
          <Links ring={ring} node={status.seenBy} />
          {status.witness && <WitnessCard witness={status.witness} />}
          {status.configuration.version > 0 && <DeviceCard status={status} />}
          <AlertCard />
          {session.value?.role === 'administrator' ? <HostCard /> : null}
        </div>
        <div>
          <Metrics />
          <Stalls ring={ring} />
          <Attributes />
          <Certificate />
        </div>
      </div>
    </>
  );
}
