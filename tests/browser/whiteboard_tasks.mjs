// Draws on the picture of napkin.html, breaks it and reads it; workplace_user.mjs describes the arguments.
import assert from 'node:assert/strict';
import {Drawer, drawTextbook} from './drawing_user.mjs';
import './mending_tasks.mjs';
import './mistake_tasks.mjs';
import './sheet_tasks.mjs';
import {ADDRESS, SMALL, doTasks, task} from './workplace_user.mjs';

const ZONES = SMALL.replace('components:', 'regions: {east: {zones: 2}, west: {}}\ncomponents:')
  .replace('kind: clients,', 'kind: clients, region: east,').replace('kind: balancer,', 'kind: balancer, region: east,')
  .replace('replicas: 2', 'replicas: 2\n    region: east')
  .replace('run:', '  rows: {kind: sql, region: west}\nrun:').replace('5ms}]', '5ms}, {call: rows.read}]')
  .replace('components:', 'links: [{between: [east, west], latency: 5ms}]\ncomponents:');

const seek = (user, seconds) => user.page.getByLabel('Moment of the run').fill(String(seconds));
const now = async user => Number(await user.page.getByLabel('Moment of the run').inputValue());
const centreOf = async (user, id) => {
  const {x, y, width, height} = await user.box(id).locator('.outline').first().boundingBox();
  return {x: x + width / 2, y: y + height / 2};
};
const placesOf = user => user.page.$$eval('[data-box]', all => all.map(one => one.getAttribute('transform')));

const POINTS = {clients: [170, 300], balancer: [420, 220], service: [700, 300], sql: [920, 420]};
for (const order of [
  'clients, balancer, service, sql, clients balancer, balancer service, service sql',
  'sql, service, service sql, balancer, balancer service, clients, clients balancer',
  'balancer, clients, clients balancer, sql, service, service sql, balancer service',
]) {
  task(`an empty sheet leads to a dead database and its outage: ${order}`, async user => {
    await user.begin('empty sheet');
    await user.watchErrors();
    const steps = order.split(', ').map(step => step.split(' '));
    const actions = [
      ...steps.map(([from, to]) => () => to ? user.connect(from, to) : user.drop(from, ...POINTS[from])),
      () => user.box('sql').locator('[data-address]').click(),
      () => user.click('Kill it')];
    for (const act of actions) {
      await act();
      await user.page.waitForTimeout(1000);  // for the list of mistakes
    }
    assert.ok(actions.length <= 12);
    await user.see('[data-box=sql].dead', 'down');
    await user.see('[data-label="service sql"]', 'fail');
    await user.see('[data-figure=outage]', /outage \d/);
    assert.deepEqual(await user.errors(), []);
    await user.lookTwice('outage');
  });
}

task('the picture of the shortener in the textbook passes with the offered arrows and typed sizes', async user => {
  await user.begin('URL shortener');
  await drawTextbook(user);
  assert.deepEqual((await user.drawn('arrow')).sort(),
    ['balancer web', 'the users balancer', 'web cache', 'web snowflake', 'web sql']);
  await user.see('[data-label="web sql"]', 'on a miss');
  assert.equal(await user.judge(), 'Met',
    `${await user.page.locator('#verdicts, #mistakes').allInnerTexts()}${await user.text()}`);
  await user.lookTwice('textbook');
});

task('a dropped box stays at its point, also in a link, and says what it needs', async (user, another) => {
  await user.begin('empty sheet');
  const canvas = await user.page.locator('#canvas').boundingBox();
  for (const kind of ['clients', 'service']) await user.drop(kind, ...POINTS[kind]);
  await user.see('[data-box=clients]:not(.hurt) .need', 'Drag its +');
  await user.see('[data-box=service] .need', 'No arrow leads here');
  await user.click('Run');
  await user.see('#status', 'Not finished');
  await user.lookTwice('unfinished');
  const run = await user.after(() => user.connect('clients', 'service'));
  const {x, y} = await centreOf(user, 'service');
  assert.ok(Math.hypot(x - canvas.x - POINTS.service[0], y - canvas.y - POINTS.service[1]) < 2, `${x}, ${y}`);
  await user.box('service').locator('.title').dragTo(user.page.locator('#canvas'), {targetPosition: {x: 600, y: 150}});
  assert.deepEqual(await user.after(() => user.click('Run')), run);
  const places = await placesOf(user);
  await user.set('service', {Name: 'web'});
  await user.set('clients', {arrivals: 1000});
  assert.match(await user.text(), /poisson: 1000\/s/);
  await user.click('Share');
  await user.see('#how', 'paste');
  const student = await another();
  await student.arrive((await user.page.inputValue('#link')).replace('napkin:', `${ADDRESS}#`));
  await student.box('web').waitFor();
  assert.equal((await placesOf(student))[0], places[0]);
  assert.deepEqual(await placesOf(student), await placesOf(user));
  await user.page.keyboard.press('Escape');
  await user.set('web', {Name: 'service'});
  assert.deepEqual(await placesOf(user), places);
});

