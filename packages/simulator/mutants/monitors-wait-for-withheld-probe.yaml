description: Recurring monitors wait for a probe that cannot be launched.
caught-by: --script packages/simulator/test/clusters/dependents-of-unprobed-resource-are-monitored.txt
edits:
  - file: packages/crm/src/dc/gates.ts
    find: |
      if (probes.length === 0) return [];
    replace: |
      return [];
