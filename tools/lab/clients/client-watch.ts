/**
 * Monitors the service from the client machine, and prints one line for each valid response or error:
 *
 *     P AT          a ping reply arrived
 *     H AT NODE     an HTTP response arrived from NODE
 *     E MESSAGE     an error prevents monitoring
 *
 * AT is wall-clock time in milliseconds since the epoch, so it stays comparable with the times of other processes even
 * if the clock is set. A ping is sent every 16 ms. An HTTP request is sent every 10 ms on a new connection, without
 * waiting for earlier requests. A valid response has status 200 and names the same node in its header and its body.
 */
import { spawn } from 'node:child_process';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

const INTERVAL_MS = 10;
/**
 * In practice `ping` turns this interval into 16 ms. Below 10 ms it busy-waits and takes half a CPU from the nodes
 * being measured.
 */
const PING_INTERVAL_S = '0.011';
/** Requests are abandoned after this time. With a longer timeout, a long outage would exhaust the client's sockets. */
const REQUEST_TIMEOUT_MS = 5_000;
const ANSWER_CHARACTERS_MAX = 16_384;

const address = process.argv[2] ?? '';
const say = (line: string): void => void process.stdout.write(`${line}\n`);

/** Returns the node named in a complete HTTP response, or null if the response is invalid. */
function nodeNamedBy(answer: string): string | null {
  const end = answer.indexOf('\r\n\r\n');
  if (end === -1 || !/^HTTP\/1\.[01] 200 /.test(answer)) return null;
  const named = /^x-nyx-node: *(\S+)\r?$/im.exec(answer.slice(0, end))?.[1];
  return named !== undefined && answer.slice(end).includes(named) ? named : null;
}

function requestPage(): void {
  const socket = connect({ host: address, port: 80 });
  let answer = '';
  const timeout = setTimeout(() => socket.destroy(), REQUEST_TIMEOUT_MS);
  socket.setNoDelay(true);
  socket.on('connect', () => socket.write(`GET / HTTP/1.0\r\nHost: ${address}\r\n\r\n`));
  socket.on('data', (chunk) => {
    answer += chunk;
    if (answer.length > ANSWER_CHARACTERS_MAX) socket.destroy();
  });
  socket.on('end', () => {
    const node = nodeNamedBy(answer);
    if (node !== null) say(`H ${Date.now()} ${node}`);
  });
  socket.on('error', () => {});
  socket.on('close', () => clearTimeout(timeout));
}

function watchPings(): void {
  const ping = spawn('ping', ['-n', '-D', '-i', PING_INTERVAL_S, address], {
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  createInterface({ input: ping.stdout }).on('line', (line) => {
    const received = /^\[(\d+\.\d+)\] \d+ bytes from .* time=/.exec(line)?.[1];
    if (received !== undefined) say(`P ${(Number(received) * 1000).toFixed(1)}`);
  });
  ping.on('error', (error) => say(`E could not start ping: ${error.message}`));
  ping.on('exit', (status) => say(`E ping exited with status ${status}`));
  process.on('exit', () => ping.kill('SIGKILL'));
}

// The parent process stops this program by closing its stdin.
process.stdin.on('end', () => process.exit(0)).on('error', () => process.exit(0));
process.stdin.resume();
for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => process.exit(0));
process.stdout.on('error', () => process.exit(0));
watchPings();
setInterval(requestPage, INTERVAL_MS);
