/** Somebody who looks at the console with a real browser from where the clients of the lab are. */
import { AxeBuilder } from '@axe-core/playwright';
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { type ClusterSession, isServing } from './cluster-session.ts';
import { DEADLINE_MS } from './deadline.ts';
import { findProgram } from './packages.ts';

/** Without them the browser calls home. */
const QUIET = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-quic'];
/** So long the page may take to show what it is to show, on a busy machine. */
const PATIENCE_MS = DEADLINE_MS;
const PASSWORD = 'a long enough password';

/** Goes to a place of the console, such as `#/incidents`, without loading the page anew. */
export const goTo = (page: Page, place: string): Promise<unknown> => page.goto(new URL(place, page.url()).href);

export class Visitor {
  readonly #session: ClusterSession;
  readonly #browser: Browser;
  readonly #leave = new AbortController();
  readonly #urls = new Map<string, string>();
  #hasUser = false;
  /** What the pages have complained of: errors, and what their policy has refused. */
  readonly complaints: string[] = [];

  private constructor(session: ClusterSession, browser: Browser) {
    this.#session = session;
    this.#browser = browser;
  }

  static async begin(session: ClusterSession): Promise<Visitor> {
    const executablePath = findProgram('chromium');
    if (executablePath === null) throw new Error('chromium is not installed: pnpm lab packages --install --software');
    return new Visitor(session, await chromium.launch({ executablePath, args: QUIET }));
  }

  /** Where the console of the node is, for this browser. */
  async urlOf(node: string): Promise<string> {
    const url = this.#urls.get(node) ?? (await this.#session.lab.consoleUrl(node, this.#leave.signal));
    this.#urls.set(node, url);
    return url;
  }

  /** A browser of its own: nobody is signed in. The certificate is not what these tests are about. */
  async browse(options: BrowserContextOptions = {}): Promise<BrowserContext> {
    const viewport = { width: 1280, height: 900 };
    const context = await this.#browser.newContext({ ignoreHTTPSErrors: true, viewport, ...options });
    context.setDefaultTimeout(PATIENCE_MS);
    return context;
  }

  /** Opens the console of the node at `place`, such as `#/incidents`. */
  async open(context: BrowserContext, node: string, place = ''): Promise<Page> {
    const page = await context.newPage();
    page.on('pageerror', (error) => this.complaints.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error') this.complaints.push(message.text());
    });
    await page.goto((await this.urlOf(node)) + place);
    return page;
  }

  /** Opens the console and signs in by the link that `nyxctl console` prints. */
  async enter(node: string, options: BrowserContextOptions = {}): Promise<Page> {
    // A new password would sign out whoever entered before.
    if (!this.#hasUser) await this.#session.lab.exec(node, ['nyxctl', 'passwd'], `${PASSWORD}\n`);
    this.#hasUser = true;
    const { stdout } = await this.#session.nyxctl(node, 'console', '--json');
    const { url } = JSON.parse(stdout) as { readonly url: string };
    const page = await this.open(await this.browse(options), node, new URL(url).hash);
    await page.locator('.verdict').waitFor();
    return page;
  }

  /** What keeps people with a screen reader or a keyboard from using the page as it is now. */
  async barriersOf(page: Page): Promise<readonly string[]> {
    const { violations } = await new AxeBuilder({ page }).analyze();
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
  }

  /** Closes every page, and forgets what they have complained of. */
  async closePages(): Promise<void> {
    await Promise.all(this.#browser.contexts().map((context) => context.close()));
    this.complaints.length = 0;
  }

  async end(): Promise<void> {
    await this.#browser.close();
    this.#leave.abort();
  }
}

/** Resolves once all nodes are online and everything runs. Whether clients are answered without a gap is up to the load beside a browser. */
export const untilWhole = (session: ClusterSession): Promise<unknown> =>
  session.untilStatus('all nodes online and the service running', 2 * DEADLINE_MS, isServing);
