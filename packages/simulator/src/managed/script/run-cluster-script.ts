/**
 * Runs cluster scripts: a sequence of events and expectations for a whole cluster. The checkers of the random
 * simulations also apply at every step. Durations are written as `250ms` or `10s`.
 *
 * Commands:
 *
 *     nodes 3                         boots that many nodes and waits until the service runs
 *     nodes 3 off                     creates the nodes without booting them
 *     nodes 3 promotable              adds the clone `data`; the service runs where it is promoted
 *     nodes 3 sharing                 uses fabric fencing: a fenced node loses the shared disk but keeps running
 *     nodes 3 one-disk                keeps the ring daemon's files on the state disk too, so that `disk` affects both
 *     nodes 2 vm                      uses the timing profile `vm` from the first boot
 *     nodes 2 rebooting               gives the fence devices `action: reboot`
 *     nodes 2 pdu|two-pdus            adds a second fencing level; a BMC then stops responding when its host loses power
 *     nodes 2 slow-agent|late-agent   gives the fence agent a default `power_timeout` of 60 s | a default `delay` of 30 s
 *     nodes 2 witness [no-devices]    adds a witness and watchdogs; with `no-watchdog`, only a witness
 *     witness cut|down|full [1]       begins one of `WITNESS_FAULTS`, for one host or both; `witness works` ends them all
 *     record deleted|corrupt          damages the witness's record; also `foreign` and `outdated`
 *     watchdog 1 missing|0.96         removes a host's watchdog device | sets the rate of its timer and the host's clock
 *     boot 1 [10s]                    powers a host on; its ring daemon starts after the delay
 *     power off 1 | dc | all          cuts the power; `dc` means the current DC, also in other commands
 *     replace 1                       gives a node that is off a new host
 *     restore 2 [witness ...]         replaces all hosts by a new cluster from a backup; takes the options of `nodes`
 *     return                          boots the hosts that were replaced
 *     crash manager|ring 1 | all      crashes a process; a manager is restarted automatically, a ring daemon is not
 *     start ring 1                    starts a ring daemon that has exited
 *     timing 1 slow|wide-area         sets the timing of a ring daemon's next start
 *     reload 1                        makes a ring daemon apply the nodes of the current configuration
 *     managers rest 20s               sets the delay before an exited manager is restarted
 *     stall managers 1s               stalls all managers
 *     cut 1 2 3 | heal                cuts the first node's links to the others | restores all links
 *     disk 1 well|full|read-only      sets the condition of a host's state disk
 *     disk 1 hangs 5s                 blocks its writes for that long
 *     disk 1 takes 300ms              sets the duration of each write
 *     agent web stop fails|hangs 1    makes an operation on a host fail, hang or take a time (`4s`); `works` resets it
 *     launch web|all fails|works 1    makes operations on a host end before their agent runs, or reach it again
 *     launch web missing 1            removes the agent from a host, until "works"
 *     device 1 fails|works|4s         sets the result or duration of fencing a host; the power is cut halfway through
 *     device 1 answers 8s             makes the fence device cut the power promptly but reply after the delay
 *     device 1 says on|off|nothing    forces the reply to power status queries; `says so` restores true replies
 *     device 1 says never             makes power status queries time out
 *     device 1|all unreachable        makes agents retry for 20 s; `device all reachable` ends all such outages
 *     device 1 unreachable pdu-b 2    the same for one kind of device (`power` is the BMC), optionally only from one host
 *     device 1 pdu cuts 8s            applies a result or duration to the PDUs only, which otherwise take 300 ms
 *     device 1 cuts 8s                makes the fence device answer queries promptly but cut the power after the delay
 *     freeze 1 5s | hang 1 5s         stalls the whole host | stalls its processes while its kernel still answers
 *     scheduler hurries starts        removes the ordering dependencies of starts (or `promotions`) from all plans
 *     release 1 current|next          sets the release of later managers; only `next` can read a changed configuration
 *     corrupt 1 counter|lineage       makes a replica differ from the others | makes it break an invariant
 *     kill web                        crashes a resource wherever it runs
 *     ask 1 standby 2                 sends a command to a manager: standby, unstandby, move RESOURCE [NODE], cleanup,
 *                                     fence, measure 2 pdu-a, leave, announce-restart 60s, recover NODE...
 *     ask 1 invite|join 2             creates | uses an invitation that replaces the host of a node
 *     ask 1 acknowledge               tries to acknowledge every problem that the manager reports
 *     ask 1 configure KEY VALUE ...   submits a configuration: `unmanaged web`, `unmanaged all`, `unmanaged none`,
 *                                     `nodes 1 2`, `failure-timeout 30s`, `resources web backup`, `requires backup quorum`,
 *                                     `timing wide-area`, `votes 3 1 1`, `stickiness 0`, `witness 2|none|disarmed`
 *     run 5s                          advances virtual time
 *     until CONDITION [30s]           advances time until the condition holds, with a timeout (default: 60s)
 *     expect CONDITION                asserts that the condition holds now
 *     always CONDITION                asserts the condition continuously, until `no more always`
 *     repeat 20 | end                 repeats the lines between `repeat` and `end`
 *
 * Conditions:
 *
 *     settled                         every powered host is a member and has no pending work
 *     web on 2 | anywhere | nowhere   where a resource runs; `on 1,2` names several hosts
 *     data promoted 2                 where a resource is promoted
 *     power 1 2                       exactly these hosts are powered on
 *     accepted | refused              the reply to the last request
 *     outcome unknown                 the last request was answered with `NYX_CLUSTER_OUTCOME_UNKNOWN`
 *     standby 2 | no standby          which nodes are in standby
 *     witness ready                   the terms, the record and the watchdogs are as configured
 *     proposed                        a change of the terms is pending
 *     record 1 2 | none               the witness's record names exactly these nodes
 *     armed 1 | disarmed 1            the state of a host's watchdog
 *     one dc                          exactly one manager is the DC
 *     gathers below 10                no ring daemon has begun to form a ring that often since its start
 *     access 1                        the host can write to the shared disk
 *     none lost                       no event log reports a lost node
 *     unlogged service-down           no event log has an entry of that kind
 *     warning 1 CODE                  a manager's status has a warning with that code
 *     logged service-down             an event log has an entry of that kind
 *     status 1 web stopped            the state of a resource as reported by a manager
 */
