description: The watchdog is fed although the peer does not answer.
caught-by: --script packages/simulator/test/clusters/witness-slow-demotion.txt
edits:
  - file: packages/membership/src/core/guard/watchdog-core.ts
    find: |
      return isAnswered ?
    replace: |
      return true ?
