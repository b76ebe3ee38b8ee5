/**
 * The table of recoveries: a host that has written alone returns after its peer has continued without it. The volume's checker
 * sees any write that DRBD erases. Each cell also requires that the status asks exactly if such a write is at stake.
 */
import type { ClusterCommand } from '@nyx/crm/core';
import { Violation } from '../../checkers/checker.ts';
import { refusalOf } from '../checkers/checker.ts';
import { DATA } from '../world/documents.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import type { Cell } from './cell.ts';
import { ARBITERS, type Arbiter, ReferenceCluster } from './reference-cluster.ts';
import { HOME } from './shapes.ts';

const PROPERTY = 'the status asks exactly if a returning disk has writes that no operator has given up';
/** Longer than a boot, a takeover with a witness, and the monitor that sets a promotion score. */
const PHASE_MS = 25_000;

class RecoveryRun extends ReferenceCluster {
  constructor(arbiter: Arbiter, onTrace?: (line: string) => void) {
    super(arbiter, HOME, onTrace);
    this.volume.mayBeForced = true;
    this.cluster.looksPerStatus = 10;
  }

  switchOff(...hosts: readonly ManagedHost[]): void {
    for (const host of hosts) {
      host.isUnplugged = true;
      this.cluster.cutPower(host, 'switched off by the operator');
    }
    this.runFor(PHASE_MS);
  }

  switchOn(...hosts: readonly ManagedHost[]): void {
    for (const host of hosts.filter(({ isPowered }) => !isPowered)) {
      host.isUnplugged = false;
      this.cluster.boot(host);
    }
    this.runFor(PHASE_MS);
  }

  switchAllOff(): void {
    this.switchOff(...this.cluster.hosts.filter(({ isPowered }) => isPowered));
  }

  /** Returns the refusal, or `null`. */
  send(command: ClusterCommand, { name }: ManagedHost): string | null {
    const request = this.ask(command, name);
    this.runUntil(() => request.answer !== null, 'the command is answered');
    this.runFor(PHASE_MS);
    return refusalOf(request);
  }

  /** Leaves all hosts off, and the disk of the active host with writes that the idle host knows nothing of. */
  writeAlone(): void {
    this.switchOff(this.idle);
    this.switchAllOff();
  }

  /** Boots the host, and confirms that the others are off if it waits for them. */
  continueOn(host: ManagedHost): void {
    this.switchOn(host);
    const confirm = host.manager?.core.recovery().absent.map(({ name }) => name) ?? [];
    if (confirm.length > 0) this.send({ type: 'recover', confirm }, host);
  }

  choose(host: ManagedHost): void {
    const confirm = this.cluster.hosts.flatMap(({ name, isPowered }) => (isPowered ? [] : name));
    const refusal = this.send({ type: 'use-local-data', resources: [DATA], confirm }, host);
    if (refusal !== null) throw new Violation('the next step is accepted', `the choice is refused with ${refusal}`);
  }

  /** Returns the host whose writes the status asks about, and throws if that is not the one whose writes are at stake. */
  checkQuestion(): ManagedHost | undefined {
    const { problems = [] } = this.active.manager?.core.status().verdict ?? {};
    const text = problems.find(({ code }) => code === 'NYX_CLUSTER_DATA_PARTED')?.nextStep?.text ?? '';
    const asked = this.cluster.hosts.find(({ name }) => text.includes(`nyxctl cleanup ${DATA} --node ${name}`));
    if (asked === this.volume.hostAtStake) return asked;
    throw new Violation(PROPERTY, `it asks about ${asked?.name}, but ${this.volume.hostAtStake?.name} has such writes`);
  }
}

type Steps = Readonly<Record<string, (run: RecoveryRun) => void>>;

function giveUp(run: RecoveryRun): void {
  run.writeAlone();
  run.continueOn(run.idle);
  run.choose(run.idle);
}

const HISTORIES: Steps = {
  failover: (run) => run.switchOff(run.active),
  'recovered-without-lone-writes'(run) {
    run.switchAllOff();
    run.continueOn(run.idle);
  },
  recovered(run) {
    run.writeAlone();
    run.continueOn(run.idle);
  },
  'given-up': giveUp,
  'written-again'(run) {
    giveUp(run);
    run.switchAllOff();
    run.continueOn(run.active);
  },
};

const RETURNS: Steps = {
  joins: () => {},
  'cold-start': (run) => run.switchAllOff(),
};

const ANSWERS: Readonly<Record<string, (run: RecoveryRun, held: ManagedHost, holder: ManagedHost) => void>> = {
  discard(run, held) {
    const cleanup = { type: 'cleanup', resource: DATA, node: held.name } as const;
    // Neither a blackout nor a cleanup that does not name the replica is an answer.
    run.switchAllOff();
    run.switchOn(...run.cluster.hosts);
    run.send({ type: 'cleanup', resource: null, node: null, acceptDataLoss: true }, held);
    if (run.send(cleanup, held) === null) throw new Violation(PROPERTY, 'the cleanup needs no confirmation');
    run.checkQuestion();
    run.send({ ...cleanup, acceptDataLoss: true }, held);
  },
  keep(run, held, holder) {
    run.switchOff(holder);
    run.choose(held);
    run.switchOn(holder);
  },
};

function finish(run: RecoveryRun): void {
  const status = () => run.active.manager?.core.status();
  run.checkQuestion();
  run.runUntil(() => run.availability.promises().length > 0, 'a takeover is promised');
  if (status()?.requiredFeatureLevel !== 1) throw new Violation(PROPERTY, 'a record outlasts the resynchronization');
}

export const recoveryCells = (): readonly Cell[] =>
  Object.entries(HISTORIES).flatMap(([history, happen]) =>
    ARBITERS.flatMap((arbiter) =>
      Object.entries(RETURNS).flatMap(([way, prepare]) =>
        Object.entries(ANSWERS)
          // Only these histories can lead to a question.
          .slice(0, history === 'recovered' || history === 'written-again' ? undefined : 1)
          .map(([answer, respond]) => ({
            name: [history, arbiter, way, answer].join('/'),
            run(onTrace) {
              const run = new RecoveryRun(arbiter, onTrace);
              happen(run);
              prepare(run);
              run.switchOn(...run.cluster.hosts);
              const held = run.checkQuestion();
              if (held) respond(run, held, held === run.active ? run.idle : run.active);
              finish(run);
              return held ? `asks about ${held.name}` : 'rejoins by itself';
            },
          })),
      ),
    ),
  );
