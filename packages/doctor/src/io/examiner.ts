/**
 * Runs the checks on all hosts: multicasts a request to a dedicated process group and collects a reply from each
 * member.
 *
 * The group is separate from the manager's, so nothing here enters the replicated state, and a node that cannot join
 * the manager's group can still be checked. Messages are totally ordered, so all members receive the request at about
 * the same moment. That moment is used to compare their clocks.
 */

import { isDeepStrictEqual } from 'node:util';
import { type ClusterConfiguration, readConfiguration } from '@nyx/config';
import type {
  DeviceTest,
  Doctor,
  Examination,
  FailoverTestResult,
  HealthProblem,
  NodeProblem,
  StandbyCheck,
  TestReport,
  WitnessStatus,
} from '@nyx/contract';
import { type Log, t, type WallClock, within } from '@nyx/foundation';
import type { GroupHandle, RingClient } from '@nyx/membership/client';
import { GroupSurvey } from '@nyx/membership/survey';
import { type Static, Type } from 'typebox';
import { deviceReport, deviceTest } from '../core/device-report.ts';
import { HostFacts } from '../core/facts.ts';
import type { Examined, ExaminedHost, SilentNode } from '../core/finding-kind.ts';
import { judge } from '../core/findings.ts';
import type { OperationEvent } from '../core/stop-time.ts';
import { collectHostFacts, deviceAnswers, type HostCheckContext, type Intent } from './collect-host-facts.ts';

export const DOCTOR_GROUP = 'nyx.doctor';
/** How long to wait for all hosts to reply. It exceeds the timeout of any single check on a host. */
const ANSWERS_LIMIT_MS = 30_000;
const RING_LIMIT_MS = 5000;

/** With `device`, each host only queries that fence device. The other checks can take many seconds. */
const Question = Type.Object({ device: Type.Optional(Type.String()) });
const Answer = Type.Object({
  /** The wall-clock time at which the request arrived. */
  clockMs: Type.Number(),
  facts: Type.Union([
    HostFacts,
    Type.Object({ devices: HostFacts.properties.devices }, { additionalProperties: false }),
  ]),
});
/** The replies, by node ID. */
type Answers = Map<number, Pick<ExaminedHost, 'facts' | 'clockMs'>>;

export interface ExaminerOptions {
  readonly ring: RingClient;
  readonly look: Omit<HostCheckContext, 'ringStatus'>;
  /** Returns the current configuration text, or the initial one if the cluster has not been created yet. */
  readonly document: () => string;
  readonly lastFailoverTest: () => FailoverTestResult | null;
  readonly unmeasuredDevices: () => readonly string[];
  /** Called for each fence device that passed an examination, so that the status does not go on calling it failing. */
  readonly onDevicePassed: (test: DeviceTest) => void;
  readonly witnessNodes?: () => WitnessStatus['nodes'] | undefined;
  readonly answeringPeers?: () => readonly string[];
  readonly problems?: () => readonly HealthProblem[];
  /** The managed resources that are started, or none while the cluster is changing. */
  readonly placement?: () => NonNullable<Examined['placement']>;
  readonly events?: () => readonly OperationEvent[];
  /** Both look now, because the status can be minutes behind. */
  readonly checkStandby?: () => Promise<readonly StandbyCheck[]>;
  readonly compareFiles?: () => Promise<readonly NodeProblem[]>;
  readonly wallClock: WallClock;
  readonly log: Log;
}

/** Parses a configuration without host-specific checks, which each host runs for itself. */
export function intentOf(document: string): Intent {
  const reading = document === '' ? null : readConfiguration(document, t`the configuration`, {});
  return { document, configuration: reading?.ok ? reading.configuration : null };
}

export class Examiner implements Doctor {
  readonly #options: ExaminerOptions;
  readonly #survey: GroupSurvey<typeof Question, typeof Answer>;
  #looking: Promise<HostFacts> | null = null;
  #read = intentOf('');
  /** The tests in progress, by device and configuration. Requests share them, because a BMC allows only a few sessions. */
  readonly #testing = new Map<string, Promise<ReadonlyMap<number, Static<typeof Answer>>>>();
  #examination: Promise<Examination> | null = null;

