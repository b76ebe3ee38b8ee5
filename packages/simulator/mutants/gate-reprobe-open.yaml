description: A resource is stopped because a resource that it depends on is being probed again.
caught-by: --script packages/simulator/test/clusters/slow-probe-after-manager-restart.txt
edits:
  - file: packages/crm/src/dc/cycle.ts
    find: |
      !waits(action)
    replace: |
      true
