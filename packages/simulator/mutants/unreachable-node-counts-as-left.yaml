description: An unreachable node counts as shut down, so it is not fenced.
caught-by: --script packages/simulator/test/clusters/final-check-before-start.txt
edits:
  - file: packages/crm/src/replicated/machines/node-machine.ts
    find: |
      UNREACHABLE: '#lost'
    replace: |
      UNREACHABLE: '#left'
