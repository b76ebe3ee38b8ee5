description: A member whose kernel does not answer is evicted without checking its power state.
caught-by: --script packages/simulator/test/clusters/brief-partition-keeps-membership.txt
edits:
  - file: packages/crm/src/dc/fencing/missed-heartbeat-handler.ts
    find: |
      this.#power.ask(view, target, effects, limit)
    replace: |
      effects.evicted.push({ id: view.state.nodes.find(({ name }) => name === target)?.id ?? 0, incarnation })
