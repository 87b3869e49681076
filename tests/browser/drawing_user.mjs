// A user who draws with the mouse. workplace_user.mjs describes the arguments of the scripts.
import {User} from './workplace_user.mjs';

export class Drawer extends User {
  /** Takes one of the choices of "Start". */
  async begin(choice) {
    await this.arrive();
    await this.click('Start');
    await this.page.locator('#welcome').getByRole('button', {name: choice}).click();
    await this.see('#palette', 'service');
  }

  async beginWith(text) {
    await this.begin('empty sheet');
    await this.openFiles({'small.yaml': text});
    return this.verdict();
  }

  async openReference() {
    for (const name of ['Details', 'Show the reference design', 'Open a copy']) await this.click(name);
  }

  /** Opens or closes a card below the picture. */
  card(hasText) {
    return this.page.locator('#goals summary', {hasText}).click();
  }

  /** From now on, collects each error that the page shows, also if it goes away again. */
  watchErrors() {
    return this.page.evaluate(() => {
      globalThis.errors = new Set();
      new globalThis.MutationObserver(() => document.querySelectorAll('#notices *, #mistakes li, #status .missed')
        .forEach(one => globalThis.errors.add(one.textContent)))
        .observe(document.body, {childList: true, subtree: true});
    });
  }

  errors() {
    return this.page.evaluate(() => [...globalThis.errors]);
  }

  box(id) {
    return this.page.locator(`[data-box="${id}"]`);
  }

  /** `what` is "box" or "arrow". */
  drawn(what) {
    return this.page.$$eval(`[data-${what}]`, (all, name) => all.map(one => one.dataset[name]), what);
  }

  pick(label, option, within = this.page) {
    return within.getByLabel(label, {exact: true}).first().selectOption({label: option});
  }

  /** Gives each control with one of these labels its value. */
  async fill(values, within = this.page.locator('#inspector')) {
    for (const [label, value] of Object.entries(values)) {
      const control = within.getByLabel(label, {exact: true}).first();
      if (await control.count() === 0) await within.getByRole('button', {name: /other settings/}).first().click();
      const tag = await control.evaluate(element => element.localName);
      if (tag === 'select') await control.selectOption({label: value});
      else if (tag === 'div') await control.getByRole('button', {name: value, exact: true}).click();
      else await control.fill(String(value)).then(() => this.page.keyboard.press('Enter'));
    }
  }

  /** The bars of a box have menus of their own. */
  open(id) {
    return this.box(id).locator('.title').click();
  }

  async set(id, values) {
    await this.open(id);
    await this.fill(values);
  }

  /** Drags a box from the palette to a point of the canvas. */
  drop(kind, x, y) {
    return this.page.getByRole('button', {name: `Add ${kind}`, exact: true})
      .dragTo(this.page.locator('#canvas'), {targetPosition: {x, y}, steps: 3});
  }

  /** Adds a kind that the palette lacks. */
  async addOther(kind) {
    await this.click('more …');
    await this.page.locator(`#catalogue [data-kind=${kind}]`).click();
  }

  arrow(from, to) {
    return this.page.locator(`[data-arrow="${from} ${to}"]`);
  }

  pull(from, to) {
    return this.box(from).locator('.port').dragTo(this.box(to), {steps: 3});
  }

  /** Draws an arrow. With `operation`, it then gets a plain call instead of its likeliest meaning. */
  async connect(from, to, operation) {
    await this.pull(from, to);
    await this.arrow(from, to).waitFor({state: 'attached'});
    if (!operation) return;
    if (!await this.page.isVisible('dialog.menu')) await this.arrow(from, to).press('Enter');
    await this.page.locator('dialog.menu button', {hasText: `Call ${to}.${operation}`}).first().click();
  }

  async openSteps(operation) {
    if (await this.page.isHidden('#steps')) await this.page.click('#show-steps');
    if (operation) await this.page.locator('#steps').getByRole('button', {name: operation, exact: true}).click();
  }

  /** `place` is the path of a step within its operation, such as "1.steps.0". */
  async step(place, changes, values = {}) {
    await this.openSteps();
    const sentence = this.page.locator(`[data-step="${place}"]`);
    for (const change of changes) await this.pick('Change this step', change, sentence);
    await this.fill(values, sentence);
  }

  async addStep(step, list = '') {
    await this.openSteps();
    await this.pick('Add a step', step, this.page.locator(`[data-list="${list}"]`));
  }

  async judge() {
    await this.page.evaluate(() => document.getElementById('details').replaceChildren());
    await this.click('Judge my design');
    await this.see('#details', /of \d+ rounds ·|mistake/);
    return this.page.textContent('#status');
  }

  async lookTwice(state) {
    for (const colorScheme of ['dark', 'light']) {
      await this.page.emulateMedia({colorScheme});
      await this.look(`${state}_${colorScheme}`);
    }
  }
}

/** From the starter to a design that passes. `pause` follows each stage. */
export async function drawShortener(user, pause = async () => {}) {
  for (const stage of [
    () => user.set('web', {replicas: 24, cores: 4}),
    () => user.box('web.numbers').click(),
    () => user.click('Give it its own servers'),
    () => user.fill({Kind: 'snowflake', shards: 3, cores: 2}),
    () => user.box('web.links').click(),
    () => user.click('Give it its own servers'),
    async () => {
      await user.fill({Kind: 'sql', like: 'mysql', shards: 10, replicas: 2, replication: 'two copies'});
      await user.step('1', [], {call: 'links.write'});
      await user.openSteps('open');
      await user.step('0', [], {call: 'links.read'});
    },
    () => user.click('Add cache'),
    () => user.connect('cache', 'links', 'read'),
    () => user.step('0', [], {call: 'cache.get'}),
    () => user.set('cache', {like: 'redis', replicas: 9, copies: 6, memory: '3GB'}),
  ]) {
    await stage();
    await pause();
  }
}

/** A balancer, servers, a cache, a database and a generator of ids, with no other meanings than the first ones. */
export async function drawTextbook(user) {
  const beside = async (dx, dy) => {
    const [box, canvas] = [await user.box('web').boundingBox(), await user.page.locator('#canvas').boundingBox()];
    return [box.x + box.width / 2 - canvas.x + dx, box.y + box.height / 2 - canvas.y + dy];
  };
  const drop = async (kind, dx, dy) => user.drop(kind, ...await beside(dx, dy));
  for (const stage of [
    async () => {
      for (let count = 0; count < 2; ++count) await user.click('Zoom out');
      const [x, y] = await beside(-390, 0);
      await user.box('the users').locator('.title').dragTo(user.page.locator('#canvas'), {targetPosition: {x, y}});
      await drop('balancer', -225, 0);
    },
    () => user.connect('the users', 'balancer'),
    () => user.connect('balancer', 'web'),
    () => drop('cache', 255, 120),
    () => user.connect('web', 'cache'),
    () => drop('sql', 0, 170),
    () => user.connect('web', 'sql'),
    async () => {
      await user.addOther('snowflake');
      await user.click('Fit');
    },
    () => user.connect('web', 'snowflake'),
    () => user.set('snowflake', {shards: 3, cores: 2}),
    () => user.set('balancer', {replicas: 3, cores: 2}),
    () => user.set('web', {replicas: 24, cores: 4}),
    () => user.set('cache', {like: 'redis', replicas: 9, copies: 6, memory: '3GB'}),
    () => user.set('sql', {like: 'mysql', shards: 10, replicas: 2, replication: 'two copies'}),
  ]) {
    await stage();
  }
}
