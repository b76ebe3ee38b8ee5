description: A promotable instance whose stop has failed is probed again instead of fenced, in an endless loop.
caught-by: --matrix failures --cell promotable/stop/hangs/default/2-nodes-dc-1
edits:
  - file: packages/crm/src/replicated/rules/safety.ts
    find: |
      !fenced.has(node.name)
    replace: |
      true
