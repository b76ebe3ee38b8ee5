/** The mutants that no test can catch, because they change no behavior. Each is listed by its ID, with the reason. */

const EXHAUSTIVE = 'The type checker proves that the switch handles every case, so its `default` never runs.';

export const EQUIVALENT: Readonly<Record<string, string>> = {
  'arbitration-35f249': EXHAUSTIVE,
  'arbitration-c76a9d': EXHAUSTIVE,
  'authority-91863c': EXHAUSTIVE,
  'fencing-reconciler-9ca7bb':
    'While an attempt runs, no caller acts on `false`: the operation is pending, is not due, and awaits no query.',
  'fencing-reconciler-a947db': EXHAUSTIVE,
  'grants-ab076d': EXHAUSTIVE,
  'safety-8de687':
    'No instance has `null` as its resource or node, so the lookup that follows finds no launch failure.',
  'together-d00340': 'The pause before it ends only when `due()` is not null, and nothing runs in between.',
};
