/** Runs in the test process before each test file. It switches the mutant on, and measures each test. */
import { afterEach, beforeEach, inject } from 'vitest';
import { activate, loadTimeSites, type Observations, takeObservations } from './switches.ts';

export interface Measurement {
  readonly cpuMs: number;
  /** Empty while a mutant is switched on. */
  readonly observations: Observations;
  readonly loadTimeSites: readonly number[];
}

declare module 'vitest' {
  interface ProvidedContext {
    mutant: number;
  }
  interface TaskMeta {
    measurement?: Measurement;
  }
}

const mutant = inject('mutant');
activate(mutant);
takeObservations();

/** Code that ran outside the tests, such as in `beforeAll`, can affect every later test of the file. */
let shared: Observations = [];
let begin = process.cpuUsage();

beforeEach(() => {
  shared = [...shared, ...takeObservations()];
  begin = process.cpuUsage();
});

afterEach(({ task }) => {
  const { user, system } = process.cpuUsage(begin);
  const observations = mutant === -1 ? [...shared, ...takeObservations()] : [];
  task.meta.measurement = { cpuMs: (user + system) / 1000, observations, loadTimeSites };
});
