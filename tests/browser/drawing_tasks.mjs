// Does the tasks of a user with the drawing of napkin.html; workplace_user.mjs describes the arguments.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {existsSync, readFileSync, readdirSync} from 'node:fs';
import {join} from 'node:path';
import {Drawer} from './drawing_user.mjs';
import {ADDRESS, SMALL, doTasks, napkin, scratch, task} from './workplace_user.mjs';

const COMMENTED = SMALL.replace('replicas: 2', 'replicas: 2  # one may fail');
const printed = (...words) => spawnSync(napkin, words, {cwd: scratch, encoding: 'utf8'}).stdout;

/** The exported file, as an XML parser reads it. */
async function exported(user) {
  const [download] = await Promise.all([user.page.waitForEvent('download'), user.click('Export SVG')]);
  const file = readFileSync(await download.path(), 'utf8');
  const read = await user.page.evaluate(text => {
    const all = [...new DOMParser().parseFromString(text, 'image/svg+xml').querySelectorAll('*')];
    return {tags: all.map(one => one.localName), texts: all.map(one => one.textContent)};
  }, file);
  assert.deepEqual(read.tags.filter(tag => !/^(svg|g|title|rect|path|circle|text)$/.test(tag)), []);
  assert.doesNotMatch(file, /var\(|currentcolor/i);
  return read.texts;
}

task('an edit in one view appears in the other, and undo covers both', async user => {
  await user.beginWith(COMMENTED);
  await user.click('Both');
  assert.deepEqual(await user.drawn('arrow'), ['users front', 'front web']);
  await user.see('#undrawn', 'params, run');
  await user.open('web');
  await user.see('#inspector .sum', '25% busy');  // 100/s x 5ms / 2 cores
  await user.fill({replicas: 5});
  await user.see('.cm-line', 'replicas: 5  # one may fail');
  await user.see('#inspector .sum', '10% busy');
  await user.typeAfter('front: {', '');
  await user.page.keyboard.insertText('\n  rows: {kind: sql, shards: many}');
  await user.see('[data-box=rows]', 'has a mistake');
  await user.open('web');
  await user.page.keyboard.press('Control+z');
  assert.deepEqual(await user.drawn('box'), ['users', 'front', 'web']);
  await user.click('Undo');
  assert.equal(await user.text(), COMMENTED);
  await user.page.locator('#mistakes li').waitFor({state: 'detached'});  // the lines move when the list goes
  await user.typeAfter('front: {', ']');
  await user.see('#advice', 'not valid YAML');
  const broken = await user.text();
  await user.click('Add cache');
  assert.equal(await user.text(), broken);
});

task('an empty sheet becomes a system that runs, a link and an SVG file', async (user, another) => {
  await user.begin('empty sheet');
  await user.see('#advice', 'Add boxes');
  await user.look('empty');
  for (const kind of ['clients', 'balancer', 'service', 'sql']) await user.click(`Add ${kind}`);
  await user.connect('service', 'sql', 'read');
  await user.connect('balancer', 'service');
  await user.connect('clients', 'balancer');
  await user.set('service', {'Name': 'web', 'Name of the operation': 'view'});
  await user.fill({Name: 'sql'});
  await user.see('#notices', 'The name sql is taken');
  assert.match(await user.text(), /calls: balancer.view\}\n.*to: \[web.view\]/);
  const run = await user.after(() => user.click('Run'));
  assert.equal(run.fingerprint.length, 16);
  await user.openSteps();
  const texts = await exported(user);
  for (const text of ['My design', 'clients', 'web', 'read', '1']) assert.ok(texts.includes(text), text);
  await user.click('Share');
  await user.see('#how', 'paste');
  const student = await another();
  await student.arrive((await user.page.inputValue('#link')).replace('napkin:', `${ADDRESS}#`));
  assert.deepEqual(await student.verdict(), run);
  assert.ok(await student.page.isHidden('#welcome'));
  assert.deepEqual(await student.drawn('arrow'), ['clients balancer', 'balancer web', 'web sql']);
});

