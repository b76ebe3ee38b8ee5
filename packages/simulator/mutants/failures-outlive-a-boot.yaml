description: A rebooted node keeps the failures of its previous incarnation.
caught-by: --script packages/simulator/test/clusters/reboot-clears-failures.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/manager-restart.ts
    find: |
      endFailures(cluster, node.name);
    replace: ''
