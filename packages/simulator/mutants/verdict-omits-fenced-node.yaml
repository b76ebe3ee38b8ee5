description: A node that was fenced and has not rejoined is no problem.
caught-by: --script packages/simulator/test/clusters/verdict-follows-the-world.txt
edits:
  - file: packages/crm/src/status/verdict/cluster-problems.ts
    find: |
      (node) => nodeProblems(facts, node)
    replace: |
      (node) => (node.state === 'fenced' ? [] : nodeProblems(facts, node))
