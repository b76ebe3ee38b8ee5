description: An "off" power status is also applied to the node's next incarnation.
caught-by: --script packages/simulator/test/clusters/off-status-of-earlier-incarnation.txt
edits:
  - file: packages/crm/src/dc/fencing/power-status-handler.ts
    find: |
      proof && proof.incarnation === findNode(state, target)?.incarnation ? proof : null
    replace: |
      proof && findNode(state, target) ? { ...proof, incarnation: findNode(state, target)?.incarnation ?? 0 } : null
