/**
 * Forecasts the notifications of clones. The manager sends them by its own record of rounds, and waits for no notification
 * in a plan (`packages/crm/src/dc/planning/notifications.ts`).
 *
 * A round covers one kind of change. The active instances are notified before its steps, and again before the steps that
 * wait for them. Steps that a fencing implies are notified only afterward.
 */

import type { Slot } from '../compile/slot.ts';
import { clonesOf } from './order-slots.ts';
import type { Ordering } from './ordering.ts';
import { entryOf } from './slot-state.ts';
import { isPlanned, ofKind, planned, ROLE_CHANGES, type SlotStep, type Step } from './step.ts';
import { withoutCycles } from './waits.ts';

/** Returns the notifications, and adds their waits. All other waits must be complete. */
export function notificationsOf({ slots, plans, waits }: Ordering): readonly SlotStep[] {
  const notified = clonesOf(slots).filter(([{ notifies }]) => notifies);

  const rounds = notified.flatMap(([, members]) => {
    const all = members.map((slot) => entryOf(plans, slot));
    const changes = all.flatMap((each) => each.changes);
    let active: readonly Recipient[] = all.flatMap(({ state: { slot, copies, control } }) =>
      control === 'managed' ? copies.flatMap(({ node, reach }) => (reach === 'agent' ? { slot, node } : [])) : [],
    );
    return ROLE_CHANGES.flatMap((operation) => {
      const steps = ofKind(changes, operation);
      if (steps.length === 0) return [];
      const notify = (type: 'pre' | 'post'): readonly SlotStep[] =>
        active.map(({ slot, node }) => ({ ...planned('notify', slot, node), notify: { type, operation } }));
      const pre = steps.some(isPlanned) ? notify('pre') : [];
      const untouched = active.filter(
        ({ slot, node }) => !steps.some((step) => step.slot === slot && step.node === node),
      );
      if (operation === 'stop') active = untouched;
      if (operation === 'start') active = [...untouched, ...steps];
      return { steps, pre, post: notify('post') };
    });
  });
  if (rounds.length === 0) return [];
  const { kept } = withoutCycles(waits.all);
  const before = Map.groupBy(kept, ({ then }) => then);
  const after = Map.groupBy(kept, ({ first }) => first);
  const firstsOf = (step: Step) => new Set(before.get(step)?.map(({ first }) => first));
  const postOf = new Map(rounds.flatMap(({ steps, post }) => steps.map((step): [Step, typeof post] => [step, post])));
  for (const { steps, pre, post } of rounds) {
    const announced = steps.filter(isPlanned);
    // The round begins when its first step is ready, so it waits for what all its steps wait for.
    const [common = new Set<Step>(), ...others] = announced.map(firstsOf);
    const awaited = [...common].filter((step) => others.every((firsts) => firsts.has(step)));
    waits.add('optional', [...new Set(awaited.flatMap((step) => [step, ...(postOf.get(step) ?? [])]))], pre);
    waits.add('optional', pre, announced);
    waits.add('optional', steps, post);
    const later = new Set(steps.flatMap((step) => after.get(step) ?? []).map(({ then }) => then));
    for (const step of steps) later.delete(step);
    waits.add('optional', post, [...later]);
  }
  return rounds.flatMap(({ pre, post }) => [...pre, ...post]);
}

interface Recipient {
  readonly slot: Slot;
  readonly node: string;
}
