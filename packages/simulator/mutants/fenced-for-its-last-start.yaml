description: A node that is given time to come is isolated for what its last start had left.
caught-by: --script packages/simulator/test/clusters/stop-failed-and-all-lose-power.txt
edits:
  - file: packages/crm/src/controller/fencing/fencing-duty.ts
    find: |
      node !== undefined && ['awaited', 'manager-gone', 'member'].includes(node.condition)
    replace: |
      node?.condition === 'member'
