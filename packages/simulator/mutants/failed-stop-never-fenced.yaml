description: A failed stop blocks the resource although another node could take over.
caught-by: --matrix failures --cell primitive/stop/always/default/2-nodes-dc-1
edits:
  - file: packages/crm/src/scheduling/spared-nodes.ts
    find: |
      !isWorthFencing(view, name)
    replace: |
      true
