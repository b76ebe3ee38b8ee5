/**
 * Records the message sequences of the replay test (`pnpm gen:replays`). It simulates random and scripted clusters, and keeps
 * a small set of managers that together have seen each kind of message and event.
 */
import type { InputBody, ManagerCore } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import type { ManagedChecker } from '../src/managed/checkers/checker.ts';
import { runManagedSeed } from '../src/managed/scenario/run-managed-seed.ts';
import type { ManagedHost } from '../src/managed/world/managed-host.ts';
import { Scene } from '../test/managed/scene.ts';
import { RARE_SCENES } from '../test/replay/rare-scenes.ts';
import { type Delivery, digestOf, type Recording, replay, writeRecordings } from '../test/replay/recording.ts';

/** The number of seeds of each scenario. The scenario `null` is fully random. */
const RUNS: readonly (readonly [scenario: string | null, seeds: number])[] = [
  [null, 6],
  ['witness', 4],
  ['settings', 3],
  ['shapes', 2],
  ['recoveries', 2],
  ['launch-failures', 1],
  ['migrations', 1],
  ['procedures', 1],
  ['tickets', 1],
  ['verdicts', 1],
];

interface Candidate extends Omit<Recording, 'digests'> {
  readonly deliveries: Delivery[];
  readonly core: ManagerCore;
  /** The kinds of messages and events that it contains. */
  readonly features: Set<string>;
  lastSeq: number;
}

/** A manager that resumes replaces its state with a local file, which no delivery contains. */
const hasResumed = ({ deliveries }: Candidate): boolean =>
  deliveries.some((each) => each.type === 'message' && each.body.type === 'summary' && each.body.isResumed);

function featuresOf(delivery: Delivery): readonly string[] {
  if (delivery.type === 'group') return [];
  const { body } = delivery;
  if (body.type === 'command') return [`command ${body.command.type}`];
  if (body.type === 'dispatch') return body.operations.map(({ kind }) => `dispatch ${kind}`);
  if (body.type === 'witness') return [`witness ${body.step.kind}`];
  if (body.type === 'observed') return Object.keys(body).map((key) => `observed ${key}`);
  return [`${body.type} ${'step' in body ? body.step : ''} ${'status' in body ? body.status : ''}`];
}

class Recorder implements ManagedChecker {
  readonly property = 'no property: this checker only records';
  evaluations = 0;
  readonly candidates = new Map<ManagerCore, Candidate>();
  readonly #run: string;

  constructor(run: string) {
    this.#run = run;
  }

  onStep({ manager, name: node, document }: ManagedHost, input: InputBody): void {
    if (!manager) return;
    const { state } = manager.core;
    const candidate: Candidate = this.candidates.get(manager.core) ?? {
      name: `${this.#run}, manager ${this.candidates.size + 1} on ${node}`,
      node,
      document,
      initialState: structuredClone(state),
      deliveries: [],
      core: manager.core,
      features: new Set(),
      lastSeq: state.lastSeq,
    };
    this.candidates.set(manager.core, candidate);
    if (input.type !== 'group' && input.type !== 'message') return;
    candidate.deliveries.push(structuredClone(input));
    // The events in a snapshot were written by another replica.
    const isCopy = input.type === 'message' && input.body.type === 'snapshot';
    const events = isCopy ? [] : state.journal.filter(({ seq }) => seq > candidate.lastSeq).map(({ code }) => code);
    for (const feature of [...featuresOf(input), ...events]) candidate.features.add(feature);
    candidate.lastSeq = state.lastSeq;
  }
}

const scripted = Object.entries(RARE_SCENES).flatMap(([name, { options, play }]) => {
  const recorder = new Recorder(name);
  const scene = new Scene(options);
  scene.cluster.addChecker(recorder);
  scene.boot();
  scene.settle();
  play(scene);
  return [...recorder.candidates.values()];
});

const seeded = RUNS.flatMap(([scenario, seeds]) =>
  Array.from({ length: seeds }, (_, index) => {
    const recorder = new Recorder(`${scenario ?? 'random'} ${index + 1}`);
    const { violation } = runManagedSeed({ seed: index + 1, scenario, observer: recorder });
    if (violation) throw new Error(`seed ${index + 1} of ${scenario ?? 'random'} fails: ${violation.message}`);
    return [...recorder.candidates.values()];
  }).flat(),
);

const candidates = [...seeded, ...scripted].filter((each) => !hasResumed(each));
const uncovered = new Set(candidates.flatMap(({ features }) => [...features]));
const featureCount = uncovered.size;
const gainOf = ({ features, deliveries }: Candidate): number =>
  [...features].filter((each) => uncovered.has(each)).length / (deliveries.length + 100);
const chosen: Recording[] = [];
while (uncovered.size > 0) {
  const { features, core, lastSeq: _, ...recording } = candidates.reduce((a, b) => (gainOf(b) > gainOf(a) ? b : a));
  const digests = replay(recording);
  assert(digests.at(-1) === digestOf(core.state), `the replay of ${recording.name} ends in the state of its manager`);
  chosen.push({ ...recording, digests });
  for (const feature of features) uncovered.delete(feature);
}
const kib = Math.round(writeRecordings(chosen) / 1024);
const deliveryCount = chosen.reduce((sum, { deliveries }) => sum + deliveries.length, 0);
console.log(
  `${chosen.length} recordings with ${deliveryCount} deliveries and ${featureCount} kinds of messages and events, ${kib} KiB`,
);
