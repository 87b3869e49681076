// Tasks of a reader on report.html, in one Chromium: node report_tasks.mjs FOLDER
// FOLDER has the results that scripts/pages writes. A page fails if it writes to the console: Chromium reports errors
// there, and each attempt to use the network or to execute a text, because the security policy forbids both.
import assert from 'node:assert/strict';
import {readFileSync, readdirSync, statSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {after, afterEach, test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {accessibilityFaults, launch} from './chromium.mjs';

const folder = process.argv[2];
const browser = await launch();
const page = await browser.newPage({viewport: {width: 1280, height: 900}});
page.setDefaultTimeout(60000);
const messages = [];
page.on('console', message => messages.push(message.text()));
page.on('pageerror', error => messages.push(String(error)));
afterEach(() => assert.deepEqual(messages.splice(0), []));
after(() => browser.close());

const fileOf = name => join(folder, name, 'report.html');
const open = (name, link = '') => page.goto(`${pathToFileURL(fileOf(name))}#${link}`);
// The page learns of another link in a later task.
const follow = link => page.evaluate(hash => new Promise(resolve => {
  addEventListener('hashchange', resolve, {once: true});
  location.hash = hash;
}).then(() => {}), link);
const text = async selector => (await page.locator(selector).allTextContents()).join(' | ');
const now = async () => Number(await page.locator('.strip input').inputValue());
const unfold = () => page.$$eval('.fold', folds => folds.forEach(fold => (fold.open = true)));
const numberIn = (words, pattern) => Number(words.match(pattern)[1].replaceAll(',', ''));

async function pressOn(selector, key) {
  await page.focus(selector);
  await page.keyboard.press(key);
}

test('the first screen of the whole system has all its tiers, and the details are folded', async () => {
  await open('slice');
  assert.equal(await text('.box .title'), 'users | edge | media | web | cache | sql | store | queue | push');
  const {y, height} = await page.locator('.diagram').boundingBox();
  assert.ok(y + height < 900, `the picture ends at ${y + height}`);
  assert.ok(await page.locator('.fold').count() > 3);
  assert.equal(await page.locator('.chart:visible').count(), 0);
});

test('the whole system has a box for each region, which unfolds and folds again', async () => {
  await follow('t=60');
  await pressOn('text=Show the regions', 'Enter');
  assert.equal(await page.locator('.box.folded').count(), 6);
  assert.match(await text('.box.folded.dead'), /east.*lost/);
  await pressOn('[data-view="web.api.south"]', 'Enter');
  assert.equal(await text('.inside h3'), 'Inside web.api.south, at 60s');
  const columnOf = async region => Math.round((await page.locator(`[data-fold=${region}]`).boundingBox()).x);
  assert.equal(await columnOf('west'), await columnOf('south'));
  await pressOn('[data-fold=south]', 'Enter');
  assert.match(await text('.box[data-view="web.api.south"] .kind'), /^service × /);
  await pressOn('[data-fold=south]', 'Enter');
  assert.equal(await page.locator('.box.folded').count(), 6);
});

test('the key of a sharded store has the members of its shard', async () => {
  await follow('t=23&view=sql.inboxes');
  assert.match(await text('.example'), /belongs to shard 1\. Its copies are on node 0 \(down\), .*\(primary\)/);
});

test('a diagram begins at the users although they get deliveries, and its text is readable', async () => {
  await open('chat_scale');
  const leftOf = async name => (await page.locator(`[data-view=${name}]`).boundingBox()).x;
  assert.ok(await leftOf('talkers') < await leftOf('phones') && await leftOf('phones') < await leftOf('chat'));
  assert.ok(await page.$eval('.diagram svg', one => one.getScreenCTM().a) > 0.85);
});

test('the promotion of first/failover is found with the keyboard', async () => {
  const {decisions} = JSON.parse(readFileSync(join(folder, 'failover/result.json')));
  const promoted = decisions.find(decision => decision.type === 'promoted').time_ns / 1e9;
  await open('failover');
  await pressOn('.strip input', 'Home');
  assert.match(await text('.logs p'), /^node 0 leads in term 1\./);
  await pressOn('[aria-label^="Next event"]', 'Enter');
  assert.match(await text('.story'), /^10s rows primary died/);
  assert.match(await text('[data-view=rows] .status'), /no leader, node 0 down/);
  assert.match(await text('.rate'), /all fail/);
  for (let step = 0; step < 10 && !/promoted/.test(await text('.story')); ++step) await page.keyboard.press('Enter');
  assert.match(await text('.story'), /rows node 1 was promoted to primary, because /);
  assert.ok(Math.abs(await now() - promoted) < 1e-6);
  assert.match(await text('.logs p'), /^node 1 leads in term 2\./);
});

test('a report begins with the verdict, its story and the picture', async () => {
  const tops = await page.evaluate(() => ['h1', '.lead', '.diagram', '.player', '.goals'].map(selector =>
    document.querySelector(selector).getBoundingClientRect().top + scrollY));
  assert.deepEqual(tops, tops.toSorted((one, other) => one - other));
  assert.ok(tops[2] < 450, String(tops));
});

test('a link leads to the same moment and view', async () => {
  await pressOn('[data-view=web]', 'Enter');
  const shown = await text('.story, .inside h3');
  await pressOn('text=Copy link', 'Enter');
  await page.reload();
  assert.equal(await text('.story, .inside h3'), shown);
  assert.match(shown, /promoted.*Inside web/);
});

test('play moves the moment, and pause holds it', async () => {
  await follow('t=5');
  await pressOn('.strip input', 'Space');
  await page.waitForFunction(() => document.querySelector('.strip input').valueAsNumber > 5.05);
  await page.keyboard.press('Space');
  const paused = await now();
  await page.evaluate(() => new Promise(resolve => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  assert.equal(await now(), paused);
});

test('all charts share the moment and the zoom', async () => {
  await follow('t=11.5');
  await pressOn('summary:has-text("Over time")', 'Enter');
  const legend = await text('.chart:has-text("view: requests") .legend');
  assert.match(legend, /answered0\/s.*failed[1-9]/);
  assert.match(await text('.chart:has-text("Attempts beside") .legend'), /web → rows[1-9]/);
  const needle = () => page.locator('.chart:has-text("rows: busy") .needle').evaluate(one => one.style.transform);
  const before = await needle();
  await pressOn('.chart .frame', '+');
  assert.notEqual(await needle(), before);
  assert.equal(await page.getAttribute('.strip input', 'min'), '4');  // 11.5 s less a quarter of 30 s
});

test('axe-core finds no serious fault', async () => {
  await unfold();
  assert.deepEqual(await accessibilityFaults(page), []);
});

test('the charts and the player mark skipped time, and call its figures estimates', async () => {
  const legend = () => text('.chart:has-text("view: requests") .legend');
  await open('failover', 't=6');
  assert.doesNotMatch(await text('.legend, .player'), /estimated|≈/);
  const skipped = JSON.stringify([{since: 4, until: 9}, {since: 27, until: 30}]);
  const file = join(folder, 'skipping.html');
  writeFileSync(file, readFileSync(fileOf('failover'), 'utf8').replace('"bands":', `"skipped":${skipped},"bands":`));
  await page.goto(`${pathToFileURL(file)}#t=6`);
  await unfold();
  assert.match(await legend(), /answered≈\d.*skipped \(estimated\)at [\d.]+s, estimated$/);
  assert.match(await text('.strip text'), /skipped \(estimated\)/);
  assert.equal(await page.getAttribute('.strip input', 'aria-valuetext'), '6s, estimated');
  for (const [time, words] of [[6, '6s estimated'], [30, '30s estimated'], [9, '9s'], [3, '3s']]) {
    await page.locator('.strip input').fill(String(time));
    assert.equal(await text('.now'), words);
  }
  assert.match(await legend(), /answered\d.*at [\d.]+s$/);
  const jumps = async () => (await page.getAttribute('#skipped-time path', 'd')).match(/M/g).length;
  assert.equal(await jumps(), 2);
  await pressOn('.chart .frame', '+');
  assert.equal(await jumps(), 1);
});

test('the flash sale opens at its backlog', async () => {
  await open('flash_sale');
  await follow('t=1.6');
  // 10,000 orders arrive from 1 s to 1.4 s, and the database stores 400 a second.
  const waiting = numberIn(await text('.partitions th'), /([\d,]+) messages for office\.order/);
  assert.ok(waiting > 9600 && waiting < 10000, String(waiting));
  assert.match(await text('[data-view=orders] .status'), /backlog of 9\.\d+k/);
  assert.match(await text('figcaption'), /order: latency.*orders: length/);
});

test('each kind has its shape, and the end of a fault is told in words', async () => {
  await open('three_tier');
  assert.deepEqual(await page.$$eval('[data-shape]', boxes => boxes.map(box => box.dataset.shape)),
    ['people', 'hexagon', 'stack', 'cylinder']);
  await open('failover');
  assert.match(await text('.strip title'), /25s: rows (primary|node 0) came back/);
  await open('slice');
  assert.match(await text('.strip title'), /shard 1 primary and west lost contact/);
  assert.doesNotMatch(await text('.strip title, .marks, .cell title'), /\[\d|The end of|s: (set|do|partition) /);
});

test('the inside views show an election, a ring, moving rows and a rebalance', async () => {
  await open('inside', 't=2&view=votes');
  assert.match(await text('.logs p'), /^No member leads/);
  await follow('t=4');
  assert.match(await text('.logs p'), /^node [12] leads in term \d\. The log of node 0 is \d+ records shorter/);
  assert.match(await text('[data-view=votes] .place'), /zone 0.*zone 1.*zone 2/);
  await follow('t=3.5&view=carts');
  assert.match(await text('.ring li'), /carts 1\d+%cut off/);
  await follow('t=1.5&view=rows');
  assert.match(await text('.example'), /belongs to shard [0-2]\. It is moving to shard 3/);
  assert.equal(await text('.stages [aria-current]'), 'copy rows');
  // A fourth shard gets a quarter of the keys. 360 samples have a standard error of 2.3%.
  assert.ok(Math.abs(numberIn(await text('.ring .big'), /(\d+)%/) - 25) < 7);
  await follow('t=7&view=orders');
  assert.match(await text('.reader'), /no reader.*packers 1/);
  assert.match(await text('.rate'), /(^| )100\/s/);
  await follow('t=9.5');
  assert.equal(await text('.reader'), Array(4).fill('packers 1').join(' | '));
});

test('a key has all its owners on the ring, and the quorum shows who answered', async () => {
  const examples = [];
  for (const time of [3.2, 3.35, 3.5, 3.65, 3.8]) {
    await follow(`t=${time}&view=carts`);
    examples.push(await text('.example'));
    const owners = examples.at(-1).match(/(?<=carts )\d/g);
    assert.equal(new Set(owners).size, 3);
    assert.equal(await text('.ring .copy'), owners.join(' | '));
    assert.equal(await text('.quorum .numbers b'), 'N = 3 | R = 2 | W = 2');
    // Two of three owners are always within reach, unless the isolated node coordinates.
    assert.match(await text('.quorum p'),
      /^This read needed 2 answers\. (carts [023] and carts [023] answered.* met|(carts 1|No node) .* missed)\.$/);
  }
  assert.match(examples.join(), /belongs to [^.]*carts 1 \(cut off\)/);
  assert.deepEqual(await accessibilityFaults(page), []);
});

test('a phone or a tablet needs no horizontal scrolling', async () => {
  await unfold();
  for (const width of [390, 768]) {
    await page.setViewportSize({width, height: 800});
    await page.waitForFunction(() => document.documentElement.scrollWidth <= globalThis.innerWidth);
  }
  await page.setViewportSize({width: 1280, height: 900});
});

async function assertWholePicture(name, height) {
  await page.setViewportSize({width: 1366, height});
  await page.goto('about:blank');  // a page chooses its picture when it loads
  await open(name);
  const picture = await page.locator('.diagram svg').boundingBox();
  const end = Math.floor(picture.y + picture.height);
  assert.ok(end <= height, `the picture of ${name} ends at ${end}`);
  assert.ok(end <= (await page.locator('.player').boundingBox()).y, `the player covers the picture of ${name}`);
  assert.ok(await page.$eval('.diagram svg', one => one.getScreenCTM().a) > 0.79, `the text of ${name} is too small`);
}

test('the first screen of a laptop has the whole picture of each run', async () => {
  const runs = readdirSync(folder, {withFileTypes: true}).filter(one => one.isDirectory() && one.name !== 'comparison');
  for (const {name} of runs) await assertWholePicture(name, 768);
});

test('a picture that is too tall begins compact, and expands to its zones', async () => {
  await open('inside');
  const top = await page.$eval('.diagram', one => one.getBoundingClientRect().top + scrollY);
  await assertWholePicture('inside', Math.round(top) + 405);
  assert.equal(await text('.place'), '');
  await pressOn('text=Expand the picture', 'Enter');
  assert.match(await text('[data-view=votes] .place'), /zone 0/);
  await page.setViewportSize({width: 1280, height: 900});
});

test('texts of a scenario stay text', async () => {
  await open('hostile');
  assert.match(await text('figcaption'), /^<\/script><img src=x onerror/);
  assert.equal(await page.locator('img, [onload], [onerror]').count(), 0);
});

test('an embedding page chooses a moment and learns of a click on a server', async () => {
  writeFileSync(join(folder, 'outer.html'), `<script>
    addEventListener('message', ({source, data}) => {
      if (data.napkin === 'action') document.title = JSON.stringify(data);
      if (data.napkin !== 'ready') return;
      source.postMessage({napkin: 'show', t: 1.5, view: 'web', scroll: true}, '*');
      source.postMessage({napkin: 'offer', actions: [{id: 'kill', label: 'Kill'}, {id: 'slow', label: 'Slow'}]}, '*');
    });</script><iframe sandbox="allow-scripts" width=600 height=800 src="hostile/report.html"></iframe>`);
  await page.goto(pathToFileURL(join(folder, 'outer.html')).href);
  await page.frameLocator('iframe').locator('.server[role=button]').press('Enter');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.waitForFunction(() => document.title);
  assert.deepEqual(JSON.parse(await page.title()),
    {napkin: 'action', id: 'slow', address: 'web[0]', component: 'web', t: 1.5});
});

test('a comparison has its chart', async () => {
  await open('comparison');
  assert.match(await text('.legend'), /p99 before.*p99 after/);
});

test('the page of first/three_tier has at most 500 kB, with the licences of its libraries', () => {
  assert.ok(statSync(fileOf('three_tier')).size <= 500e3);
  assert.match(readFileSync(fileOf('three_tier'), 'utf8'), /@dagrejs\/dagre\s+Copyright.*uplot\s+The MIT License/s);
});
