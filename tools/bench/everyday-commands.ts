/** The commands that `commands.ts` times, each with its REST route and its counterparts in Pacemaker. */
import { ACTIVE } from './dummy-cluster.ts';

/** A line of Bash, in which `$run` is a number that no earlier run had. */
export type Line = string;

export interface Route {
  readonly method: 'GET' | 'POST' | 'PUT';
  readonly path: string;
  /** Returns the body of the request, given the current configuration file. */
  readonly body?: (document: string, run: number) => object;
}

export interface EverydayCommand {
  readonly name: string;
  readonly nyxctl?: Line;
  readonly rest?: Route;
  readonly pcs?: Line;
  /** Pacemaker's own program, which is written in C. */
  readonly c?: Line;
  /** Restores the cluster after each run, and is not timed. */
  readonly undo?: { readonly nyx: Line; readonly pacemaker: Line };
}

const get = (path: string): Route => ({ method: 'GET', path: `/api/v1/${path}` });
const post = (path: string, body: Route['body'] = () => ({})): Route => ({
  method: 'POST',
  path: `/api/v1/${path}`,
  body,
});
const setMeta = (resource: string, name: string, value: string): Line =>
  `crm_resource --resource ${resource} --meta --set-parameter ${name} --parameter-value ${value}`;

const queriesAbout = (resource: string): readonly EverydayCommand[] => [
  { name: '--version', nyxctl: 'nyxctl --version', pcs: 'pcs --version', c: 'crm_mon --version' },
  { name: '--help', nyxctl: 'nyxctl --help', pcs: 'pcs --help', c: 'crm_mon --help' },
  { name: 'status', nyxctl: 'nyxctl status', rest: get('status'), pcs: 'pcs status', c: 'crm_mon --one-shot' },
  { name: 'status --json', nyxctl: 'nyxctl status --json', pcs: 'pcs status xml', c: 'crm_mon --output-as xml' },
  {
    name: 'config show',
    nyxctl: 'nyxctl config show',
    rest: get('configuration'),
    pcs: 'pcs config',
    c: 'cibadmin --query --scope configuration',
  },
  {
    name: 'resource list',
    nyxctl: 'nyxctl resource list',
    rest: get('resources'),
    pcs: 'pcs resource status',
    c: 'crm_resource --list',
  },
  { name: 'events', nyxctl: 'nyxctl events', rest: get('events?format=json') },
  { name: 'agents', nyxctl: 'nyxctl agents', rest: get('agents'), pcs: 'pcs resource list --nodesc' },
  {
    name: 'why',
    nyxctl: `nyxctl why ${resource}`,
    rest: get(`resources/${resource}/why`),
    c: `crm_resource --why --resource ${resource}`,
  },
  {
    name: 'what-if',
    nyxctl: `nyxctl what-if node ${ACTIVE} lost`,
    rest: post('what-if', () => ({ assume: [`node ${ACTIVE} lost`] })),
    c: `crm_simulate --live-check --run --node-fail ${ACTIVE}`,
  },
  {
    name: 'config check',
    nyxctl: 'nyxctl config check',
    rest: post('configuration/check', (document) => ({ document })),
    c: 'crm_verify --live-check',
  },
  {
    name: 'backup',
    nyxctl: 'nyxctl backup /tmp/$run.nyx-backup',
    rest: get('backup'),
    pcs: 'pcs config backup /tmp/$run',
  },
  // The exit code 1 says that the lab's nodes have problems.
  { name: 'doctor', nyxctl: 'nyxctl doctor || [ $? = 1 ]', rest: post('doctor') },
  { name: 'report', nyxctl: 'nyxctl report /tmp/$run.tar.gz', rest: post('report') },
  { name: 'metrics', rest: { method: 'GET', path: '/metrics' } },
];

const changesOf = (resource: string): readonly EverydayCommand[] => [
  {
    name: 'resource set',
    nyxctl: `nyxctl resource set ${resource} stickiness=$run --yes`,
    // The runs of `nyxctl` have added the resource's stickiness, which precedes the default in the file.
    rest: {
      method: 'PUT',
      path: '/api/v1/configuration?wait=settled',
      body: (document, run) => ({ document: document.replace(/stickiness: \d+/, `stickiness: ${run}`) }),
    },
    pcs: `pcs resource meta ${resource} resource-stickiness=$run`,
    c: setMeta(resource, 'resource-stickiness', '$run'),
  },
  {
    name: 'cleanup',
    nyxctl: `nyxctl cleanup ${resource}`,
    rest: post(`resources/${resource}/cleanup?wait=settled`),
    pcs: `pcs resource cleanup ${resource}`,
    c: `crm_resource --cleanup --resource ${resource}`,
  },
  {
    name: 'stop',
    nyxctl: `nyxctl stop ${resource} --yes`,
    rest: post(`resources/${resource}/stop?wait=settled`),
    pcs: `pcs resource disable ${resource} --wait`,
    c: `${setMeta(resource, 'target-role', 'Stopped')} && crm_resource --wait`,
    undo: {
      nyx: `nyxctl start ${resource}`,
      pacemaker: `${setMeta(resource, 'target-role', 'Started')} && crm_resource --wait`,
    },
  },
];

/** No other resource may depend on `resource`, so that each change has the same effect at every size. */
export const everydayCommands = (resource: string) => ({
  queries: queriesAbout(resource),
  changes: changesOf(resource),
});
