description: A node that is still expected to boot is fenced for a failure of its previous incarnation.
caught-by: --script packages/simulator/test/clusters/stop-failed-and-all-lose-power.txt
edits:
  - file: packages/crm/src/dc/fencing/targets.ts
    find: |
      node !== undefined && hasDeadline(node)
    replace: |
      node?.condition === 'joining'
