// The time from an edit in the drawing to the frame with its load, storage and price. The goal is 200 ms.
// workplace_user.mjs describes the arguments. Fails only if an edit leaves the price as it was.
import assert from 'node:assert/strict';
import {loadavg} from 'node:os';
import {Drawer} from './drawing_user.mjs';
import {doTasks, task} from './workplace_user.mjs';

/** Before each edit. Some edits meet the validation of the one before. */
const PAUSES = [1500, 1000, 100, 1000, 300, 1000, 500, 1000, 200, 1000, 700];

/** Runs in the page. */
async function addReplica() {
  const [field, drawing] = ['#inspector [aria-label=replicas]', '#drawing'].map(one => document.querySelector(one));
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
  for (const name of ['shortener', 'feed', 'chat']) {
    await user.choose(`answers/${name}`);
    await user.click('Show the reference design');
    await user.click('Open a copy');
    await user.see('#total', 'a month');
    await user.box((await user.drawn('box'))[1]).click();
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

await doTasks(Drawer);
