description: A member ignores that its replica differs from the replica of the DC.
caught-by: --script packages/simulator/test/clusters/replicas-differ.txt
edits:
  - file: packages/crm/src/replicated/integrity.ts
    find: |
      if (position !== this.#position) return;
    replace: |
      if (position >= 0) return;
