description: If a resource requires unfencing and no device unfences, no resource is probed or started.
caught-by: --script packages/simulator/test/clusters/requires-unfencing-without-a-device.txt
edits:
  - file: packages/config/src/model/requirements.ts
    find: |
      if (requires === 'unfencing') return byDefault;
    replace: |
      if (requires === 'unfencing') return requires;
