description: An instance whose operation has failed counts as stopped.
caught-by: --matrix failures --cell primitive/stuck-stop/always/ignore/2-nodes-dc-1
edits:
  - file: packages/crm/src/replicated/machines/instance-machine.ts
    find: |
      on: { FAILED: '#failed'
    replace: |
      on: { FAILED: '#stopped'