task('the patterns of the steps make a scenario that runs', async user => {
  await user.beginWith(SMALL);
  for (const kind of ['cache', 'sql']) await user.click(`Add ${kind}`);
  await user.connect('web', 'cache', 'get');
  await user.step('1', ['on a miss', 'retry']);
  await user.addStep('in parallel', '1.not_found');
  for (const call of ['sql.read', 'cache.put']) await user.addStep(call, '1.not_found.0.parallel');
  await user.addStep('sql.write');
  await user.addStep('after the reply');
  await user.step('2', ['through a queue', 'move down']);
  assert.ok((await user.text()).includes('{call: cache.get, not_found: [{parallel: [{call: sql.read}, '
    + '{call: cache.put}]}], retry: {retries: 3}}, {respond: ok}, {call: queue.publish}]'));
  assert.deepEqual((await user.drawn('arrow')).slice(2), ['web cache', 'web sql', 'web queue', 'queue sql']);
  assert.deepEqual(await user.page.locator('.badge').allTextContents(), ['1', '3', '2', '4']);
  assert.equal((await user.after(() => user.click('Run'))).verdict, 'Met');
  await user.look('patterns');
  await user.page.getByLabel('Moment of the run').fill('4');
  await user.see('.time', /^4s$/);
});

task('the figures on the boxes of each reference design agree with the judge', async user => {
  await user.begin('empty sheet');
  for (const name of printed('list', 'questions').match(/(?<=^ {2})\w+/gm)) {
    const {cost, rounds: [peak]} = JSON.parse(printed('judge', `questions/${name}/real`, '--round=peak', '--json'));
    await user.choose(`answers/${name}`);
    await user.openReference();
    await user.see('#total', `$${Math.round(cost).toLocaleString('en-US')} a month`);
    const prices = (await user.page.locator('.price').allTextContents()).map(text => Number(text.replace(/\D/g, '')));
    // Each box rounds its price to a dollar.
    assert.ok(Math.abs(prices.reduce((sum, one) => sum + one) - cost) <= prices.length, `${name}: ${prices}`);
    const first = (await user.drawn('box'))[1];
    const shown = parseFloat(await user.box(first).locator('.share').textContent());
    const busy = Math.max(...peak.real_loads.filter(one => one.component === first).map(one => one.busy));
    assert.equal(shown, Math.ceil(100 * busy), name);
  }
});

task('a box shows the bytes of all its copies, and a step has the names of the question', async user => {
  await user.begin('URL shortener');
  await user.openReference();
  await user.see('[data-box=links] .stored', '73TB');  // 365G links x 100B x 2 replicas
  await user.set('links', {replicas: 4});
  await user.see('[data-box=links] .stored', '146TB');
  await user.step('1', [], {key: 'the long URL', value: 'code'});
  assert.match(await user.text(), /\{call: links.write, key: key, value: code\}/);
});

task('a load that depends on the replies is that of the judge, and is no overload', async user => {
  await user.begin(/flash sale/i);
  await user.openReference();
  await user.see('[data-box=orders].calm .share', /^\d\d%$/);  // above 100% if no article were sold out
  await user.see('#legend', "Loads are the judge's");
  await user.open('orders');
  await user.see('#inspector .sum', /at the real peak = [\d.]+% busy/);
});

/** Runs in the page: notes each estimate that a worker gets. The first one never answers. */
function watchEstimates() {
  const estimates = globalThis.estimates = [];
  globalThis.Worker = class extends globalThis.Worker {
    postMessage(order) {
      this.isStuck = order.words[0] === 'estimate' && estimates.push('begun') === 1;
      if (!this.isStuck) super.postMessage(order);
    }

    terminate() {
      if (this.isStuck) estimates[0] = 'ended';
      super.terminate();
    }
  };
}

