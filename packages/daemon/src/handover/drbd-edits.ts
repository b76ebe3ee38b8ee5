/**
 * Edits the handlers and the fencing policy in DRBD's configuration files, whose syntax drbd.conf(5) describes. All other
 * text stays as it is. A handler that an administrator has written is not touched.
 */
import { dirname, resolve } from 'node:path';
import {
  argumentOf,
  type DrbdStatement,
  PACEMAKER_DRBD_HANDLERS,
  parseDrbdConf,
  statementsIn,
  type UnsupportedDrbdFeature,
  unsupportedFeaturesOf,
  withKeyword,
} from '@nyx/config';

export const NYX_HANDLER = '/run/nyx/programs/drbd-fence-peer';
const POLICY = 'resource-and-stonith';

/** The text of each file, by path. */
export type DrbdFiles = ReadonlyMap<string, string>;

type Edit = Pick<DrbdStatement, 'path' | 'start' | 'end'> & { readonly text: string };

/** Returns the program of a handler that is one call, without other commands around it, or else an empty string. */
const programOf = (handler: DrbdStatement): string => /^([\w./-]+)[\w ./=-]*$/.exec(argumentOf(handler))?.[1] ?? '';
const isStockHandler = (handler: DrbdStatement): boolean =>
  PACEMAKER_DRBD_HANDLERS.some((name) => programOf(handler).endsWith(`/${name}`));
const kindOf = ({ words: [kind = ''] }: DrbdStatement): string => (kind === 'outdate-peer' ? 'fence-peer' : kind);
const handlersIn = (all: readonly DrbdStatement[]) => withKeyword(all, 'handlers').flatMap(statementsIn);

const templatesOf = (resource: DrbdStatement): string[] =>
  withKeyword(statementsIn(resource), 'template-file').map((each) => resolve(dirname(each.path), argumentOf(each)));

/** Returns each section of the resource. In `all`, its own settings precede the inherited ones. */
function definitionsIn(files: DrbdFiles, name: string) {
  const top = [...files].flatMap(([path, text]) => parseDrbdConf(text, path));
  const resources = withKeyword(top, 'resource').filter(({ body }) => body);
  const templates = resources.flatMap(templatesOf);
  return resources
    .filter((section) => argumentOf(section) === name)
    .map((section) => {
      const [own, [template]] = [statementsIn(section), templatesOf(section)];
      // The `common` section of a template replaces the global one.
      const common = withKeyword(top, 'common').filter(({ path }) =>
        template ? path === template : !templates.includes(path),
      );
      const inherited = common.flatMap(statementsIn);
      const all = [...own, ...inherited];
      return {
        section,
        own,
        inherited,
        all,
        isComplete: withKeyword(all, 'include').length === 0 && (!template || common.length > 0),
      };
    });
}

/** Returns the resource's section and settings, or `null` if Nyx does not understand them. */
function resourceIn(files: DrbdFiles, name: string) {
  const [first, ...others] = definitionsIn(files, name);
  return first?.isComplete && others.length === 0 && /^[\w.-]+$/.test(name) ? first : null;
}

/** Returns the resource's own and inherited handlers, except Nyx's. A `command` may contain a secret. */
export const otherHandlersOf = (files: DrbdFiles, name: string) =>
  definitionsIn(files, name)
    .flatMap(({ all }) => [...Map.groupBy(handlersIn(all), kindOf).values()].flatMap((alike) => alike.slice(0, 1)))
    .filter((each) => programOf(each) !== NYX_HANDLER)
    .map((each) => ({ path: each.path, kind: kindOf(each), command: argumentOf(each) }));

export const unsupportedInFiles = (files: DrbdFiles, name: string): UnsupportedDrbdFeature[] =>
  definitionsIn(files, name).flatMap(({ section, inherited }) => unsupportedFeaturesOf(section, inherited));

export const isUnderstood = (files: DrbdFiles, name: string): boolean => resourceIn(files, name) !== null;

/** Returns the resource's own or inherited fencing policy, or `null` if Nyx does not understand the resource. */
export function policyOf(files: DrbdFiles, name: string): string | null {
  const resource = resourceIn(files, name);
  return resource && (withKeyword(resource.all, 'fencing').map(argumentOf)[0] ?? 'dont-care');
}

function insertion(resource: DrbdStatement, sectionName: string, setting: string): Edit {
  const section = withKeyword(resource.body ?? [], sectionName).find(({ body }) => body);
  const start = (section ?? resource).end;
  const text = section ? ` ${setting}` : `\n  ${sectionName} { ${setting} }`;
  return { path: resource.path, start, end: start, text };
}

function edited(files: DrbdFiles, edits: readonly Edit[]): DrbdFiles {
  const result = new Map(files);
  for (const { path, start, end, text } of edits.toSorted((one, other) => other.start - one.start)) {
    const before = result.get(path) ?? '';
    result.set(path, before.slice(0, start) + text + before.slice(end));
  }
  return result;
}

/** Removes Pacemaker's stock handlers, including inherited ones. Sets Nyx's, unless the site has its own `fence-peer`. */
export function withNyxHandler(files: DrbdFiles, name: string): DrbdFiles {
  const resource = resourceIn(files, name);
  if (!resource) return files;
  const text = `fence-peer "${NYX_HANDLER} ${name}";`;
  const handlers = handlersIn(resource.all);
  const current = handlers.find((each) => kindOf(each) === 'fence-peer');
  const own = resource.own.find((each) => each === current);
  const isReplaceable = !current || isStockHandler(current) || programOf(current) === NYX_HANDLER;
  return edited(files, [
    ...handlers.filter(isStockHandler).map((each) => ({ ...each, text: each === own ? text : '' })),
    ...(isReplaceable && !own ? [insertion(resource.section, 'handlers', text)] : []),
  ]);
}

/** Sets `resource-and-stonith`, which DRBD 8 expects in the section `disk`, and DRBD 9 in `net`. */
export function withSafePolicy(files: DrbdFiles, name: string, sectionName: 'disk' | 'net'): DrbdFiles {
  const resource = resourceIn(files, name);
  if (!resource) return files;
  const text = `fencing ${POLICY};`;
  const own = withKeyword(resource.own, 'fencing');
  if (own.length > 0)
    return edited(
      files,
      own.filter((each) => argumentOf(each) !== POLICY).map((each) => ({ ...each, text })),
    );
  return policyOf(files, name) === POLICY ? files : edited(files, [insertion(resource.section, sectionName, text)]);
}
