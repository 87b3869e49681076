// Two times in napkin.html; workplace_user.mjs describes the arguments.
// From an edit in the drawing to the frame with its load, storage and price: the goal for a scenario is 200 ms, while
// an answer waits for the judge's runs. The task fails only if an edit leaves the price as it was.
// From a click that kills a server to the frame that shows it dead: the task fails above twice the time of one run.
import assert from 'node:assert/strict';
import {loadavg} from 'node:os';
import {Drawer} from './drawing_user.mjs';
import {doTasks, task} from './workplace_user.mjs';

/** Before each edit. Some edits meet the validation of the one before. */
const PAUSES = [1500, 1000, 100, 1000, 300, 1000, 500, 1000, 200, 1000, 700];
const CLICKS = 5;

/** Runs in the page. */
async function addReplica() {
  const [field, drawing] = ['#inspector [aria-label=replicas]', '#scenario'].map(one => document.querySelector(one));
  const start = performance.now();
  Object.assign(field, {value: Number(field.value) + 1}).dispatchEvent(new Event('change'));
  const edit = performance.now() - start;
  await new Promise(resolve => new globalThis.MutationObserver((_, observer) =>
    drawing.matches('.pending') || resolve(observer.disconnect())).observe(drawing, {attributes: true}));
  const figures = performance.now() - start;
  await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
  return {edit, figures, frame: performance.now() - start, total: document.querySelector('#total').textContent};
}

task('the figures follow each edit', async user => {
  await user.begin('empty sheet');
  for (const name of ['first/three_tier', 'answers/shortener']) {
    await user.choose(name);
    if (name.startsWith('answers/')) await user.openReference();
    await user.see('#total', 'a month');
    await user.open('web');
    const edits = [];
    for (const pause of PAUSES) {
      await user.page.waitForTimeout(pause);
      edits.push(await user.page.evaluate(addReplica));
    }
    assert.equal(new Set(edits.map(({total}) => total)).size, edits.length);
    const stages = ['edit', 'figures', 'frame'].map(stage => {
      const times = edits.map(one => Math.round(one[stage])).sort((one, other) => one - other);
      return `${stage} after ${times[times.length >> 1]} ms (at most ${times.at(-1)})`;
    });
    console.log(`${name}: ${stages.join(', ')}; the machine's load is ${loadavg()[0]}`);
  }
});

/** Runs in the page, while the menu of a server is open. */
async function kill() {
  const find = selector => document.querySelector(selector);
  let run;
  const {prototype} = globalThis.Worker;
  const {postMessage} = prototype;
  prototype.postMessage = function (order) {
    postMessage.call(this, order);
    if (order.words[0] !== 'run') return;
    prototype.postMessage = postMessage;
    const [begun, receive] = [performance.now(), this.onmessage];
    this.onmessage = event => {
      run = (performance.now() - begun) / 1000;
      receive(event);
    };
  };
  const start = performance.now();
  find('dialog.menu button').click();
  await new Promise(resolve => new globalThis.MutationObserver((_, observer) =>
    find('[data-box=web] .is-down') && resolve(observer.disconnect()))
    .observe(find('#canvas'), {attributes: true, childList: true, subtree: true}));
  await new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve)));
  return {effect: (performance.now() - start) / 1000, run};
}

task('a click shows its effect within twice the time of its run', async user => {
  await user.begin('empty sheet');
  await user.after(() => user.choose('first/failover'));
  const clicks = [];
  while (clicks.length < CLICKS) {
    await user.page.getByLabel('Moment of the run').fill('5');
    await user.page.locator('#canvas [data-address="web[1]"]').click();
    clicks.push(await user.page.evaluate(kill));
    await user.after(() => user.click('Undo'));
  }
  const {effect, run} = clicks.sort((one, other) => one.effect / one.run - other.effect / other.run)[CLICKS >> 1];
  console.log(`the effect after ${effect.toFixed(2)} s, one run in ${run.toFixed(2)} s; the load is ${loadavg()[0]}`);
  assert.ok(effect <= 2 * run);
});

await doTasks(Drawer);
