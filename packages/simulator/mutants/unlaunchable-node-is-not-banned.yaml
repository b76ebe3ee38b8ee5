description: A resource waits for a node that cannot launch its agent, although another node could run it.
caught-by: --script packages/simulator/test/clusters/start-of-one-agent-not-launched.txt
edits:
  - file: packages/crm/src/replicated/model/constraint-models.ts
    find: |
      if (!placed) return [];
    replace: |
      if (placed || !placed) return [];
