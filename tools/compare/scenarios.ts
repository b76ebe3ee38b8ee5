/** The scenarios that run on both Nyx and Pacemaker. */
import { A, B, type Resource, type Shape } from './shape.ts';
import {
  cleanup,
  crash,
  during,
  fail,
  maintenance,
  move,
  powerOff,
  powerOn,
  repair,
  settle,
  standby,
  start,
  stop,
  unstandby,
  until,
} from './steps.ts';
import type { Step } from './testbed.ts';

export interface Scenario {
  readonly shape: Shape;
  readonly steps: readonly Step[];
}

type Settings = Omit<Resource, 'id'>;
const SERVICE: Resource = { id: 'service', group: ['app', 'web'] };
const NOTIFIED: Settings = { options: { notify: true } };

/** A group that is ordered after `db`, on any node. */
const ordered = (db: Settings = {}): Shape => ({
  resources: [{ id: 'db', ...db }, SERVICE],
  constraints: [{ order: ['db', 'service'] }],
});
const group = (settings: Settings = {}): Shape => ({
  resources: [{ id: 'service', group: ['db', 'app', 'web'], ...settings }],
  constraints: [],
});
/** A group that runs where `db` is promoted, like the reference stack. */
const promoted = (db: Settings = {}): Shape => ({
  resources: [{ id: 'db', mode: 'promotable', ...db }, SERVICE],
  constraints: [{ order: ['promote db', 'service'] }, { colocate: 'service', with: 'promoted db' }],
});
/** Adds a client that is ordered after the promotion of `db`, but not colocated with it. */
const remoteClient = (prefers: string): Shape => ({
  resources: [...promoted().resources, { id: 'client', prefers }],
  constraints: [...promoted().constraints, { order: ['promote db', 'client'] }],
});
const clones = (settings: Settings = {}): Shape => ({
  resources: [
    { id: 'db', mode: 'clone', ...settings },
    { id: 'app', mode: 'clone', ...settings },
  ],
  constraints: [{ order: ['db', 'app'] }],
});
const pair = (...constraints: Shape['constraints']): Shape => ({
  resources: [{ id: 'db' }, { id: 'app' }],
  constraints,
});
const CHAIN: Shape = {
  resources: [{ id: 'db', prefers: B }, { id: 'app' }, { id: 'web' }],
  constraints: [{ order: ['db', 'app'] }, { order: ['app', 'web'] }],
};
const CLONED_GROUP: Shape = { resources: [{ ...SERVICE, mode: 'clone' }], constraints: [] };
const NOTIFIED_DEPENDENT: Shape = {
  resources: [
    { id: 'db', prefers: B },
    { id: 'app', mode: 'clone', ...NOTIFIED },
  ],
  constraints: [{ order: ['db', 'app'] }],
};

const scenario = (shape: Shape, ...steps: readonly Step[]): Scenario => ({ shape, steps });

const COMMANDS = {
  'group-standby': scenario(group(), standby(A), settle, unstandby(A)),
  'promoted-move': scenario(promoted(NOTIFIED), move('db', B)),
  'ordered-clone-restart': scenario(
    clones({ options: { ordered: true, interleave: false } }),
    stop('db'),
    settle,
    start('db'),
  ),
  'optional-order-move': scenario(pair({ order: ['db', 'app'], kind: 'optional' }), move('db', B)),
  'asymmetrical-order-stop': scenario(pair({ order: ['db', 'app'], symmetrical: false }), stop('db')),
  'separated-standby': scenario(pair({ separate: 'app', from: 'db' }), standby(A)),
  'promotion-moves-from-client': scenario(remoteClient(A), move('db', B)),
  'promotion-moves-to-client': scenario(remoteClient(B), move('db', B)),
  'crash-in-maintenance': scenario(
    ordered({ mode: 'clone' }),
    maintenance('on'),
    settle,
    crash('db', A),
    until('start db', A, maintenance('off')),
  ),
};

