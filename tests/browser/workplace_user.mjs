// A user of napkin.html, for the scripts with tasks: node SCRIPT PAGE NAPKIN [PICTURES]
// NAPKIN is the native program, whose results the page must have. PICTURES is a folder for screenshots. The variable
// TASKS selects tasks by a regular expression. Each task fails if the page writes to the console or uses the network.
import assert from 'node:assert/strict';
import {mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join, resolve} from 'node:path';
import {pathToFileURL} from 'node:url';
import {accessibilityFaults, launch} from './chromium.mjs';

export const [file, napkin, pictures] = process.argv.slice(2).map(path => resolve(path));
export const ADDRESS = pathToFileURL(file).href;
export const scratch = mkdtempSync(join(tmpdir(), 'napkin-'));
const tasks = [];
export const task = (name, steps) => tasks.push({name, steps});

// Short, and the same in each version of the shipped scenarios.
export const SMALL = `napkin: 1
name: Small
params: {load: 100/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: front.get}
  front: {kind: balancer, to: [web.get]}
  web:
    kind: service
    replicas: 2
    cores: 1
    on: {get: [{work: 5ms}]}
run: {seed: 1, duration: 10s}
expect: [p99(get) < 100ms]
`;

export class User {
  constructor(page) {
    this.page = page;
    this.report = page.frameLocator('#report iframe');
  }

  async arrive(address = ADDRESS) {
    await this.page.goto(address);
    await this.page.waitForSelector('body:not([inert])');
  }

  /** Arrives at the YAML. */
  async visit(address = ADDRESS) {
    await this.page.addInitScript(() => window === top && localStorage.setItem('napkin.view', 'text'));
    await this.arrive(address);
  }

  async reload() {
    await this.page.reload();
    await this.page.waitForSelector('body:not([inert])');
  }

  /** Opens the menu that has the button, if one has. */
  async click(name) {
    const menu = this.page.locator('body:not(:has(dialog[open])) header details:not([open])',
      {has: this.page.getByText(name, {exact: true})});
    if (await menu.count() > 0) await menu.locator('summary').click();
    await this.page.getByRole('button', {name, exact: true}).first().click();
  }

  tab(name) {
    return this.page.getByRole('tab', {name}).click();
  }

  see(selector, hasText) {
    return this.page.locator(selector, {hasText}).first().waitFor();
  }

  /** The whole text, also the lines that the editor does not draw. */
  async text() {
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.page.keyboard.press('Control+s')]);
    return readFileSync(await download.path(), 'utf8');
  }

  async openFiles(files) {
    await this.page.setInputFiles('#files',
      Object.entries(files).map(([name, text]) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)})));
    await this.see('#file', Object.keys(files)[0]);
  }

  async choose(name) {
    await this.click('Scenarios');
    await this.page.fill('#filter', name);
    await this.page.locator(`.card[data-name="${name}"]`).last().click();
  }

  /** Waits for the end of the run. */
  async verdict() {
    await this.see('#details', /fingerprint|mistake/);
    const fingerprint = (await this.page.textContent('#details')).match(/fingerprint (\w+)/)?.[1];
    return {verdict: await this.page.textContent('#status'), fingerprint};
  }

  /** Does something that begins a run, and waits for its end. */
  async after(act) {
    await this.page.evaluate(() => document.getElementById('details').replaceChildren());
    await act();
    return this.verdict();
  }

  async typeAfter(line, keys) {
    await this.page.locator('.cm-line', {hasText: line}).first().click();
    await this.page.keyboard.press('End');
    await this.page.keyboard.type(keys);
  }

  paste(text) {
    return this.page.evaluate(pasted => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', pasted);
      const event = new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true});
      document.activeElement.dispatchEvent(event);
    }, text);
  }

  /** Takes a picture, and checks the layout and the accessibility. */
  async look(state) {
    const {page} = this;
    const {width} = page.viewportSize();
    if (pictures) await page.screenshot({path: join(pictures, `${width}_${state}.png`), fullPage: true});
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${state} overflows`);
    assert.deepEqual(await accessibilityFaults(page), [], state);
  }

  async beginSmall() {
    await this.visit();
    await this.openFiles({'small.yaml': SMALL});
    return this.verdict();
  }
}

export async function doTasks(Person = User) {
  const browser = await launch();
  for (const {name, steps} of tasks.filter(one => new RegExp(process.env.TASKS ?? '').test(one.name))) {
    const complaints = [];
    const contexts = [];
    const newUser = async () => {
      // A player that begins by itself would give each click another moment.
      contexts.push(await browser.newContext({viewport: {width: 1366, height: 768}, reducedMotion: 'reduce'}));
      const page = await contexts.at(-1).newPage();
      page.setDefaultTimeout(Number(process.env.PATIENCE ?? 180) * 1000);
      page.on('console', message => complaints.push(message.text()));
      page.on('pageerror', error => complaints.push(error.stack));
      page.on('request', request => /^(file|data|blob|about):/.test(request.url()) || complaints.push(request.url()));
      return new Person(page);
    };
    const start = Date.now();
    try {
      await steps(await newUser(), newUser);
      assert.deepEqual(complaints, []);
      console.log(`ok      ${name} (${Math.round((Date.now() - start) / 1000)} s)`);
    } catch (error) {
      console.log(`FAILED  ${name}\n${error.stack}\n${complaints.join('\n')}`);
      process.exitCode = 1;
      if (pictures) await contexts.at(-1).pages()[0].screenshot({path: join(pictures, `failed ${name}.png`)});
    }
    await Promise.all(contexts.map(context => context.close()));
  }
  await browser.close();
  rmSync(scratch, {recursive: true});
}