task('undo and redo take moves and edits in their order', async user => {
  await user.beginWith(SMALL);
  const states = [await placesOf(user)];
  for (const act of [
    () => user.box('web').locator('.title')
      .dragTo(user.page.locator('#canvas'), {targetPosition: {x: 900, y: 120}, steps: 3}),
    () => user.drop('cache', 500, 420), () => user.box('front').press('ArrowUp'), () => user.click('Tidy'),
  ]) {
    await act();
    assert.notDeepEqual(await placesOf(user), states.at(-1));
    states.push(await placesOf(user));
  }
  for (const [button, expected] of [['Undo', states.toReversed()], ['Redo', states]]) {
    for (const places of expected.slice(1)) {
      await user.click(button);
      assert.deepEqual(await placesOf(user), places, button);
    }
  }
  await user.reload();  // only the steps of the text are saved
  await user.click('Undo');
  assert.equal(await user.text(), SMALL);
});

task('a box that was moved in an earlier release keeps its distance', async (user, another) => {
  const xOf = async (one, shifts) => {
    const work = {id: 'own/a', name: 'own/a', origin: 'new', text: SMALL, original: SMALL, seed: '', lesson: '',
      files: {}, attempts: [], shifts};
    await one.page.addInitScript(entries => window === top && Object.assign(localStorage, entries),
      {'napkin.work.own/a': JSON.stringify(work), 'napkin.current': work.id});
    await one.begin('Go on with');
    return (await placesOf(one)).map(place => Number(place.match(/-?[\d.]+/)[0]));
  };
  const [usual, moved] = [await xOf(user), await xOf(await another(), {front: {x: 40, y: 90}})];
  assert.deepEqual(moved.map((x, index) => Math.round(x - usual[index])), [0, 40, 0]);
});

task('a click on an arrow offers its other meanings, and an unused reply is marked', async user => {
  await user.begin('URL shortener');
  const starter = await user.text();
  await user.drop('sql', 900, 560);
  await user.connect('web', 'sql');
  await user.see('#advice', 'Store here, and read here on a miss');
  await user.page.locator('[data-label="web sql"] text').first().click();
  await user.look('meanings');
  await user.click('Call sql.read in open');
  assert.doesNotMatch(await user.text(), /sql.write/);
  await user.see('[data-label="web sql"]', 'reply unused');
  await user.arrow('web', 'sql').press('Enter');
  await user.click('Remove the arrow');
  assert.equal((await user.text()).replace('  sql: {kind: sql}\n', ''), starter);
});

task('a cache and a store give the same steps in both orders', async (user, another) => {
  const texts = [];
  for (const [one, order] of [[user, ['cache', 'sql']], [await another(), ['sql', 'cache']]]) {
    await one.beginWith(SMALL);
    for (const kind of ['cache', 'sql']) await one.click(`Add ${kind}`);
    for (const kind of order) await one.connect('web', kind);
    texts.push(await one.text());
  }
  assert.equal(texts[0], texts[1]);
  assert.ok(texts[0].includes(
    '{call: cache.get, not_found: [{call: sql.read}, {call: cache.put}], otherwise: [{call: sql.read}]}'), texts[0]);
});

task('servers, zones, regions, shards and the load change by a click at the time of the player', async user => {
  await user.beginWith(ZONES);
  const onServer = address => () => user.page.locator(`#canvas [data-address="${address}"]`).click();
  for (const [open, label, event, sight] of [
    [onServer('web[1]'), 'Slow it to 20%', 'slow: "web[1]", speed: 20%', ['[data-box=web] .status', 'slow']],
    [onServer('web[1]'), 'Kill zone 1', 'kill: "east.zone[1]"', ['[data-box=web] .status', 'down']],
    [onServer('web[0]'), 'Cut the region east off', 'partition: [east, west]', ['[data-figure=outage]', /\d/]],
    [() => user.open('rows'), 'Grow to 2 shards, with 100k rows', 'do: rows.reshard',
      ['[data-address^="rows.shard[1]"]', '1']],
    [() => user.open('web'), 'Add a server', 'add: {to: web, replicas: 1}', ['[data-address="web[2]"]', '2']],
    [() => user.open('users'), 'Double the load', 'set: users.rate, to: 200/s', ['[data-label="users front"]', /^2/]],
  ]) {
    await seek(user, 4);
    await open();
    assert.match((await user.after(() => user.click(label))).fingerprint, /^\w{16}$/, label);
    await user.see('#player .main', 'Pause');
    assert.ok(await now(user) >= 4);
    await user.see(...sight);
    // Or else the next run would play on. The player may have reached its end already.
    await user.page.$eval('#player .main', one => one.textContent === 'Pause' && one.click());
    assert.ok((await user.text()).includes(`{at: 4s, ${event}`), await user.text());
    await user.card('Events: 1');
    await user.after(() => user.page.locator('#timeline').getByRole('button', {name: /^Remove/}).click());
    await user.card('Events: 0');
  }
});

