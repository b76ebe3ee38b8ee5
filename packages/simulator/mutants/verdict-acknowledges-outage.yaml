description: An operator can acknowledge an outage.
caught-by: --script packages/simulator/test/clusters/verdict-follows-the-world.txt
edits:
  - file: packages/contract/src/problems.ts
    find: |
      isTolerable && nextStep !== null
    replace: |
      true
