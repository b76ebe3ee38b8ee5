description: A node whose manager never comes back is waited for without end.
caught-by: --script packages/simulator/test/clusters/manager-never-returns.txt
edits:
  - file: packages/crm/src/controller/planning/absence-watch.ts
    find: |
      effects.send.push({ type: 'overdue', epoch, node: name, incarnation: node.incarnation, waitedMs });
    replace: ''
