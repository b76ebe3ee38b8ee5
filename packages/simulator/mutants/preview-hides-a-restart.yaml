description: A preview does not count a restart as an interruption.
caught-by: --matrix procedures --cell change-parameter/bmc/alone/none
edits:
  - file: packages/scheduler/src/explain/consequences.ts
    find: |
      const interrupts = ({ blocked, verb }: SummaryEntry): boolean => !blocked && INTERRUPTING.has(verb);
    replace: |
      const interrupts = ({ verb }: SummaryEntry): boolean => verb !== 'Restart' && INTERRUPTING.has(verb);
