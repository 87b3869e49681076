// A user of napkin.html makes the usual mistakes, and finds each one marked at its place.
// whiteboard_tasks.mjs runs these tasks.
import assert from 'node:assert/strict';
import {travel} from './journeys.mjs';
import {ADDRESS, SMALL, task} from './workplace_user.mjs';

const PHONE = {width: 390, height: 844};
const isShown = (user, selector) => user.page.isVisible(selector);
const scaleOf = user => user.page.$eval('#canvas .box', box => box.getScreenCTM().a);
const placesOf = user =>
  user.page.$$eval('[data-box], [data-note]', all => all.map(one => one.getAttribute('transform')));

/** The boxes that hide a part of an arrow. */
const crossedBy = (user, ends) => user.page.$eval(`[data-arrow="${ends}"] .grip`, line => {
  const points = Array.from({length: 49}, (_, index) =>
    line.getPointAtLength(line.getTotalLength() * (index + 1) / 50).matrixTransform(line.getScreenCTM()));
  return [...document.querySelectorAll('[data-box]')].filter(box => {
    const {left, right, top, bottom} = box.querySelector('.outline').getBoundingClientRect();
    return points.some(({x, y}) => x > left && x < right && y > top && y < bottom);
  }).map(box => box.dataset.box);
});

task('the chat of the textbook, drawn through a push service and back, delivers each message once', async user => {
  await user.begin('empty sheet');
  await user.watchErrors();
  await travel(user, [() => user.drop('clients', 190, 330), () => user.addOther('push_service'),
    () => user.click('Close'), () => user.box('push_service').locator('.title')
      .dragTo(user.page.locator('#canvas'), {targetPosition: {x: 480, y: 400}, steps: 3}),
    () => user.drop('service', 720, 180), () => user.drop('queue', 1050, 280), () => user.drop('service', 850, 450),
    () => user.connect('clients', 'push_service'), () => user.pull('push_service', 'service')], () => {});
  await user.see('#advice', 'Users send to service, and receive through push_service. push_service only delivers');
  await user.look('chat_turned');
  await travel(user, [['service', 'queue'], ['queue', 'service_2'], ['service_2', 'push_service']]
    .map(ends => () => user.connect(...ends)), () => {});
  assert.equal((await user.verdict()).verdict, 'No objectives');
  await user.page.getByLabel('Moment of the run').press('End');
  for (const arrow of ['clients service', 'service_2 push_service', 'push_service clients']) {
    await user.see(`[data-label="${arrow}"]`, /^([89]\d|1[012]0)\/s$/);
  }
  assert.ok(!await isShown(user, '#why'));
  assert.deepEqual(await user.errors(), []);
  await user.look('chat');
});

// As an earlier release has saved the chat of the textbook.
const CIRCLING = `napkin: 1
name: Chat
components:
  clients: {kind: clients, arrivals: {poisson: 100/s}, users: 2k, calls: sockets.push}
  sockets: {kind: push_service, users: 2k, connected: 2k, deliver: api.handle}
  api: {kind: service, on: {handle: [{work: 1ms}, {call: queue.publish}]}}
  queue: {kind: queue, partitions: 16, consumers: [{call: sender.handle, group: {}}]}
  sender: {kind: service, on: {handle: [{work: 1ms}, {call: sockets.push}]}}
run: {seed: 1, duration: 20s, warm_up: 2s}
`;

task('a loop is marked at the arrow that closes it, and Why? names it and ends it', async user => {
  await user.beginWith(CIRCLING.replace(', {call: queue.publish}', ''));
  assert.equal(await user.page.locator('.looping').count(), 0);
  assert.equal((await user.after(() => user.connect('api', 'queue'))).verdict, 'Overloaded');
  await user.see('[data-label="api queue"]', 'endless loop');
  assert.equal(await user.page.locator('.arrow.looping').count(), 4);
  await user.see('#advice', 'Each request circles for ever: sockets → api → queue → sender → sockets.');
  assert.deepEqual(await crossedBy(user, 'api queue'), []);
  await user.click('Why?');
  await user.see('#remedies[aria-busy=false] > b', 'circles for ever');
  await user.lookTwice('loop');
  await user.page.setViewportSize(PHONE);
  await user.look('loop');
  const cure = user.page.locator('.remedy', {hasText: 'Users send to api, and receive through sockets'});
  assert.equal((await user.after(() => cure.click())).verdict, 'No objectives');
  assert.equal(await user.page.locator('.looping').count(), 0);
});