const OPERATION_FAULTS = {
  'monitor-fails-once': scenario(group(), fail('monitor app', A, 'once')),
  'monitor-fails-always': scenario(
    group({ migrationThreshold: 2 }),
    until('start db', B, fail('monitor web', A, 'always')),
  ),
  'monitor-hangs': scenario(
    ordered({ hangs: 'monitor', migrationThreshold: 1 }),
    until('start db', B, fail('monitor db', A, 'hang')),
  ),
  'on-fail-stop': scenario(ordered({ onFail: { monitor: 'stop' } }), fail('monitor db', A, 'once')),
  'on-fail-block': scenario(ordered({ onFail: { monitor: 'block' } }), fail('monitor db', A, 'always')),
  'on-fail-standby': scenario(ordered({ onFail: { monitor: 'standby' } }), fail('monitor db', A, 'once')),
  'on-fail-fence': scenario(ordered({ onFail: { monitor: 'fence' } }), fail('monitor db', A, 'once')),
  'on-fail-demote': scenario(promoted({ onFail: { monitor: 'demote' } }), fail('monitor db', A, 'once')),
  'start-fails-on-one-node': scenario(group(), fail('start app', B, 'always'), move('service', B)),
  'start-fails-everywhere': scenario(
    ordered(),
    fail('start db', A, 'always'),
    fail('start db', B, 'always'),
    move('db', B),
    settle,
    repair,
    cleanup,
  ),
  'start-hangs': scenario(ordered({ hangs: 'start' }), fail('start db', B, 'hang'), until('stop db', B, move('db', B))),
  'stop-fails': scenario(group(), fail('stop app', A, 'always'), standby(A)),
  'stop-fails-and-blocks': scenario(
    ordered({ onFail: { stop: 'block' } }),
    fail('stop db', A, 'always'),
    move('db', B),
  ),
  'clone-monitor-fails': scenario(clones(), fail('monitor db', B, 'once')),
  'clone-monitor-fails-not-interleaved': scenario(
    clones({ options: { interleave: false } }),
    fail('monitor db', B, 'once'),
  ),
  'cloned-group-monitor-fails': scenario(CLONED_GROUP, fail('monitor app', A, 'once')),
  'promoted-monitor-fails': scenario(promoted(NOTIFIED), fail('monitor db', A, 'once')),
  'promote-fails': scenario(promoted({ migrationThreshold: 1 }), fail('promote db', B, 'always'), move('db', B)),
  'demote-fails': scenario(promoted(), fail('demote db', A, 'once'), standby(A)),
  'promotable-stop-fails': scenario(promoted(), fail('stop db', A, 'always'), standby(A)),
  'promotable-stop-hangs': scenario(promoted({ hangs: 'stop' }), fail('stop db', A, 'hang'), standby(A)),
};

const NODE_FAULTS = {
  'prerequisite-node-lost': scenario(CHAIN, powerOff(B)),
  'prerequisite-of-clone-lost': scenario(NOTIFIED_DEPENDENT, powerOff(B)),
  'promoted-node-lost': scenario(promoted(NOTIFIED), powerOff(A), settle, powerOn(A)),
};

const IN_FLIGHT = {
  'start-during-stop': scenario(ordered(), during('stop db', A, stop('db'), start('db'))),
  'stop-during-start': scenario(ordered(), stop('db'), settle, during('start app', A, start('db'), stop('db'))),
  'move-during-start': scenario(CHAIN, stop('app'), settle, during('start app', A, start('app'), move('db', A))),
  'unstandby-during-demote': scenario(promoted(), during('demote db', A, standby(A), unstandby(A))),
  'standby-during-promote': scenario(promoted(), during('promote db', B, move('db', B), standby(B))),
  'cleanup-during-recovery': scenario(ordered(), during('start app', A, fail('monitor db', A, 'once'), cleanup)),
  'serialized-starts': scenario(
    pair({ order: ['db', 'app'], kind: 'serialize' }),
    stop('db'),
    stop('app'),
    settle,
    during('start app', A, start('app'), start('db')),
  ),
  'node-lost-during-start': scenario(ordered(), during('start db', B, move('db', B), powerOff(B))),
  'node-lost-during-stop': scenario(CHAIN, during('stop web', A, stop('web'), powerOff(B))),
  'node-lost-during-promote': scenario(promoted(), during('promote db', B, move('db', B), powerOff(B))),
};

/** The scenarios, by the name that selects them on the command line. */
export const SCENARIOS = { ...COMMANDS, ...OPERATION_FAULTS, ...NODE_FAULTS, ...IN_FLIGHT } satisfies Record<
  string,
  Scenario
>;

export type ScenarioName = keyof typeof SCENARIOS;
