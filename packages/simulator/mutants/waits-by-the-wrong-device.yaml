description: In a two-node fence race, a node bases its delay on the device that fences its peer instead of its own.
caught-by: --script packages/simulator/test/clusters/device-slower-than-another.txt
edits:
  - file: packages/crm/src/dc/fencing/delay.ts
    find: |
      const pair = { self: self.name, peer: target };
    replace: |
      const pair = { self: target, peer: self.name };
