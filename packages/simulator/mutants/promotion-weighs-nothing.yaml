description: Of two nodes that lose each other, the one on which something is promoted holds no more than the other.
caught-by: --script packages/simulator/test/clusters/promoted-on-the-higher-id.txt
edits:
  - file: packages/crm/src/controller/replica/records.ts
    find: |
      if (isPromoted(operations)) note(`promoted ${resource}`, node);
    replace: ''