/** Runs in the page: the next check waits until `release` is called. */
function holdCheck() {
  const {prototype} = globalThis.Worker;
  const {postMessage} = prototype;
  prototype.postMessage = function (order) {
    if (order.words[0] !== 'check') return postMessage.call(this, order);
    prototype.postMessage = postMessage;
    globalThis.release = () => this.postMessage(order);
  };
}

task('a click plays its first run before the verdict, which leaves the player where it is', async user => {
  await user.beginWith(SMALL);
  await user.page.evaluate(holdCheck);
  await seek(user, 4);
  await user.page.locator('#canvas [data-address="web[1]"]').click();
  await user.click('Kill it');
  await user.see('[data-box=web] .status', 'down');
  await user.see('#status', 'Running');
  await user.click('Pause');
  await seek(user, 7);
  await user.after(() => user.page.evaluate(() => globalThis.release()));
  await user.see('#score', 'p99');
  assert.equal(await now(user), 7);
  await user.see('#player .main', 'Play');
});

task('a run that ends just after an edit moves no box', async user => {
  await user.beginWith(SMALL);
  await user.page.evaluate(holdCheck);
  await user.click('Add cache');
  await user.page.waitForFunction(() => 'release' in globalThis);
  await user.page.evaluate(() => void (globalThis.setTimeout = () => 0));  // the next run must not begin yet
  await user.click('Add sql');
  const places = () => Promise.all([user.page.locator('#canvas'), user.box('web')].map(one => one.boundingBox()));
  const before = await places();
  await user.after(() => user.page.evaluate(() => globalThis.release()));
  assert.deepEqual(await places(), before);
});

task('an objective is set on the picture, marks its cause, and a click applies a remedy', async user => {
  await user.beginWith(SMALL.replace('100/s', '450/s').replace(/^expect.*\n/m, ''));
  await user.card('Objectives: 0');
  const missed = await user.after(() => user.pick('Add an objective', 'p99(get) < 100ms'));
  assert.equal(missed.verdict, 'Missed');
  await user.see('[data-box=web]:has(.halo) .label', 'p99(get) < 100ms');
  await user.box('web').locator('.opener').click();
  await user.see('[data-address="web[1]"]', /100%[\d.]+ wait/);
  await user.lookTwice('missed');
  await user.click('Why?');
  const remedy = user.page.locator('.remedy', {hasText: /^Give web \d (cores|servers)/}).first();
  await remedy.waitFor();
  await user.look('remedies');
  assert.equal((await user.after(() => remedy.click())).verdict, 'Met');
  assert.equal(await user.page.locator('.halo').count(), 0);
});

task('one diagram and one player fill two thirds of the screen, and the details open on demand', async user => {
  await user.begin('empty sheet');
  await user.after(() => user.choose('first/failover'));
  await user.see('#state', /Met.*p99.*errors.*outage 3[.\d]*s.*\$\d.* a month/s);
  const {width, height} = await user.page.locator('#canvas').boundingBox();
  assert.ok(width * height >= 1366 * 768 * 2 / 3, `${width} x ${height}`);
  await user.lookTwice('failover');
  await seek(user, 20);
  await user.box('rows').press('o');
  assert.match((await user.box('rows').locator('.entry').allTextContents()).join('; '), /^node 0down; node 1primary/);
  await user.open('rows');
  await user.click('▸ Look inside');
  await user.see('.inside', 'node 1 leads in term 2');
  await user.lookTwice('inside');
  await user.click('Details');
  await user.report.locator('h1').waitFor();
  await user.report.locator('#replay').waitFor({state: 'hidden'});
  await user.look('details');
  await user.click('YAML');
  await user.report.locator('.diagram').waitFor();
  assert.ok(await user.page.isHidden('#player'));
  assert.equal(await user.report.getByLabel('Moment of the run').inputValue(), '20');
});

task('a lesson is solved with its one control, also on a phone', async user => {
  await user.page.setViewportSize({width: 390, height: 844});
  await user.begin('Balancing');
  assert.equal((await user.after(() => user.page.locator('.answers button').first().click())).verdict, 'Missed');
  await user.see('[data-box=web] [data-address="web[3]"]', 'slow');
  assert.ok(await user.page.$eval('#canvas .box', box => box.getScreenCTM().a) > 0.75, 'the text is too small');
  for (const controls of ['#sliders', '#palette']) assert.ok(await user.page.isHidden(controls), controls);
  await user.lookTwice('lesson');
  await seek(user, 12);
  await user.click('Watch it');
  await user.see('.inside h3', 'Inside web, at 30s');
  await user.look('watched');
  await user.click('Close');
  assert.equal((await user.after(() => user.pick('front.balance', 'least_connections'))).verdict, 'Met');
  await user.see('.task', 'Solved');
});

await doTasks(Drawer);
