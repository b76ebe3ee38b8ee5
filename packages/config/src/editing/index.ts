export { applyEntryChange } from './apply-change.ts';
export { withAssumedEdits } from './assumed-edits.ts';
export { originOfChange } from './change-words.ts';
export { type ChangedPrimitive, changedPrimitives } from './changed-parameters.ts';
export { constraintWords } from './constraint-syntax.ts';
export {
  constraintsAbout,
  documentEntry,
  entriesIn,
  entryNames,
  flowText,
  isTree,
  type Noun,
  removal,
  unknownEntry,
  writtenValue,
} from './document-entries.ts';
export { type DraftSource, draftEntryChange } from './draft-change.ts';
export { alertSummaries, editableEntries, entryDifferences, sectionSettings } from './entry-views.ts';
