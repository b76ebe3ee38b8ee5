description: A decision takes effect although its epoch has ended or its sender is no longer the DC.
caught-by: --script packages/simulator/test/clusters/dispatch-outlives-its-epoch.txt
edits:
  - file: packages/crm/src/replicated/apply-message.ts
    find: |
      inThisEpoch(context, body) && context.sender === context.state.dc
    replace: |
      true
