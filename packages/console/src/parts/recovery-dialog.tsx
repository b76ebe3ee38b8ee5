/**
 * The dialog for a failover that waits for absent nodes. Like `nyxctl recover`, it shows the evidence first, and the
 * confirmation that overrides fencing last.
 */
import { to } from '@nyx/api/requests';
import type { Recovery, StatusView, UnconfirmedNode } from '@nyx/contract';
import { minuteMs } from '../live.ts';
import { ACTS } from '../model/acts.ts';
import { session } from '../session.ts';
import { texts } from '../texts/index.ts';
import { recoveryTexts } from '../texts/recovery.ts';
import { moment } from '../texts/times.ts';
import { ActButton, isRecovering } from './act-buttons.tsx';
import { TestNow } from './equipment.tsx';
import { useLatest } from './latest.ts';
import { Modal } from './modal.tsx';

const PROBE_INTERVAL_MS = 5000;

function Evidence({ node: { name, how, at, addresses, answers, mayRun } }: { readonly node: UnconfirmedNode }) {
  const t = recoveryTexts();
  return (
    <section class="consequences">
      <h3>{name}</h3>
      <dl class="properties">
        <dt>{t.lastState}</dt>
        <dd>{at === null ? how : `${moment(at, minuteMs.value)} ${how}`}</dd>
        <dt>{t.responding}</dt>
        {answers === null ? <dd>{t.noResponse(addresses)}</dd> : <dd data-tone="bad">{t.responds(answers)}</dd>}
        <dt>{t.mayRun}</dt>
        <dd>{mayRun.join(', ') || t.nothing}</dd>
      </dl>
    </section>
  );
}

function StoredState({ recovery: { lastRan, disks } }: { readonly recovery: Recovery }) {
  const t = recoveryTexts();
  return (
    <details>
      <summary>{t.more}</summary>
      <ul>
        {[...Map.groupBy(lastRan, ({ node }) => node)].map(([node, ran]) => (
          <li key={`ran ${node}`}>
            <b>{node}</b> {ran.map(({ resource }) => resource).join(', ')}
          </li>
        ))}
        {disks.map(({ node, version, decidedWith, lastEventAt }) => (
          <li key={node}>
            <b>{node}</b> {t.disk(version, decidedWith, lastEventAt ? moment(lastEventAt, minuteMs.value) : t.nothing)}
          </li>
        ))}
      </ul>
    </details>
  );
}

function Choices({ status, recovery }: { readonly status: StatusView; readonly recovery: Recovery }) {
  const t = recoveryTexts();
  const names = recovery.absent.map(({ name }) => name);
  const devices = status.fencing.devices.filter(({ targets }) => targets.some((name) => names.includes(name)));
  return (
    <>
      <section>
        <h3>{t.safe}</h3>
        <p>{t.safeDetail}</p>
        <div class="acts">
          {devices.map(({ id }) => (
            <TestNow
              key={id}
              request={to('POST fence-devices/{id}/test', { path: { id } })}
              words={t.test(id)}
              isMain
            />
          ))}
          {names.map((name) => (
            <ActButton key={name} act={ACTS.fence(name)} words={t.fence(name)} />
          ))}
        </div>
      </section>
      <section>
        <h3>{t.lastResort}</h3>
        <p>{recovery.risk}</p>
        <div class="acts">
          {/* The key repeats the check when a node stops responding, which changes nothing in the status. */}
          <ActButton key={recovery.absent.map(({ answers }) => answers).join()} act={ACTS.confirmOff(...names)} />
        </div>
      </section>
      {session.value?.role === 'administrator' ? null : <p class="muted">{t.needsAdministrator}</p>}
    </>
  );
}

export function RecoveryDialog({ status }: { readonly status: StatusView }) {
  const t = recoveryTexts();
  const recovery = useLatest(to('GET recovery'), PROBE_INTERVAL_MS);
  const onClose = (): void => {
    isRecovering.value = false;
  };
  return (
    <Modal title={t.title} onClose={onClose}>
      {(close) => (
        <div class="recovery">
          <p>{recovery === null ? t.probing : (recovery.blockedBy ?? t.notWaiting)}</p>
          {recovery === null || recovery.absent.length === 0 ? null : (
            <>
              {recovery.absent.map((node) => (
                <Evidence key={node.name} node={node} />
              ))}
              <StoredState recovery={recovery} />
              <Choices status={status} recovery={recovery} />
            </>
          )}
          <footer>
            <code>nyxctl recover</code>
            <button type="button" class="quiet" onClick={close}>
              {texts().page.close}
            </button>
          </footer>
        </div>
      )}
    </Modal>
  );
}
