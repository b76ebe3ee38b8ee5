description: The cluster waits forever for a node whose manager never returns.
caught-by: --script packages/simulator/test/clusters/manager-never-returns.txt
edits:
  - file: packages/crm/src/dc/fencing/absence-watch.ts
    find: |
      effects.send.push({ type: 'overdue', epoch, node: name, incarnation: node.incarnation, waitedMs });
    replace: ''
