description: A majority that has been off believes its disks that a node is gone.
caught-by: --script packages/simulator/test/clusters/majority-was-overruled.txt
edits:
  - file: packages/crm/src/controller/replica/enter-component.ts
    find: |
      if (!source.twoNode && recoveries === 0) doubtDepartures(state, source.rivals ?? []);
    replace: ''
