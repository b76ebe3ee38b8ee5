/**
 * An agent class for agents that have both a built-in version and an OCF script. It chooses the implementation again
 * for each operation.
 */
import type { OperationRequest } from '../contract.ts';
import type { OperationRun, ResourceAgentClass } from './agent-class.ts';

export interface ChosenClass {
  readonly agentClass: ResourceAgentClass;
  /** The chosen implementation as shown to the operator, if relevant. */
  readonly implementation?: string;
}

export class ChoosingClass implements ResourceAgentClass {
  readonly #choose: (request: OperationRequest) => Promise<ChosenClass>;

  /** `choose` selects the built-in agent or the OCF script for an operation. It must never reject. */
  constructor(choose: (request: OperationRequest) => Promise<ChosenClass>) {
    this.#choose = choose;
  }

  run(request: OperationRequest): OperationRun {
    let isCancelled = false;
    const running = this.#choose(request).then(({ agentClass, ...choice }) => {
      const run = agentClass.run(request);
      if (isCancelled) run.cancel();
      return { run, choice };
    });
    return {
      outcome: running.then(async ({ run, choice }) => ({ ...(await run.outcome), ...choice })),
      cancel() {
        isCancelled = true;
        void running.then(({ run }) => run.cancel());
      },
    };
  }
}
