description: After all managers restart, a node is unfenced although its resources may have been taken over.
caught-by: --script packages/simulator/test/clusters/fabric-fencing-forgotten-after-restart.txt
edits:
  - file: packages/crm/src/replicated/machines/access-region.ts
    find: |
      FENCE_AGENT_LOST: '#unverified', LOADED_FROM_DISK: '#unknown'
    replace: |
      FENCE_AGENT_LOST: '#unverified', LOADED_FROM_DISK: '#unverified'
