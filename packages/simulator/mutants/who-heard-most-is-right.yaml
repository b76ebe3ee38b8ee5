description: Of two copies that one holds which heard more messages, and not the one that decided last.
caught-by: --script packages/simulator/test/clusters/alive-and-behind.txt
edits:
  - file: packages/crm/src/controller/sync/primary-component.ts
    find: |
      compareComponents(right.component, left.component) ||
    replace: ''
