description: The result of an isolation is awaited from a member that has died meanwhile.
caught-by: --script packages/simulator/test/clusters/isolator-dies.txt
edits:
  - file: packages/crm/src/controller/replica/presence.ts
    find: |
      abandonFencingBy(state, node.name);
    replace: ''
