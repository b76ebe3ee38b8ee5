description: A fence agent keeps retrying after its target has rejoined.
caught-by: --script packages/simulator/test/clusters/agent-retries-when-node-rejoins.txt
edits:
  - file: packages/crm/src/member/fencing/agent-runs.ts
    find: |
      effects.agents.push({ type: 'cancel-fence', run })
    replace: |
      void effects
