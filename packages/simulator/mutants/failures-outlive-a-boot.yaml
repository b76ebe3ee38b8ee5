description: A rebooted node keeps the failures of its previous incarnation.
caught-by: --script packages/simulator/test/clusters/reboot-clears-failures.txt
edits:
  - file: packages/crm/src/replicated/apply/nodes/manager-restart.ts
    find: |
      for (const instance of instancesOn(state, node.name)) endFailures(cluster, instance);
    replace: ''
