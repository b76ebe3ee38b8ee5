description: A restarted manager resumes although its peer may have fabric-fenced it.
caught-by: --script packages/simulator/test/clusters/fabric-fenced-node-does-not-resume.txt
edits:
  - file: packages/crm/src/member/checkpoint/resumption.ts
    find: |
      !canBeFabricFenced(each, node)
    replace: |
      true