import { savedCluster } from '@nyx/crm/core';
import { assert } from '@nyx/foundation';
import { Violation } from '../../checkers/checker.ts';
import { SeededRandom } from '../../world/seeded-random.ts';
import { managedCheckers, witnessCheckers } from '../checkers/all-checkers.ts';
import type { ManagedChecker, OperatorRequest } from '../checkers/checker.ts';
import { ReplacedHostsStayPassive } from '../checkers/replaced-hosts.ts';
import { SCENARIO_VERDICT_CHECKS, verdictCheckers } from '../checkers/true-verdict.ts';
import { releaseOf } from '../scenario/mixed-releases.ts';
import { DETECTION_SKEW_MS, ringScenario } from '../scenario/ring-scenario.ts';
import { corrupt } from '../world/corruption.ts';
import { reloadRing, SLOW_TIMINGS, setTiming, shareStateDisks } from '../world/differing-settings.ts';
import { DATA, type DocumentTerms, documentOf, nameOfNode, SERVICE_MEMBERS, WITNESS } from '../world/documents.ts';
import { ManagedCluster } from '../world/managed-cluster.ts';
import type { ManagedHost } from '../world/managed-host.ts';
import { type ReplacedHost, replaceHost, restoreHost } from '../world/replaced-host.ts';
import type { DiskCondition, StateDisk } from '../world/state-disk.ts';
import { type RecordDamage, WITNESS_FAULTS } from '../world/witness-stores.ts';
import { conditionOf } from './conditions.ts';
import { durationOf } from './duration.ts';
import { commandOf } from './requests.ts';
import { parseFenceRun, ScriptedBehavior } from './scripted-behavior.ts';

const AGENT_VERSIONS = new Map([
  ['slow-agent', { powerTimeoutS: 60, delayS: 0 }],
  ['late-agent', { powerTimeoutS: 20, delayS: 30 }],
]);

const TIMEOUT_MS = 60_000;
const LOOK_MS = 20;
const STICKINESS = 100;

/** Runs a cluster script. Throws a {@link Violation} if a property or an expectation fails. */
export function runClusterScript(
  text: string,
  onTrace: (line: string) => void = () => {},
  moreCheckers: readonly ManagedChecker[] = [],
): void {
  const script = new ClusterScript(onTrace, moreCheckers);
  for (const command of commandsOf(text)) script.execute(command);
  script.rest();
}