  private constructor(options: ExaminerOptions, group: GroupHandle) {
    this.#options = options;
    this.#survey = new GroupSurvey(group, {
      command: 'nyxctl doctor',
      question: Question,
      answer: Answer,
      respond: async ({ device }) => ({
        clockMs: options.wallClock.epochMs(),
        facts:
          device === undefined
            ? await this.#look()
            : { devices: await deviceAnswers(options.look, this.configuration(), device) },
      }),
      log: options.log,
    });
  }

  /** Joins the process group and starts replying to requests. Rejects if the ring connection is lost. */
  static async begin(options: ExaminerOptions): Promise<Examiner> {
    return new Examiner(options, await options.ring.join(DOCTOR_GROUP));
  }

  /** Returns the configuration that the hosts are checked against, or `null` if it is invalid. */
  configuration(): ClusterConfiguration | null {
    return this.#intent().configuration;
  }

  /** Returns the parsed configuration, cached until its text changes. */
  #intent(): Intent {
    const document = this.#options.document();
    if (this.#read.document !== document) this.#read = intentOf(document);
    return this.#read;
  }

  examine(): Promise<Examination> {
    this.#examination ??= this.#examine().finally(() => {
      this.#examination = null;
    });
    return this.#examination;
  }

  /**
   * Has all hosts query one fence device, and returns the result as a report for the operator and as a record for the
   * cluster. Never rejects.
   */
  async testDevice(
    device: string,
    targets: readonly string[],
  ): Promise<{ readonly report: TestReport; readonly test: DeviceTest | null }> {
    const key = `${device}\n${this.#intent().document}`;
    const asked =
      this.#testing.get(key) ?? this.#survey.ask({ device }, ANSWERS_LIMIT_MS).finally(() => this.#testing.delete(key));
    this.#testing.set(key, asked);
    const answers = await asked;
    const configuration = this.configuration();
    const hosts = (configuration?.nodes ?? []).flatMap(({ id, name }) => {
      const facts = answers.get(id)?.facts;
      return facts ? [{ node: name, facts }] : [];
    });
    return {
      report: deviceReport(device, targets, hosts, configuration),
      test: deviceTest(device, targets, hosts),
    };
  }

  async #askHosts(): Promise<readonly ExaminedHost[]> {
    const asked = this.#survey.ask({}, ANSWERS_LIMIT_MS);
    // A network that drops large packets also blocks the replies, including this node's own. Collect the local facts
    // directly, so that this node can still report the problem.
    const own = this.#look();
    const answers: Answers = new Map();
    for (const [id, { facts, clockMs }] of await asked) if ('hostName' in facts) answers.set(id, { facts, clockMs });
    const { node } = this.#survey;
    if (!answers.has(node)) answers.set(node, { facts: await own, clockMs: null });
    return hostsOf(answers, this.configuration());
  }

  async #examine(): Promise<Examination> {
    const { ring, lastFailoverTest, unmeasuredDevices, witnessNodes, problems, events, wallClock, look } =
      this.#options;
    const placedBefore = this.#options.placement?.() ?? [];
    const { checkStandby, compareFiles } = this.#options;
    const [hosts, standbyChecks, fileProblems] = await Promise.all([
      this.#askHosts(),
      checkStandby?.(),
      compareFiles?.(),
    ]);
    const configuration = this.configuration();
    for (const { id, targets } of configuration?.fencing.devices ?? []) {
      const test = deviceTest(id, targets, hosts);
      if (test?.failedFor.length === 0) this.#options.onDevicePassed(test);
    }
    const status = await within(ring.status(), RING_LIMIT_MS);
    const present = new Set(status?.membership.configuration.members.map(({ name }): string => name));
    const silent = (configuration?.nodes ?? [])
      .filter(({ name }) => !hosts.some(({ node }) => node === name))
      .map(({ name }): SilentNode => ({ node: name, how: present.has(name) ? 'mute' : 'absent' }));
    return {
      at: new Date(wallClock.epochMs()).toISOString(),
      seenBy: status?.membership.self.name ?? look.host.hostName,
      nodes: hosts.map(({ node }) => node),
      ...judge({
        configuration,
        hosts,
        silent,
        answeringPeers: this.#options.answeringPeers?.(),
        lastFailoverTest: lastFailoverTest(),
        unmeasuredDevices: unmeasuredDevices(),
        witnessNodes: witnessNodes?.(),
        problems: problems?.(),
        standbyChecks,
        fileProblems,
        placement: this.#options
          .placement?.()
          .filter((now) => placedBefore.some((each) => isDeepStrictEqual(each, now))),
        events: configuration?.witness && events?.(),
      }),
    };
  }

  #look(): Promise<HostFacts> {
    const { look, ring } = this.#options;
    this.#looking ??= collectHostFacts({ ...look, ringStatus: () => ring.status() }, this.#intent()).finally(() => {
      this.#looking = null;
    });
    return this.#looking;
  }
}

/** Returns the replies in the order of the configuration's node list. */
function hostsOf(answers: Answers, configuration: ClusterConfiguration | null): readonly ExaminedHost[] {
  const order = configuration?.nodes.map(({ id }): number => id) ?? [];
  return [...answers]
    .toSorted(([one], [other]) => order.indexOf(one) - order.indexOf(other))
    .map(([id, { facts, clockMs }]) => {
      const node = configuration?.nodes.find((each) => each.id === id)?.name ?? facts.hostName;
      return { node, facts, clockMs };
    });
}
