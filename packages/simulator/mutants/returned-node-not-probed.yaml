description: What was on record of a node holds when its manager has begun anew, and nothing is probed there.
caught-by: --script packages/simulator/test/clusters/read-only-disk.txt
edits:
  - file: packages/crm/src/controller/replica/manager-restart.ts
    find: |
      forgetResources(state, name);
    replace: ''