/** Returns the script's commands in execution order, with comments removed and `repeat` blocks expanded. */
function commandsOf(text: string): readonly string[] {
  const commands: string[] = [];
  let repeated: { readonly count: number; readonly from: number } | null = null;
  for (const line of text.split('\n')) {
    const command = line.split('#')[0]?.trim() ?? '';
    const [, count] = /^repeat (\d+)$/.exec(command) ?? [];
    if (count !== undefined) repeated = { count: Number(count), from: commands.length };
    else if (command === 'end' && repeated !== null) {
      const block = commands.splice(repeated.from);
      for (let time = 0; time < repeated.count; time++) commands.push(...block);
    } else if (command !== '') commands.push(command);
  }
  return commands;
}

class ClusterScript {
  readonly #behavior = new ScriptedBehavior();
  readonly #moreCheckers: readonly ManagedChecker[];
  readonly #onTrace: (line: string) => void;
  readonly #oldHosts: ReplacedHost[] = [];
  #cluster: ManagedCluster | null = null;
  #terms: DocumentTerms | null = null;
  #latest: OperatorRequest | null = null;
  #always: readonly string[] = [];

  constructor(onTrace: (line: string) => void, moreCheckers: readonly ManagedChecker[]) {
    this.#moreCheckers = moreCheckers;
    this.#onTrace = onTrace;
  }

