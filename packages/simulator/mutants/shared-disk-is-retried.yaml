description: A retry mounts a shared disk.
caught-by: --script packages/simulator/test/clusters/shared-disk-is-not-retried.txt
edits:
  - file: packages/config/src/model/retry-defaults.ts
    find: |
      return !needsDrbd || PHYSICAL_DEVICE.test(source);
    replace: |
      return false;
