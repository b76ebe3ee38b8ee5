/** Drives the web console in a real browser, which connects through the lab's client machine. */
import { AxeBuilder } from '@axe-core/playwright';
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { DEADLINE_MS, waitFor } from '../deadline.ts';
import type { Lab } from '../lab-client.ts';
import { findProgram } from '../packages.ts';

/** Chromium flags that stop the browser from contacting outside servers. */
const QUIET = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-quic'];
/**
 * Even without a screen, Chromium starts two renderer processes for the address bar of each window, which cost more than
 * the page. This flag replaces Playwright's, so it repeats the features that affect navigation or contact servers.
 */
const DISABLED_FEATURES = `--disable-features=${[
  ...['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'AimEnabled', 'LensOverlay', 'MediaRouter', 'OptimizationHints'],
  ...['NetworkTimeServiceQuerying', 'PreconnectToSearch', 'HttpsUpgrades', 'HttpsFirstBalancedModeAutoEnable'],
  ...['PaintHolding', 'AvoidUnnecessaryBeforeUnloadCheckSync', 'DestroyProfileOnBrowserClose'],
].join()}`;
/** How long to wait for a page element. Long enough for a busy machine. */
const PAGE_TIMEOUT_MS = DEADLINE_MS;
const PASSWORD = 'a long enough password';

/** Runs in each page. Reports each text and attribute that has a noncharacter, however briefly it is shown. */
const WATCH_MARKS = String.raw`new MutationObserver(() => {
  const found = document.documentElement.outerHTML.match(/\p{Noncharacter_Code_Point}.{0,80}/u);
  if (found) reportMark(found[0]);
}).observe(document, { subtree: true, childList: true, characterData: true, attributes: true })`;

/** Evaluates to the short words and numbers that a line break divides. Long ones, such as paths, may break anywhere. */
const BROKEN_WORDS = String.raw`(() => {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const broken = [];
  while (texts.nextNode())
    for (const { 0: word, index } of texts.currentNode.data.matchAll(/(?<!\S)\w{2,10}(?!\S)/g)) {
      const range = new Range();
      range.setStart(texts.currentNode, index);
      range.setEnd(texts.currentNode, index + word.length);
      if (new Set([...range.getClientRects()].map(({ top }) => top)).size > 1) broken.push(word);
    }
  return broken;
})()`;

/** Navigates to a console route, such as `#/incidents`, without reloading the page. */
export const goTo = (page: Page, place: string): Promise<unknown> => page.goto(new URL(place, page.url()).href);

export class Visitor {
  readonly #lab: Lab;
  readonly #watchesMarks: boolean;
  readonly #browser: Browser;
  readonly #leave = new AbortController();
  readonly #urls = new Map<string, string>();
  readonly #marks = new Set<string>();
  #hasUser = false;
  /** Errors reported by the pages, including Content Security Policy violations. */
  readonly complaints: string[] = [];

  private constructor(lab: Lab, browser: Browser, watchesMarks: boolean) {
    this.#lab = lab;
    this.#watchesMarks = watchesMarks;
    this.#browser = browser;
  }

  /** Watching for marks serializes the page after each change, so a benchmark turns it off. */
  static async begin({ lab }: { readonly lab: Lab }, { watchesMarks = true } = {}): Promise<Visitor> {
    const executablePath = findProgram('chromium');
    if (executablePath === null)
      throw new Error('Chromium is not installed. Run: pnpm lab packages --install --software');
    return new Visitor(
      lab,
      await chromium.launch({ executablePath, args: [...QUIET, DISABLED_FEATURES] }),
      watchesMarks,
    );
  }

  /** Returns the URL at which this browser can reach the node's console. */
  async urlOf(node: string): Promise<string> {
    const url = this.#urls.get(node) ?? (await this.#lab.consoleUrl(node, this.#leave.signal));
    this.#urls.set(node, url);
    return url;
  }

