description: A member whose kernel is silent is given up, whether it has power or not.
caught-by: --script packages/simulator/test/clusters/a-blink-changes-no-member.txt
edits:
  - file: packages/crm/src/controller/fencing/silence-duty.ts
    find: |
      this.#power.ask(view, target, effects)
    replace: |
      effects.givenUp.push({ id: view.state.nodes.find(({ name }) => name === target)?.id ?? 0, incarnation })
