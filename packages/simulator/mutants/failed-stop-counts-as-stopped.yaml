description: An instance whose operation has failed counts as stopped.
caught-by: --script packages/simulator/test/clusters/stop-fails-on-both.txt
edits:
  - file: packages/crm/src/controller/instances/instance-machine.ts
    find: |
      on: { FAILED: '#failed'
    replace: |
      on: { FAILED: '#stopped'
