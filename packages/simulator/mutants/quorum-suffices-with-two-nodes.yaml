description: With two nodes, a resource that requires only quorum starts before its lost node is fenced.
caught-by: --script packages/simulator/test/clusters/requires-quorum-with-two-nodes.txt
edits:
  - file: packages/config/src/model/requirements.ts
    find: |
      quorum.twoNode && !configuration.witness && requires === 'quorum'
    replace: |
      false
