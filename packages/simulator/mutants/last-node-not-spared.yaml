description: A failed stop requires fencing even if no other node could take over.
caught-by: --matrix failures --cell primitive/probe-and-stop/everywhere/default/2-nodes-dc-1
edits:
  - file: packages/crm/src/scheduling/spared-nodes.ts
    find: |
      !isWorthFencing(view, name)
    replace: |
      false
