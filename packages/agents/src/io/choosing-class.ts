/**
 * An agent that this host can run in more than one way: which one it is, is found out anew for each operation. That is so of agents that
 * are built in and have a script as well.
 */
import type { OperationRequest } from '../contract.ts';
import type { OperationRun, ResourceAgentClass } from './agent-class.ts';

export interface ChosenClass {
  readonly agentClass: ResourceAgentClass;
  /** What people are told of the choice, where it makes a difference to them. */
  readonly implementation?: string;
}

export class ChoosingClass implements ResourceAgentClass {
  readonly #choose: (request: OperationRequest) => Promise<ChosenClass>;

  /** `choose` never rejects. */
  constructor(choose: (request: OperationRequest) => Promise<ChosenClass>) {
    this.#choose = choose;
  }

  run(request: OperationRequest): OperationRun {
    let isCancelled = false;
    const running = this.#choose(request).then(({ agentClass, ...told }) => {
      const run = agentClass.run(request);
      if (isCancelled) run.cancel();
      return { run, told };
    });
    return {
      outcome: running.then(async ({ run, told }) => ({ ...(await run.outcome), ...told })),
      cancel() {
        isCancelled = true;
        void running.then(({ run }) => run.cancel());
      },
    };
  }
}
