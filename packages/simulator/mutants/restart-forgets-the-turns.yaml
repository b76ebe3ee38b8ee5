description: A restarted manager does not inherit the order of the turns.
caught-by: --script packages/simulator/test/clusters/both-managers-restart-in-a-partition.txt
edits:
  - file: packages/crm/src/member/checkpoint/checkpoint.ts
    find: |
      localWork.holder.inherit(race);
    replace: |
      localWork.holder.inherit(null);
