/**
 * The lab controller: the process that creates the virtual switch, powers machines on and off, and applies network
 * faults. It runs in the lab's namespaces as a child of the keeper (`machine/keeper.sh`).
 *
 * It listens on two sockets: `control` for the lab's command line, and `power/socket`, which acts as a BMC that all
 * nodes can reach. It also proxies each node's REST API to a socket in the lab directory, so that API requests need no
 * new process.
 */
import { readFileSync, rmSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { connect, createServer as createSocketServer, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { NyxError } from '@nyx/foundation';
import type { LabErrorReply, LabOutcome, LabRequest, LabSpecification, LabStatus } from '../contract.ts';
import { LabDirectory } from '../lab-directory.ts';
import { machinesOf } from '../topology.ts';
import { type Fault, faultsBetween, withFaults } from './faults.ts';
import { RunningMachine } from './running-machine.ts';
import { applyFaults, cutFor, makeBridges, portsUp } from './switchboard.ts';

class Controller {
  readonly #directory: LabDirectory;
  readonly #specification: LabSpecification;
  readonly #machines: readonly RunningMachine[];
  #faults: readonly Fault[] = [];
  readonly #deadBmcs = new Set<string>();
  /** The PDU outlets that are switched off, each as `PDU/NODE`. */
  readonly #outletsOff = new Set<string>();
  #fencingWorks = true;
  #powerAnswersAfterMs = 0;
  #powerSaysOn = false;

  constructor(directory: LabDirectory, specification: LabSpecification) {
    this.#directory = directory;
    this.#specification = specification;
    this.#machines = machinesOf(specification.nodes).map(
      (machine) => new RunningMachine(machine, directory, specification),
    );
  }

  async begin(): Promise<void> {
    await makeBridges();
    await this.#changeFaults([]);
    await this.#listen(this.#directory.powerSocket, (request, response) => this.#answerPower(request, response));
    for (const machine of this.#machines.filter(({ machine: { kind } }) => kind === 'node')) {
      createSocketServer((connection) => this.#passOn(machine, connection)).listen(
        this.#directory.apiSocketOf(machine.machine.name),
      );
    }
    await this.#listen(this.#directory.controlSocket, (request, response) => this.#answerControl(request, response));
  }

  #listen(path: string, answer: (request: IncomingMessage, response: ServerResponse) => Promise<void>): Promise<void> {
    rmSync(path, { force: true });
    const server = createServer((request, response) => {
      answer(request, response).catch((error: unknown) => {
        const reply = errorReplyOf(error);
        if (response.headersSent) return void console.error(reply.message);
        response.writeHead(409, { 'content-type': 'application/json' }).end(JSON.stringify(reply));
      });
    });
    server.requestTimeout = 0;
    return new Promise((resolve) => server.listen(path, resolve));
  }

  #find(name: string): RunningMachine {
    const found = this.#machines.find(({ machine }) => machine.name === name);
    if (found) return found;
    const names = this.#machines.map(({ machine }) => machine.name).join(', ');
    throw new NyxError('NYX_LAB_UNKNOWN_NODE', `unknown machine ${name}; this lab has ${names}`);
  }

  async #changeFaults(faults: readonly Fault[]): Promise<void> {
    await applyFaults(
      faults,
      this.#machines.map(({ machine }) => machine),
    );
    this.#faults = faults;
  }

  async #status(): Promise<LabStatus> {
    const up = await portsUp();
    return {
      up: true,
      directory: this.#directory.path,
      mode: this.#specification.mode,
      missing: this.#specification.missing,
      machines: this.#machines.map((machine) => machine.status(up)),
      faults: this.#faults,
      fencing: this.#fencingWorks ? 'working' : 'broken',
    };
  }

  /** Handles a {@link LabRequest} in the request body and responds with its outcome. */
  async #answerControl(request: IncomingMessage, response: ServerResponse): Promise<void> {
    let body = '';
    for await (const chunk of request) body += chunk;
    const outcome = await this.#carryOut(JSON.parse(body) as LabRequest);
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(outcome));
  }

  async #carryOut(request: LabRequest): Promise<LabOutcome | LabStatus> {
    switch (request.command) {
      case 'status':
        return this.#status();
      case 'boot':
        await Promise.all(this.#machines.map((machine) => machine.switchOn()));
        return outcome(`booted ${this.#machines.length} machines`);
      case 'kill': {
        const machine = this.#find(request.node);
        return { done: `powered off ${request.node}`, atMs: await machine.cutPower() };
      }
      case 'start':
        await this.#find(request.node).switchOn();
        return outcome(`started ${request.node}`);
      case 'stop':
        if (!(await this.#find(request.node).shutDownGracefully(request.timeoutMs))) {
          const seconds = request.timeoutMs / 1000;
          throw new NyxError('NYX_LAB_STOP_TIMED_OUT', `${request.node} did not shut down within ${seconds} s`);
        }
        return outcome(`stopped ${request.node}`);
      case 'pause':
        this.#find(request.node).pause();
        return outcome(`paused ${request.node}`);
      case 'resume':
        this.#find(request.node).resume();
        return outcome(`resumed ${request.node}`);
      case 'fault': {
        const { node, peer, networks, percent, oneWay } = request;
        for (const name of [node, ...(peer === null ? [] : [peer])]) this.#find(name);
        await this.#changeFaults(withFaults(this.#faults, faultsBetween(node, peer, networks, percent, oneWay)));
        return outcome(describe(request));
      }
      case 'disk':
        await this.#find(request.node).systemDisk.enter(request.state);
        return outcome(`the system disk of ${request.node} is ${request.state}`);
      case 'limit':
        await this.#find(request.node).limit(request);
        return outcome(`limited the memory and the disk of ${request.node}`);
      case 'timed-cut':
        await cutFor(this.#find(request.node).machine, request.networks, request.durationMs);
        return outcome(`cut ${request.node} for ${request.durationMs} ms`);
      case 'heal':
        await this.#changeFaults([]);
        this.#deadBmcs.clear();
        return outcome('removed all network faults');
      case 'kill-bmc':
        this.#deadBmcs.add(request.node);
        return outcome(`the BMC of ${request.node} no longer responds`);
      case 'fencing':
        this.#fencingWorks = request.works;
        return outcome(request.works ? 'fencing works again' : 'fencing will fail from now on');
      case 'power-answers':
        this.#powerAnswersAfterMs = request.afterMs;
        this.#powerSaysOn = request.saysOn === true;
        return outcome(`the power controller now responds after ${request.afterMs} ms`);
    }
  }

  /** Handles a request from the fence agent. Responses are plain text, so that a shell script can use them. */
  async #answerPower(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [, device = '', name, action] = (request.url ?? '').split('/');
    const outlet = device.startsWith('pdu-') ? `${device}/${name}` : null;
    if (outlet === null && this.#deadBmcs.has(name ?? '')) return;
    const earliest = pause(this.#powerAnswersAfterMs);
    const say = async (status: number, text: string): Promise<void> => {
      await earliest;
      response.writeHead(status, { 'content-type': 'text/plain' }).end(`${text}\n`);
    };
    if (!this.#fencingWorks)
      return say(503, 'the power controller is disabled (enable it with: pnpm lab repair-fencing)');
    if (name === undefined) {
      const nodes = this.#machines.filter(({ machine }) => machine.kind === 'node');
      return say(200, nodes.map(({ machine }) => `${machine.name},${machine.id}`).join('\n'));
    }
    const machine = this.#machines.find((each) => each.machine.name === name && each.machine.kind === 'node');
    if (!machine) return say(404, `unknown plug ${name}`);
    if (request.method === 'GET') {
      const isOff = (await machine.isCut()) || machine.isSeenOff(await portsUp());
      // An outlet stays on when the host behind it dies.
      const saysOn = this.#powerSaysOn || (outlet !== null && !this.#outletsOff.has(outlet));
      return say(200, isOff && !saysOn ? 'OFF' : 'ON');
    }
    if (outlet !== null) this.#outletsOff[action === 'off' ? 'add' : 'delete'](outlet);
    if (action === 'on') {
      // Two PDUs switch the host on at the same moment.
      if (machine.power === 'off')
        await machine.switchOn().catch((error: unknown) => {
          if (!(error instanceof NyxError && error.code === 'NYX_LAB_NODE_ON')) throw error;
        });
      return say(200, `${name} is on`);
    }
    if (action !== 'off' && action !== 'reboot') return say(404, `unknown action ${action}`);
    await machine.cutPower();
    if (!machine.isSeenOff(await portsUp())) return say(500, `could not verify that ${name} is off`);
    await say(200, `${name} is off: its ports are down and all its processes have exited`);
    if (action === 'reboot') await machine.switchOn();
  }

  /** Proxies a connection from the node's socket in the lab directory to the node's REST API socket. */
  #passOn(machine: RunningMachine, connection: Socket): void {
    connection.on('error', () => {});
    if (machine.pid === null) return void connection.destroy();
    const onward = connect(`/proc/${machine.pid}/root/run/nyx/api.sock`);
    onward.on('error', () => connection.destroy());
    // The end of a long response may still be waiting to be sent.
    onward.on('close', () => connection.destroySoon());
    connection.on('close', () => onward.destroy());
    onward.pipe(connection).pipe(onward);
  }
}

const outcome = (done: string): LabOutcome => ({ done, atMs: Date.now() });

function describe(request: Extract<LabRequest, { command: 'fault' }>): string {
  const { node, peer, networks, percent, oneWay } = request;
  const where = networks.join(' and ');
  const whose = oneWay
    ? `traffic from ${node} to ${peer ?? 'all machines'}`
    : `traffic between ${node} and ${peer ?? 'all machines'}`;
  return percent >= 100 ? `dropping all ${whose} on ${where}` : `dropping ${percent} % of ${whose} on ${where}`;
}

function errorReplyOf(error: unknown): LabErrorReply {
  if (error instanceof NyxError) return { code: error.code, message: error.message, remedy: error.remedy };
  return {
    code: 'NYX_LAB_COMMAND_FAILED',
    message: String(error),
    remedy: 'See logs/controller.log in the lab directory.',
  };
}

const directory = new LabDirectory(process.argv[2] ?? '');
const controller = new Controller(
  directory,
  JSON.parse(readFileSync(directory.specificationFile, 'utf8')) as LabSpecification,
);
process.on('SIGTERM', () => process.exit(0));
if (process.env.NYX_LAB_OWNED === 'yes') {
  // The owning process holds the other end of stdin. When that process exits for any reason, the lab shuts down too.
  process.stdin.on('end', () => process.exit(0)).on('error', () => process.exit(0));
  process.stdin.resume();
}
await controller.begin();
