// A user who draws with the mouse. workplace_user.mjs describes the arguments of the scripts.
import {User} from './workplace_user.mjs';

export class Drawer extends User {
  /** Takes one of the choices with which the page opens. */
  async begin(choice) {
    await this.arrive();
    await this.page.locator('#welcome').getByRole('button', {name: choice}).click();
    await this.see('#palette', 'service');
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

  async set(id, values) {
    await this.box(id).click();
    await this.fill(values);
  }

  /** `operation` is the choice in the menu, if the target has several. */
  async connect(from, to, operation) {
    await this.box(from).locator('.port').dragTo(this.box(to), {steps: 3});
    if (operation) await this.click(`${to}.${operation}`);
    await this.page.locator(`[data-arrow="${from} ${to}"]`).waitFor({state: 'attached'});
  }

  /** `place` is the path of a step within its operation, such as "1.steps.0". */
  async step(place, changes, values = {}) {
    const sentence = this.page.locator(`[data-step="${place}"]`);
    for (const change of changes) await this.pick('Change this step', change, sentence);
    await this.fill(values, sentence);
  }

  addStep(step, list = '') {
    return this.pick('Add a step', step, this.page.locator(`[data-list="${list}"]`));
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
      await user.click('open');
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
