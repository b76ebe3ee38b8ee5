description: A retry is made although its success would displace a working service.
caught-by: --cluster --scenario sites --seeds 10 --from 61
edits:
  - file: packages/crm/src/dc/planning/retry-trials.ts
    find: |
      return added.some(({ kind }) => INTERRUPTIONS.includes(kind)) ? 'interruption' : null;
    replace: |
      return null;
  # The scheduler would also keep the service in place.
  - file: packages/scheduler/src/place/fit.ts
    find: |
      retried !== undefined && displacesOn
    replace: |
      false && displacesOn
