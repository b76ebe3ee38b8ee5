description: The winner fences a peer from which it takes nothing over.
caught-by: --script packages/simulator/test/clusters/witness-links-cut.txt
edits:
  - file: packages/crm/src/dc/fencing/targets.ts
    find: |
      && !mayRunExclusive(view, target)
    replace: |
      && false
