description: A member that must be fenced keeps feeding its watchdog.
caught-by: --script packages/simulator/test/clusters/witness-failed-stop.txt
edits:
  - file: packages/crm/src/replicated/rules/self-reset.ts
    find: |
      operation?.phase !== 'no-device'
    replace: |
      true
