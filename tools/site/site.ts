/** Builds, checks and serves the documentation site. See `docs/decisions/0121-documentation-site.md`. */
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { extname, join, relative } from 'node:path';
import { parseArgs } from 'node:util';
import { errorMessage } from '@nyx/foundation';
import { linkProblems } from './links.ts';

const USAGE = `Usage: pnpm site [build | serve] [--port PORT]

Build a searchable site from the Markdown files. The first run installs the generator.

  build         Write the site to .cache/site, and fail on a dead link or anchor (default)
  serve         Build the site, and serve it on 127.0.0.1
  --port PORT   The port for serve (default: 4224)

To publish the site, copy .cache/site to any path on a web server.`;

const REPOSITORY = join(import.meta.dirname, '..', '..');
const OUTPUT = join(REPOSITORY, '.cache', 'site');
const MEDIA_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.webp': 'image/webp',
};

function build(): ReadonlyMap<string, Buffer> {
  const options = { cwd: import.meta.dirname, stdio: 'inherit' } as const;
  execFileSync('pnpm', ['install', '--frozen-lockfile', '--ignore-scripts'], options);
  rmSync(OUTPUT, { recursive: true, force: true });
  execFileSync(process.execPath, ['generate.js', REPOSITORY, OUTPUT], options);
  const files = readdirSync(OUTPUT, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((path) => [relative(OUTPUT, path), readFileSync(path)] as const);
  const problems = linkProblems(new Map(files.map(([path, data]) => [path, path.endsWith('.html') ? `${data}` : ''])));
  if (problems.length > 0) throw new Error([...problems, 'Correct these links in the Markdown files.'].join('\n'));
  console.log(`The site is in ${OUTPUT}. It has no dead links.`);
  return new Map(files);
}

async function serve(files: ReadonlyMap<string, Buffer>, port: number): Promise<void> {
  const server = createServer(({ url = '/' }, response) => {
    const path = url.replace(/\?.*/, '').replace(/\/$/, '/index.html').slice(1);
    const data = files.get(path);
    if (data === undefined) response.writeHead(404).end('This page does not exist.');
    else
      response.writeHead(200, { 'content-type': MEDIA_TYPES[extname(path)] ?? 'application/octet-stream' }).end(data);
  });
  await once(server.listen(port, '127.0.0.1'), 'listening').catch((error) => {
    throw new Error(`Cannot serve the site: ${errorMessage(error)}. Choose another port with --port.`);
  });
  console.log(`Open http://127.0.0.1:${port}/. Press Ctrl-C to stop.`);
}

try {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { port: { type: 'string', default: '4224' }, help: { type: 'boolean', short: 'h' } },
  });
  const command = positionals.join(' ') || 'build';
  const port = Number(values.port);
  if (values.help) console.log(USAGE);
  else if (!Number.isInteger(port) || port < 1 || port > 65535)
    throw new Error('--port needs a number from 1 to 65535.');
  else if (command === 'build') build();
  else if (command === 'serve') await serve(build(), port);
  else throw new Error(`There is no command "${command}". Use build or serve.`);
} catch (error) {
  console.error(errorMessage(error));
  process.exitCode = 1;
}
