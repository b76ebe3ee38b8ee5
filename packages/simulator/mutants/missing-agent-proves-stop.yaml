description: A probe that finds no agent makes a running resource count as stopped.
caught-by: --script packages/simulator/test/clusters/agent-of-running-resource-removed.txt
edits:
  - file: packages/crm/src/replicated/apply/instances/launch-failures.ts
    find: |
      kind !== 'probe' || instance.startedWith !== null
    replace: |
      kind !== 'probe'