task('a slow estimate blocks no verdict, an edit ends it, and the next one waits for a pause', async user => {
  const {page} = user;
  await page.addInitScript(watchEstimates);
  await page.addInitScript(() => window === top && localStorage.setItem('napkin.view', 'text'));
  await user.arrive();
  await user.click('Start');
  await page.locator('#welcome').getByRole('button', {name: 'URL shortener'}).click();
  await user.click('Drawing');
  await page.waitForFunction(() => globalThis.estimates.length === 1);
  assert.equal(await user.judge(), 'Missed');
  await user.see('#total', 'Calculating');
  await user.open('web');
  await page.$eval('#inspector [aria-label=replicas]', async field => {
    for (const value of [2, 3, 4]) {
      Object.assign(field, {value}).dispatchEvent(new Event('change'));
      await new Promise(resolve => setTimeout(resolve, 20));
    }
  });
  await user.see('#total', 'a month');
  assert.deepEqual(await page.evaluate(() => globalThis.estimates), ['ended', 'begun']);
});

task('a moved box keeps its place after a reload, and changes no text', async user => {
  await user.beginWith(SMALL);
  const place = () => user.box('front').getAttribute('transform');
  const before = await place();
  await user.box('front').dragTo(user.page.locator('#canvas'), {targetPosition: {x: 400, y: 140}, steps: 3});
  const moved = await place();
  assert.notEqual(moved, before);
  await user.reload();
  assert.equal(await place(), moved);
  await user.click('Tidy');
  assert.equal(await place(), before);
  assert.equal(await user.text(), SMALL);
});

task('the keyboard adds, sets, connects and removes a box', async user => {
  await user.beginWith(SMALL);
  const {keyboard} = user.page;
  const reach = async (selector, key = 'Tab') => {
    for (let count = 0; !await user.page.evaluate(one => document.activeElement.matches(one), selector); ++count) {
      assert.ok(count < 60, `${key} does not reach ${selector}`);
      await keyboard.press(key);
    }
  };
  await reach('[aria-label="Add cache"]');
  await keyboard.press('Enter');
  await keyboard.press('Enter');
  await reach('[aria-label=replicas]');
  await keyboard.type('3');
  await reach('#inspector [aria-expanded=false]');
  await keyboard.press('Enter');
  await reach('[aria-label=cores]');
  await keyboard.type('2');
  await keyboard.press('Escape');
  await reach('[data-box=web]', 'Shift+Tab');
  await keyboard.press('Enter');
  await reach('[aria-label="Draw an arrow"]');
  for (const key of ['ArrowDown', 'End', 'Enter']) await keyboard.press(key, {delay: 300});
  await user.see('dialog.menu', 'cache.get');
  for (const key of ['ArrowDown', 'Enter']) await keyboard.press(key);
  assert.equal(await user.text(),
    SMALL.replace('5ms}]}', '5ms}, {call: cache.put}]}\n  cache: {kind: cache, replicas: 3, cores: 2}'));
  await reach('#show-steps', 'Shift+Tab');
  await keyboard.press('Enter');
  await reach('[aria-label="Change this step"]');
  await reach('[data-box=cache]', 'Shift+Tab');
  await keyboard.press('Delete');
  assert.equal(await user.text(), SMALL);
});

task('the texts of a scenario stay text in the drawing and in its file', async user => {
  const markup = '</text><img src=x onerror=console.log(1)>';
  const name = JSON.stringify(markup);
  await user.beginWith(`napkin: 1\nname: ${name}\n${name}: 1\ncomponents:\n  constructor: {kind: ${name}}\n`
    + `  ${name}: {kind: service, on: {${name}: [{call: constructor.get, as: ${name}}, ${name}]}}\n`);
  await user.set(markup, {replicas: 'a: b # c'});
  assert.match(await user.text(), /, replicas: "a: b # c"\}\n$/);
  assert.equal(await user.page.getByLabel('Name', {exact: true}).inputValue(), markup);
  await user.openSteps();
  for (const place of ['#steps', '#undrawn', '#canvas']) await user.see(place, markup);
  assert.ok((await exported(user)).includes(markup));
  await user.click('Start');
  await user.see('#resume', markup);
  assert.equal(await user.page.locator('img[src=x]').count(), 0);
});

