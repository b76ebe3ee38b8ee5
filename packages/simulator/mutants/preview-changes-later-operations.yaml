description: A preview changes the IDs of later operations. The nodes still agree, so only the run without previews shows it.
caught-by: --matrix procedures --cell cleanup/bmc/alone/none
edits:
  - file: packages/crm/src/manager-core.ts
    find: |
      dryRunBasis(): DryRunBasis {
    replace: |
      dryRunBasis(): DryRunBasis {
        Object.assign(this.#options, { startId: 'previewed' });
