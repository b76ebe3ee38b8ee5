description: The word that a node is off holds for its next start too.
caught-by: --script packages/simulator/test/clusters/off-in-a-former-start.txt
edits:
  - file: packages/crm/src/controller/fencing/power-duty.ts
    find: |
      proof && proof.incarnation === findNode(state, target)?.incarnation ? proof : null
    replace: |
      proof && findNode(state, target) ? { ...proof, incarnation: findNode(state, target)?.incarnation ?? 0 } : null