task('saved work and links of earlier releases open as drawings', async (_, another) => {
  const releases = new URL('../compatibility/releases/', import.meta.url);
  const files = readdirSync(releases).map(name => new URL(`${name}/page.json`, releases)).filter(existsSync);
  assert.notEqual(files.length, 0);
  for (const {storage, work, links} of files.map(file => JSON.parse(readFileSync(file, 'utf8')))) {
    const [owner, guest] = [await another(), await another()];
    await owner.page.addInitScript(entries => window === top && Object.assign(localStorage, entries), storage);
    await owner.begin('Go on with');
    await owner.click('Details');
    await owner.see('#attempts', /1: \d of 3 rounds/);
    await guest.arrive(links[0].replace('napkin:', `${ADDRESS}#`));
    for (const user of [owner, guest]) {
      assert.deepEqual(await user.drawn('arrow'), ['the users web']);
      assert.equal(await user.text(), work.text);
    }
  }
});

task('an untouched answer becomes the present first answer, and keeps its estimates', async user => {
  const [id, text] = ['answers/shortener', 'napkin: 1\nanswers: shortener\n'];
  const work = {id, name: id, origin: 'shipped', text, original: text, seed: '', lesson: '', files: {}, attempts: [],
    estimates: {'How many clicks arrive in a second?': '12k'}};
  await user.page.addInitScript(entries => window === top && Object.assign(localStorage, entries),
    {[`napkin.work.${id}`]: JSON.stringify(work)});
  await user.begin('URL shortener');
  await user.see('.guess p', 'Right');
  assert.match(await user.text(), /^entry: /m);
});

