/**
 * Serves the web console's static files. They contain no cluster data, so they need no authentication. The listener reads
 * them once and serves them from memory without involving the manager.
 */
import { readdirSync, readFileSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join, relative } from 'node:path';
import { pathOf } from '../http/problem.ts';
import { sendBody, type WriteQueue } from './bodies.ts';

const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
};

/** The suffix of the Brotli-compressed version of a file, stored next to the original. */
const COMPRESSED = '.br';

/**
 * Security headers that let the console run only its own files and connect only to this node. HSTS is omitted because
 * browsers apply it to every port of a host, and the clustered service may not use TLS.
 */
const HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "font-src 'self'",
    "img-src 'self'",
    "connect-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
    "require-trusted-types-for 'script'",
    "trusted-types 'none'",
  ].join('; '),
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy': 'camera=(), geolocation=(), microphone=()',
};

interface Page {
  readonly body: Buffer;
  readonly compressed: Buffer | null;
  readonly headers: Readonly<Record<string, string>>;
}

/** Returns the contents of all files below a directory, keyed by path; empty if the directory does not exist. */
function filesIn(directory: string): ReadonlyMap<string, Buffer> {
  if (directory === '') return new Map();
  try {
    const entries = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const paths = entries.map((entry) => join(entry.parentPath, entry.name));
    return new Map(paths.map((path) => [`/${relative(directory, path)}`, readFileSync(path)]));
  } catch {
    return new Map();
  }
}

export class Pages {
  readonly #pages = new Map<string, Page>();

  /** `directory` contains `index.html` and `assets/`. Assets are named by their content hash and never change. */
  constructor(directory: string) {
    const files = filesIn(directory);
    for (const [path, body] of files) {
      if (path.endsWith(COMPRESSED)) continue;
      const caching = path.startsWith('/assets/') ? 'public, max-age=31536000, immutable' : 'no-cache';
      this.#pages.set(path === '/index.html' ? '/' : path, {
        body,
        compressed: files.get(path + COMPRESSED) ?? null,
        headers: {
          ...HEADERS,
          'content-type': TYPES[extname(path)] ?? 'application/octet-stream',
          'cache-control': caching,
          vary: 'accept-encoding',
        },
      });
    }
  }

  /** Serves a request for a console file. Returns false if the request is for something else. */
  answer({ method, url = '', headers }: IncomingMessage, response: ServerResponse, queue: WriteQueue): boolean {
    const page = this.#pages.get(pathOf(url));
    if (page === undefined || (method !== 'GET' && method !== 'HEAD')) return false;
    const isCompressed = page.compressed !== null && /\bbr\b/.test(String(headers['accept-encoding'] ?? ''));
    const body = isCompressed && page.compressed ? page.compressed : page.body;
    response.writeHead(200, {
      ...page.headers,
      'content-length': String(body.length),
      ...(isCompressed ? { 'content-encoding': 'br' } : {}),
    });
    void sendBody(response, method === 'HEAD' ? [] : [body], queue);
    return true;
  }
}
