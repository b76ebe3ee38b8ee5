description: Whoever of two nodes has to hold back waits by the device that isolates its peer, not by the one that isolates itself.
caught-by: --script packages/simulator/test/clusters/device-slower-than-another.txt
edits:
  - file: packages/crm/src/controller/fencing/fencing-duty.ts
    find: |
      { self: view.self.name, peer: want.target }
    replace: |
      { self: want.target, peer: view.self.name }