task('each new answer and its question are those of napkin init', async user => {
  await user.begin('empty sheet');
  const design = text => text.slice(text.search(/^napkin:/m)).replace(/^name:.*/m, '');
  const letters = text => text.replace(/[\s#]/g, '');
  for (const name of printed('list', 'questions').match(/(?<=^ {2})\w+/gm)) {
    printed('init', name, '--question', name);
    const expected = readFileSync(join(scratch, `${name}.yaml`), 'utf8');
    await user.choose(`answers/${name}`);
    assert.equal(design(await user.text()), design(expected));
    await user.see('#question', 'State the real fleet');
    for (const text of await user.page.locator('#question dd, #question h2 + p').allTextContents()) {
      assert.ok(letters(expected).includes(letters(text)), `${name}: ${text}`);
    }
  }
  await user.openFiles({'bare.yaml': 'napkin: 1\nanswers: shortener\n'});
  await user.see('#question', 'State the real fleet');
});

task('a lost round plays on the drawing', async user => {
  await user.begin('URL shortener');
  await user.see('#total', 'a month');
  await user.lookTwice('starter');
  assert.equal(await user.judge(), 'Missed');
  await user.see('[data-round=day] small', /scaled down$/);
  await user.see('[data-round=peak] small', 'scaled down, then calculated for the real size');
  await user.page.locator('[data-round=parts]').getByText('Watch it').click();
  await user.see('#scale', 'simulates a part of the load');
  await user.see('#told', 'The loss of each part scaled down');
  await user.page.getByLabel('Moment of the run').fill('5');
  await user.see('[data-box=web] .status', 'down');
  await user.see('.rate.failing', 'fail');
  const sentence = user.page.locator('#told button', {hasText: 'For example, one'});
  await sentence.click();
  const moment = Number(await user.page.getByLabel('Moment of the run').inputValue());
  const told = (await sentence.textContent()).match(/request at ([\d.]+)s/)[1];
  assert.ok(Math.abs(moment - told) < 0.001, `at ${moment}s`);
  assert.deepEqual(await user.page.locator('.halo ~ .title').allTextContents(), ['users', 'web']);
  await user.lookTwice('round');
  await user.page.getByLabel('Moment of the run').fill('2');
  assert.equal(await user.page.locator('.status.bad').count(), 0);
  await user.click('Play');
  await user.see('[data-box=web] .status', 'down');
  await user.set('web', {replicas: 2});
  await user.page.locator('#player').waitFor({state: 'hidden'});
  assert.equal(await user.page.locator('#told *, .status.bad').count(), 0, 'the run of another design is shown');
});

task('a part of an included file is changed in the open file', async user => {
  await user.begin('whole system');
  await user.click('Stop');
  await user.see('#total', 'a month');
  await user.lookTwice('whole');
  await user.click('Present');
  await user.look('presented');
  await user.click('Present');
  const [original, cost] = [await user.text(), await user.page.textContent('#total')];
  await user.box('edge').click();
  await user.see('[data-box="edge.front"]', 'from another file');
  await user.set('edge.front', {cores: 16});
  assert.equal(await user.text(), `${original}groups: {edge: {components: {front: {cores: 16}}}}\n`);
  await user.page.locator('#total', {hasText: 'a month', hasNotText: cost}).waitFor();
});

for (const [width, height] of [[1366, 768], [1024, 768], [390, 844]]) {
  task(`at ${width} pixels the drawing does not overflow, and axe-core finds no serious fault`, async user => {
    await user.page.setViewportSize({width, height});
    await user.arrive();
    await user.click('Start');
    await user.lookTwice('welcome');
    await user.page.keyboard.press('Escape');
    await user.verdict();
    await user.lookTwice('drawing');
    await user.open('rows');
    await user.click('Both');
    await user.lookTwice('both');
    await user.click('Drawing');
    await user.click('Start');
    await user.page.locator('#some-lessons').getByText('Replication').click();
    await user.after(() => user.page.locator('.answers button').first().click());
    await user.look('drawn_lesson');
  });
}

/** Runs in the page: opens a scenario, types into the first field of its last box, and undoes this. */
async function editLastBox(name) {
  const find = selector => document.querySelector(selector);
  const saved = () => {
    dispatchEvent(new Event('pagehide'));
    return JSON.parse(localStorage.getItem(`napkin.work.${name}`)).text;
  };
  [...document.querySelectorAll(`.card[data-name="${name}"]`)].at(-1).click();
  const before = saved();
  const field = () => find('#inspector .own input');
  for (let index = 1; index < 9 && !field(); ++index) {
    [...document.querySelectorAll('[data-box]')].at(-(index >> 1) - 1)
      ?.dispatchEvent(new MouseEvent('click', {bubbles: true}));
  }
  const key = field()?.ariaLabel;
  if (key) Object.assign(field(), {value: '4321'}).dispatchEvent(new Event('change'));
  else find('[aria-label="Add sql"]').click();
  const after = saved();
  find('#undo').click();
  const undone = saved();
  localStorage.removeItem(`napkin.work.${name}`);
  find('#blank').click();  // before the scenario runs
  await new Promise(resolve => setTimeout(resolve, 100));
  return {before, after, undone, key};
}

task('for every shipped scenario, an edit in the drawing changes only its own lines', async user => {
  await user.begin('empty sheet');
  await user.click('Scenarios');
  await user.page.fill('#filter', '/');
  const names = new Set(await user.page.$$eval('.card', cards => cards.map(card => card.dataset.name)));
  names.delete('own/design');
  assert.ok(names.size > 200);
  for (const name of names) {
    const {before, after, undone, key} = await user.page.evaluate(editLastBox, name);
    const [old, now] = [before, after].map(text => text.split('\n'));
    while (old.length > 0 && old[0] === now[0]) [old, now].forEach(lines => lines.shift());
    while (old.length > 0 && old.at(-1) === now.at(-1)) [old, now].forEach(lines => lines.pop());
    assert.ok(old.length <= 1 && now.length <= 2, `${name}:\n${old.join('\n')}\nbecame\n${now.join('\n')}`);
    assert.match(now.join(), key ? /: 4321\b/ : /kind: sql/, name);
    assert.deepEqual(after.match(/#.*/g), before.match(/#.*/g), name);
    assert.equal(undone, before, name);
  }
  console.log(`        ${names.size} scenarios`);
});

await doTasks(Drawer);
