/** The work that `nyxctl adopt` has each node do on its own host (decision 0110). */
import { type Static, Type } from 'typebox';
import { Closed, Nullable } from './schema-vocabulary.ts';

/** The process group of the running `nyxctl adopt` commands. */
export const HANDOVER_LOCK = 'nyx.handover-lock';

/** Each host derives the units, files and contents that a step changes itself. */
export const HostStepRequest = Closed({
  step: Type.Enum([
    'inspect',
    'begin',
    'swap-handlers',
    'set-drbd-fencing',
    'stop-pacemaker',
    'stop-corosync',
    'end-handover',
    'start-pacemaker',
    'restore-files',
    'end-undo',
  ]),
  volumes: Type.Optional(
    Type.Array(Type.String(), {
      description: 'The DRBD resources that `inspect` reports instead of the configured ones.',
    }),
  ),
});
export type HostStepRequest = Static<typeof HostStepRequest>;
export type HostStep = HostStepRequest['step'];

const list = (description: string) => Type.Array(Type.String(), { description });

const HostState = Type.Object({
  begun: Type.Boolean({ description: 'The host has the record of a handover, which can be undone.' }),
  pacemaker: Type.Enum(['stopped', 'maintenance', 'managing']),
  pacemakerInstalled: Type.Boolean(),
  units: list('The units of Pacemaker, Corosync and pcsd that are active or enabled.'),
  dependents: list('The running programs that need Corosync or Pacemaker: SBD and DLM.'),
  filesToEdit: list('The DRBD files whose handlers are yet to be replaced.'),
  handlers: Type.Array(
    Type.Object({ volume: Type.String(), path: Type.String(), kind: Type.String(), needs: Nullable(Type.String()) }),
    {
      description:
        'The DRBD handlers that would remain. `needs` is the part of Pacemaker that one calls, or null if Nyx cannot judge it.',
    },
  ),
  stockHandler: Type.String({ description: "Pacemaker's fence-peer handler for the host's version of DRBD." }),
  weakVolumes: list('The DRBD resources whose fencing policy could be raised to resource-and-stonith.'),
  manualVolumes: list('The DRBD resources whose configuration Nyx does not understand.'),
  unsupportedDrbd: Type.Array(Type.Object({ name: Type.String(), feature: Type.Enum(['third-host', 'quorum']) }), {
    description: 'The features of each DRBD resource that Nyx does not support.',
  }),
  unrestorableFiles: list("The files that would still have Nyx's handler after an undo."),
});
export type HostState = Static<typeof HostState>;

export const HostStepResult = Type.Object({
  error: Nullable(Type.String()),
  state: Nullable(HostState),
});
export type HostStepResult = Static<typeof HostStepResult>;

export const HostStepResults = Type.Array(Type.Object({ node: Type.String(), state: Nullable(HostState) }), {
  description: 'The nodes that have done the step. `inspect` also returns their state.',
});
export type HostStepResults = Static<typeof HostStepResults>;