task('another meaning of an older arrow replaces its call, and a further call has its own menu', async user => {
  const text = SMALL.replace('5ms}]', '5ms}, {call: rows.read, key: user}, {call: jobs.publish}]')
    .replace('run:', '  rows: {kind: sql}\n  jobs: {kind: queue}\nrun:');
  await user.beginWith(text);
  await user.arrow('web', 'rows').press('Enter');
  await user.see('dialog.menu button', '✓ Call rows.read');
  await user.look('older_arrow');
  await user.click('Call rows.write');
  assert.equal(await user.text(), text.replace('rows.read', 'rows.write'));
  await user.arrow('web', 'rows').press('Enter');
  await user.click('Add a further call …');
  await user.click('Call rows.read');
  assert.match(await user.text(), /rows.write, key: user}, {call: jobs.publish}, {call: rows.read}/);
});

task('the error of a script is marked at its line, and the right script has no outage', async user => {
  await user.arrive();
  await user.choose('lessons/token_bucket');
  await user.after(() => user.page.locator('.answers button').first().click());
  await user.click('Edit the script');
  await user.typeAfter('return state.count <= rule.limit', 't');
  await user.see('#status', 'Stopped by a mistake');
  await user.see('#mistakes', /^Line 29 .*admit failed: attempt to compare number with nil$/);
  await user.see('.cm-lintRange-error', 'state.count <= rule.limitt');
  assert.doesNotMatch(await user.page.textContent('.task'), /does not count/);
  assert.ok(!await isShown(user, '#results'), 'the details have opened');
  assert.ok((await user.page.locator('#editor').boundingBox()).height >= 200, 'the editor has under ten lines');
  await user.look('typo');
  await user.page.keyboard.press('Backspace');
  await user.see('#status', 'Missed');
  assert.equal(await user.page.locator('#mistakes li, .cm-lintRange-error').count(), 0);
  await user.click('Show our solution');
  assert.equal((await user.after(() => user.click('Write it into the scenario'))).verdict, 'Met');
  await user.see('[data-box=users] .kind', '50/s at first');
  await user.see('[data-figure=refused]', /8\d/);
  assert.ok(!await isShown(user, '#why') && !await isShown(user, '[data-figure=outage], [data-of=outage]'));
  await user.look('bucket');
});

task('a wide drawing stands upright on a phone, and keeps its places until a move', async (user, another) => {
  await user.begin('empty sheet');
  for (const [index, kind] of ['clients', 'service', 'sql'].entries()) await user.drop(kind, 190 + 480 * index, 330);
  await user.connect('clients', 'service');
  await user.after(() => user.connect('service', 'sql'));
  await user.page.mouse.dblclick(1000, 180);
  await user.page.keyboard.type('One server is enough');
  await user.page.keyboard.press('Escape');
  const wide = await placesOf(user);
  await user.click('Share');
  await user.see('#how', 'paste');
  const reader = await another();
  const desktop = reader.page.viewportSize();
  await reader.page.setViewportSize(PHONE);
  await reader.arrive((await user.page.inputValue('#link')).replace('napkin:', `${ADDRESS}#`));
  await reader.verdict();
  assert.ok(await scaleOf(reader) > 0.9, `the scale is ${await scaleOf(reader)}`);
  await reader.see('[data-note]', 'One server is enough');
  await reader.look('shared');
  const upright = await placesOf(reader);
  await reader.box('sql').press('ArrowRight');
  assert.deepEqual((await placesOf(reader)).map((place, index) => place === upright[index]), [true, true, false, true]);
  await reader.click('Undo');
  await reader.page.setViewportSize(desktop);
  await reader.page.locator(`[data-box=sql][transform="${wide[2]}"]`).waitFor();
  assert.deepEqual(await placesOf(reader), wide);
});
