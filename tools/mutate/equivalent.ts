/** The mutants that no test can catch, because they change no behavior. Each is listed by its ID, with the reason. */
export const EQUIVALENT: Readonly<Record<string, string>> = {
  'authority-91863c': 'The switch handles every kind of intent, so its `default` never runs.',
};
