/**
 * Runs on the lab's client machine and forwards connections from a Unix socket to a TCP address, until stdin is closed.
 * Arguments: `SOCKET HOST PORT`.
 */
import { connect, createServer } from 'node:net';

const [path = '', host = '', port = ''] = process.argv.slice(2);
createServer({ allowHalfOpen: true }, (inner) => {
  const outer = connect({ host, port: Number(port), allowHalfOpen: true });
  for (const [from, to] of [
    [inner, outer],
    [outer, inner],
  ] as const) {
    from.on('error', () => to.destroy());
    from.on('close', () => to.destroy());
    from.pipe(to);
  }
}).listen(path, () => process.stdout.write('open\n'));
process.stdin.resume().once('close', () => process.exit());
