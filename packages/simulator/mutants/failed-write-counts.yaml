description: A change counts as written on a node whose disk write failed.
caught-by: --script packages/simulator/test/clusters/disks-full-for-a-while.txt
edits:
  - file: packages/crm/src/member/disk-handler.ts
    find: |
      diskError === null ? { type: 'durable', commandId } : failed
    replace: |
      diskError === '' ? failed : { type: 'durable', commandId }
