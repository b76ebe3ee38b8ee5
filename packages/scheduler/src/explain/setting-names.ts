/** The settings whose `nyx.yaml` names differ from the Pacemaker names that the model uses. */
const FILE_NAMES: Readonly<Record<string, string>> = {
  'resource-stickiness': 'stickiness',
  'allow-migrate': 'live-migration',
  'clone-max': 'instances',
  'promoted-max': 'promoted',
  'no-quorum-policy': 'without-quorum',
};

/** Returns the `nyx.yaml` name of a setting. */
export const nameInFile = (name: string): string => FILE_NAMES[name] ?? name;

/** Returns the model's name for a setting, given either that name or the `nyx.yaml` name. */
export const nameInModel = (name: string): string =>
  Object.keys(FILE_NAMES).find((each) => FILE_NAMES[each] === name) ?? name;
