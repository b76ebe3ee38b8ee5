description: Two members fence each other at the same time.
caught-by: --script packages/simulator/test/clusters/two-fence-commands-at-once.txt
edits:
  - file: packages/crm/src/replicated/state/fencing-operation.ts
    find: |
      if (isUnderFencingOrder(state, runner)) return false;
    replace: |
      if (runner !== target) return true;
