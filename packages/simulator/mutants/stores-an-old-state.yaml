description: The disk and the checkpoint get the JSON of an earlier state.
caught-by: --cluster --seeds 5 --from 1
edits:
  - file: packages/crm/src/replicated/replica.ts
    find: |
      this.#safetyText = null;
      this.integrity.guard(activity, () => {
    replace: |
      this.integrity.guard(activity, () => {