  /** Returns a new browser context with no user signed in. Certificate errors are ignored. */
  async browse(options: BrowserContextOptions = {}): Promise<BrowserContext> {
    const viewport = { width: 1280, height: 900 };
    const context = await this.#browser.newContext({ ignoreHTTPSErrors: true, viewport, ...options });
    context.setDefaultTimeout(PAGE_TIMEOUT_MS);
    await context.exposeFunction('reportMark', (text: string) => void this.#marks.add(text));
    if (this.#watchesMarks) await context.addInitScript(WATCH_MARKS);
    return context;
  }

  /** Opens the node's console at the route `place`, such as `#/incidents`. */
  async open(context: BrowserContext, node: string, place = ''): Promise<Page> {
    const page = await context.newPage();
    page.on('pageerror', (error) => this.complaints.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error') this.complaints.push(message.text());
    });
    await page.goto((await this.urlOf(node)) + place);
    return page;
  }

  /** Returns the sign-in link that `nyxctl console` prints on the node. */
  async #linkFrom(node: string): Promise<URL> {
    // Set the password only once, because changing it would end the existing sessions.
    if (!this.#hasUser) await this.#lab.exec(node, ['nyxctl', 'user', 'add'], `${PASSWORD}\n`);
    this.#hasUser = true;
    // A node can run services before its HTTPS port is open.
    const url = await waitFor(`a sign-in link from ${node}`, DEADLINE_MS, async () => {
      const { stdout } = await this.#lab.exec(node, ['nyxctl', 'console', '--json']);
      return (JSON.parse(stdout) as { readonly url?: string }).url ?? null;
    });
    return new URL(url);
  }

  /** Opens the node's console and signs in with a link. */
  async enter(node: string, options: BrowserContextOptions = {}): Promise<Page> {
    const { hash } = await this.#linkFrom(node);
    const page = await this.open(await this.browse(options), node, hash);
    await page.locator('.verdict').waitFor();
    return page;
  }

  /**
   * Follows the node's sign-in link to the host that the link names, and clicks through the browser's warning once, as a
   * user does. The page then accepts only that certificate.
   */
  async enterPastWarning(node: string): Promise<Page> {
    const { hostname, hash } = await this.#linkFrom(node);
    const page = await (await this.browse({ ignoreHTTPSErrors: false })).newPage();
    await page.goto((await this.urlOf(hostname)) + hash).catch((error: Error) => {
      if (!error.message.includes('ERR_CERT_AUTHORITY_INVALID')) throw error;
    });
    await page.locator('#details-button').click();
    await page.locator('#proceed-link').click();
    await page.locator('.verdict').waitFor();
    return page;
  }

  /** Returns the accessibility violations that axe finds on the page in its current state, horizontal overflow and broken words. */
  async barriersOf(page: Page): Promise<readonly string[]> {
    // By default axe opens another page for each analysis. Only cross-origin frames need that, and the console has none.
    const { violations } = await new AxeBuilder({ page }).setLegacyMode().analyze();
    const overflow = await page.evaluate<number>('document.documentElement.scrollWidth - innerWidth');
    return [
      ...violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`),
      ...(overflow > 0 ? [`the page is ${overflow} px too wide`] : []),
      ...(await page.evaluate<string[]>(BROKEN_WORDS)).map((word) => `a line ends inside "${word}"`),
    ];
  }

  /** Closes all pages and clears the recorded errors. Rejects if a page has shown a mark of a message at any time. */
  async closePages(): Promise<void> {
    await Promise.all(this.#browser.contexts().map((context) => context.close()));
    this.complaints.length = 0;
    const marks = [...this.#marks];
    this.#marks.clear();
    if (marks.length > 0) throw new Error(`The console showed noncharacters: ${marks.join('\n')}`);
  }

  async end(): Promise<void> {
    await this.#browser.close();
    this.#leave.abort();
  }
}
