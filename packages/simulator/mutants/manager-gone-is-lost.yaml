description: A node counts as lost as soon as its manager exits.
caught-by: --script packages/simulator/test/clusters/all-managers-crash-at-once.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/presence.ts
    find: |
      node.hasMissedDeadline ? 'UNREACHABLE' : 'MANAGER_EXITED'
    replace: |
      'UNREACHABLE'
