description: A fencing result is applied to a node that has since returned as a new incarnation.
caught-by: --script packages/simulator/test/clusters/node-returns-before-fence-reply.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/fencing.ts
    find: |
      node.incarnation === step.incarnation
    replace: |
      node.name !== ''
