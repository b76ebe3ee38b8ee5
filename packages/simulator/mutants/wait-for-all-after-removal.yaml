description: A survivor waits for a node that it has already seen, because the node list became shorter.
caught-by: --script packages/simulator/test/clusters/holder-dies-as-three-nodes-become-two.txt
edits:
  - file: packages/membership/src/core/quorum/quorum.ts
    find: |
      (quorate || hasSeenAll)
    replace: |
      quorate
