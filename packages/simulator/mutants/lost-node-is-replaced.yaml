description: The host of a node that may still run resources can be replaced.
caught-by: --script packages/simulator/test/clusters/replacement-needs-old-host-off.txt
edits:
  - file: packages/crm/src/replicated/rules/replacement.ts
    find: |
      !isGone(node) || hasLeftResources
    replace: |
      hasLeftResources