  execute(command: string): void {
    this.#onTrace(`> ${command}`);
    const [verb = '', ...words] = command.split(/\s+/);
    const last = durationOf(words.at(-1));
    if (verb === 'nodes') this.#begin(words);
    else if (verb === 'run') this.#run(last ?? 0);
    else if (verb === 'until')
      this.#until(words.slice(0, last === null ? undefined : -1).join(' '), last ?? TIMEOUT_MS);
    else if (verb === 'expect') this.#expect(words.join(' '));
    else if (verb === 'always') this.#always = [...this.#always, words.join(' ')];
    else if (command === 'no more always') this.#always = [];
    else if (verb === 'replace') this.#replace(words[0]);
    else if (verb === 'restore') this.#restore(words);
    else if (verb === 'return') for (const old of this.#oldHosts) old.boot(old.own);
    else if (verb === 'reload') this.#hosts(words[0]).forEach(reloadRing);
    else if (verb === 'timing') this.#setTiming(words);
    else if (verb === 'witness') this.#setWitness(words);
    else if (verb === 'record') this.#present.witness.damage(words[0] as RecordDamage);
    else this.#act(this.#present, verb, words);
  }

  /** Ends the script. If the cluster is complete and settled, also runs the checkers' final checks. */
  rest(): void {
    if (this.#present.hosts.every(({ answers }) => answers) && this.#wrong('settled') === null) this.#present.rest();
  }

  get #present(): ManagedCluster {
    assert(this.#cluster, 'a script begins with a "nodes" line');
    return this.#cluster;
  }

  #begin([count = '', ...options]: readonly string[], site?: ManagedCluster): void {
    const ids = Array.from({ length: Number(count) }, (_, index) => index + 1);
    const isVm = options.includes('vm');
    const witness = isVm ? { ...WITNESS, watchdogMs: 120_000 } : WITNESS;
    const terms: DocumentTerms = {
      ...(isVm && { settings: [{ document: 'timing: vm' }] }),
      nodes: ids,
      resources: options.includes('promotable') ? [...SERVICE_MEMBERS, DATA] : SERVICE_MEMBERS,
      stickiness: STICKINESS,
      variants: {},
      unmanaged: [],
      failureTimeout: '1h',
      fencing: options.includes('sharing') ? 'disk' : options.includes('no-devices') ? 'none' : 'devices',
      ...(options.includes('witness') && {
        witness: options.includes('no-watchdog') ? { ...WITNESS, watchdogMs: null } : witness,
      }),
      ...(options.includes('pdu') && { levels: { pdus: 1 } }),
      ...(options.includes('two-pdus') && { levels: { pdus: 2 } }),
      fenceAction: options.includes('rebooting') ? 'reboot' : 'off',
    };
    const version = options.map((option) => AGENT_VERSIONS.get(option)).find(Boolean);
    const cluster: ManagedCluster = new ManagedCluster(
      {
        ring: {
          ...ringScenario(ids.length),
          ...(isVm && {
            timing: SLOW_TIMINGS.vm.ring,
            modeledLinks: SLOW_TIMINGS.vm.links,
          }),
        },
        document: documentOf(terms),
        noticesDeaths: true,
        clockSkewMaxMs: 0,
        hasOtherNetwork: false,
        bmcsDieWithHosts: terms.levels !== undefined,
        ...(version && { fenceAgents: Object.fromEntries(terms.nodes.map((id) => [nameOfNode(id), version])) }),
        detectionSkewMs: DETECTION_SKEW_MS,
        ...(site && { site }),
      },
      this.#behavior,
      new SeededRandom('script'),
      (words) => this.#onTrace(`${(cluster.queue.nowMs / 1000).toFixed(3).padStart(9)} ${words}`),
    );
    const optional = [...witnessCheckers(cluster), ...verdictCheckers(cluster, SCENARIO_VERDICT_CHECKS)];
    for (const checker of [...managedCheckers(cluster), ...optional, ...this.#moreCheckers])
      cluster.addChecker(checker);
    this.#cluster = cluster;
    this.#terms = terms;
    if (isVm) this.#setTiming(['all', 'vm']);
    if (options.includes('one-disk')) shareStateDisks(cluster);
    if (options.includes('off')) return;
    for (const host of cluster.hosts) cluster.boot(host);
    if (terms.witness) this.#until('witness ready', TIMEOUT_MS);
    this.#until('settled', TIMEOUT_MS);
    this.#expect('web anywhere');
  }

  #replace(word: string | undefined): void {
    for (const host of this.#hosts(word)) {
      const old = replaceHost(this.#present, host, new SeededRandom(`old ${host.name}`));
      old.addChecker(new ReplacedHostsStayPassive());
      this.#oldHosts.push(old);
    }
  }

  /** The restored cluster has a lineage of its own, and so gets new checkers. Its hosts are off. */
  #restore(options: readonly string[]): void {
    const site = this.#present;
    const state = site.hosts[0]?.disk.read();
    assert(state, 'the first host has no state to back up');
    this.#replace('all');
    this.#begin([...options, 'off'], site);
    for (const host of this.#present.hosts)
      restoreHost(this.#present, host, savedCluster(state, []), new SeededRandom(host.name));
  }

  #hosts(word: string | undefined): readonly ManagedHost[] {
    const { hosts } = this.#present;
    if (word === 'all') return hosts;
    if (word === 'dc') return hosts.filter(({ manager }) => manager?.core.status().manager.state === 'dc');
    const host = hosts.find(({ id }) => id === Number(word));
    assert(host, `unknown node ${word}; use a node number, "all" or "dc"`);
    return [host];
  }

  #act(cluster: ManagedCluster, verb: string, words: readonly string[]): void {
    const [first = '', second = '', third = ''] = words;
    const node = nameOfNode(Number(words.at(-1)));
    switch (verb) {
      case 'boot':
        for (const host of this.#hosts(first)) cluster.boot(host, durationOf(second) ?? 0);
        return;
      case 'power':
        for (const host of this.#hosts(second)) cluster.cutPower(host, 'script command');
        return;
      case 'crash':
        for (const host of this.#hosts(second)) this.#crash(first, host);
        return;
      case 'start':
        for (const host of this.#hosts(second)) cluster.startRing(host);
        return;
      case 'managers':
        this.#behavior.restMs = durationOf(second) ?? 0;
        return;
      case 'stall':
        for (const { manager } of cluster.hosts) manager?.stall(durationOf(second) ?? 0);
        return;
      case 'cut':
      case 'heal':
        return this.#cut(cluster, words.map(Number));
      case 'disk':
        for (const { disk } of this.#hosts(first)) this.#treat(disk, second, durationOf(third) ?? 0);
        return;
      case 'scheduler':
        cluster.unorderedAction = second === 'starts' ? 'start' : 'promote';
        return;
      case 'agent':
        if (third === 'works') this.#behavior.agents.delete(`${first} ${second} ${node}`);
        else this.#behavior.agents.set(`${first} ${second} ${node}`, durationOf(third) ?? (third as 'fails' | 'hangs'));
        return;
      case 'launch':
        cluster.host(node).unlaunchable[second === 'fails' ? 'add' : 'delete'](first);
        cluster.host(node).missingAgents[second === 'missing' ? 'add' : 'delete'](first);
        return;
      case 'device':
        return this.#setDevice(cluster, words);
      case 'freeze':
      case 'hang':
        for (const host of this.#hosts(first)) cluster.stall(host, durationOf(second) ?? 0, verb === 'hang');
        return;
      case 'kill':
        for (const { agents } of cluster.hosts) agents?.crashResource(first);
        return;
      case 'ask':
        return this.#ask(cluster, words);
      default:
        for (const host of this.#hosts(first)) this.#alter(host, verb, second);
    }
  }

  #alter(host: ManagedHost, verb: string, how: string): void {
    if (verb === 'corrupt') return corrupt(this.#present, host, how);
    if (verb === 'watchdog') {
      Object.assign(host.watchdog, how === 'missing' ? { isMissing: true } : { clockRate: Number(how) });
      return;
    }
    assert(verb === 'release', `unknown script command: ${verb}`);
    host.release = releaseOf(how === 'next' ? 'next' : 'current', ({ defaults }) => defaults.stickiness > STICKINESS);
  }

  #setWitness([word, node]: readonly string[]): void {
    const { witness } = this.#present;
    if (word === 'works') return witness.repair();
    const fault = WITNESS_FAULTS.find((each) => each === word);
    assert(fault, `unknown fault of the witness: ${word}`);
    witness.fail(fault, node ? nameOfNode(Number(node)) : null);
  }

  #setTiming([nodes, name = '']: readonly string[]): void {
    assert(name in SLOW_TIMINGS, `unknown timing: ${name}`);
    for (const host of this.#hosts(nodes))
      setTiming(this.#present, host, SLOW_TIMINGS[name as keyof typeof SLOW_TIMINGS]);
  }

  #setDevice({ devices }: ManagedCluster, [node = '', ...words]: readonly string[]): void {
    const [first, second = '', from] = words;
    const name = nameOfNode(Number(node));
    if (first === 'says') this.#teach(node, second);
    else if (first === 'unreachable')
      devices.disconnect(from ? nameOfNode(Number(from)) : null, node === 'all' ? null : name, second);
    else if (first === 'pdu') this.#behavior.pdus.set(name, parseFenceRun(words.slice(1)));
    else if (first === 'reachable') devices.reconnectAll();
    else if (first === 'works') this.#behavior.devices.delete(name);
    else this.#behavior.devices.set(name, parseFenceRun(words));
  }

  #teach(nodes: string, word: string): void {
    for (const { name } of this.#hosts(nodes)) {
      if (word === 'off') this.#behavior.calledOff.add(name);
      if (word === 'so') this.#behavior.words.delete(name);
      else this.#behavior.words.set(name, word as 'on' | 'off' | 'nothing' | 'never');
    }
  }

  #treat(disk: StateDisk, what: string, durationMs: number): void {
    disk.hungUntilMs = this.#present.queue.nowMs + (what === 'hangs' ? durationMs : 0);
    if (what === 'takes') disk.flushMs = [durationMs, durationMs];
    else if (what !== 'hangs') disk.condition = what as DiskCondition;
  }

  #crash(what: string, host: ManagedHost): void {
    if (what === 'ring') this.#present.crashRing(host);
    else this.#present.crashManager(host);
  }

  /** Cuts the links between the first node and each of the others. Without nodes, restores all links. */
  #cut({ ring, hosts }: ManagedCluster, [first, ...others]: readonly number[]): void {
    if (first === undefined) ring.network.healAll();
    for (const left of hosts) {
      for (const right of hosts) {
        const isCut = left.id === first && others.includes(right.id);
        if (!isCut) continue;
        ring.network.cut(left.id, right.id, 0);
        ring.network.cut(right.id, left.id, 0);
      }
    }
  }

  #ask(cluster: ManagedCluster, [asked, ...words]: readonly string[]): void {
    assert(this.#terms, 'a script begins with a "nodes" line');
    if (words[0] === 'acknowledge') return this.#acknowledge(cluster, asked);
    const { command, terms } = commandOf(words, this.#terms);
    this.#terms = terms;
    for (const host of this.#hosts(asked)) this.#latest = cluster.ask(host, command);
  }

  #acknowledge(cluster: ManagedCluster, asked: string | undefined): void {
    for (const host of this.#hosts(asked))
      for (const { id, summary } of host.manager?.core.status().verdict.problems ?? [])
        this.#latest = cluster.ask(host, { type: 'acknowledge', id, summary }, 'known');
  }

  #run(durationMs: number): void {
    const { queue } = this.#present;
    const endMs = queue.nowMs + durationMs;
    while (queue.nowMs < endMs) {
      const untilMs = Math.min(endMs, queue.nowMs + LOOK_MS);
      while (queue.runNext(untilMs));
      for (const words of this.#always) this.#expect(words);
    }
  }

  #until(words: string, timeoutMs: number): void {
    const { queue } = this.#present;
    const endMs = queue.nowMs + timeoutMs;
    while (this.#wrong(words) !== null && queue.nowMs < endMs) this.#run(LOOK_MS);
    this.#expect(words);
  }

  #expect(words: string): void {
    const wrong = this.#wrong(words);
    if (wrong !== null) throw new Violation('the expectations of the script hold', `expected "${words}", but ${wrong}`);
  }

  #wrong(words: string): string | null {
    return conditionOf(this.#present, this.#latest, words);
  }
}
