description: A node that was fenced, returned as a new incarnation and was lost again is not fenced a second time.
caught-by: --script packages/simulator/test/clusters/node-lost-again-before-fence-reply.txt
edits:
  - file: packages/crm/src/dc/fencing/fencing-reconciler.ts
    find: |
      (operation && isPending(operation))) return
    replace: |
      (operation && isPending(operation)) || findNode(view.state, target)?.lastFenced) return
