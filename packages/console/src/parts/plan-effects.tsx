/** The preview of an action or of a configuration change. */
import type { CommandPlan } from '@nyx/contract';
import { texts } from '../texts/index.ts';
import { AddressWarning } from './own-address.tsx';

export function PlanEffects({ changes, blocked, uncertainty, removedAddresses }: CommandPlan) {
  const t = texts();
  const actions = changes.flatMap((change) => change.actions ?? change.sentence);
  return (
    <>
      <AddressWarning removed={removedAddresses} />
      <section class="consequences">
        <h3>{t.ask.follows}</h3>
        {changes.length + blocked.length === 0 ? <p>{t.ask.nothingFollows}</p> : null}
        <ul>
          {changes.map(({ sentence, interrupts }) => (
            <li key={sentence} data-tone={interrupts ? 'warn' : undefined}>
              {sentence}
              {interrupts ? <b> ({t.configuration.interrupts})</b> : null}
            </li>
          ))}
          {blocked.map(({ resource, sentence }) => (
            <li key={resource} data-tone="bad">
              {t.ask.stays(resource, sentence)}
            </li>
          ))}
        </ul>
        {uncertainty ? <p>{uncertainty}</p> : null}
        {actions.length > changes.length ? (
          <details>
            <summary>{t.problems.details}</summary>
            <ul>
              {actions.map((action) => (
                <li key={action}>{action}</li>
              ))}
            </ul>
          </details>
        ) : null}
      </section>
    </>
  );
}
