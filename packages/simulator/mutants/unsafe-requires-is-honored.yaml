description: A local file system that requires nothing does not wait for fencing.
caught-by: --script packages/simulator/test/clusters/requires-ignored-on-data.txt
edits:
  - file: packages/config/src/model/requirements.ts
    find: |
      unsafe.has(primitive)
    replace: |
      unsafe.size < 0
