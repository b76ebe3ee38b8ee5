description: A node that cannot win waits for its reset instead of stopping its resources.
caught-by: --script packages/simulator/test/clusters/witness-nobody-wins.txt
edits:
  - file: packages/crm/src/manager-core.ts
    find: |
      && !this.#witness.hasLostQuorum
    replace: ''
