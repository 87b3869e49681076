// A beginner opens napkin.html, breaks a system, asks questions and mends it. whiteboard_tasks.mjs runs these tasks.
import assert from 'node:assert/strict';
import {JOURNEYS, travel} from './journeys.mjs';
import {SMALL, task} from './workplace_user.mjs';

for (const {name, actions, cause, change: [figure, before, after]} of JOURNEYS) {
  task(`a journey from an empty sheet: ${name}`, async user => {
    await user.begin('empty sheet');
    await user.watchErrors();
    const told = [];
    assert.ok(actions(user).length <= 20);
    await travel(user, actions(user),
      async () => told.push(await user.page.locator('#remedies > b').allTextContents()));
    assert.match(told.join(), cause);
    assert.match(await user.page.textContent(`#contrast .before [data-of=${figure}]`), before);
    assert.match(await user.page.textContent(`#contrast .after [data-of=${figure}]`), after);
    assert.deepEqual(await user.errors(), []);
    await user.look(name.replaceAll(' ', '_'));
  });
}

task('the page opens on a moving system, which goes on after a change, unless motion is reduced', async user => {
  await user.page.emulateMedia({reducedMotion: 'no-preference'});
  await user.arrive();
  await user.see('#player .main', 'Pause');
  await user.see('#advice', 'Break something');
  assert.equal(await user.page.locator('dialog[open]').count(), 0);
  await user.verdict();
  await user.after(() => user.page.locator('#sliders input').press('ArrowLeft'));
  await user.click('Pause');
  await user.lookTwice('opening');
  await user.page.emulateMedia({reducedMotion: 'reduce'});
  await user.reload();
  await user.verdict();
  await user.see('#sliders', '400/s');
  assert.equal(await user.page.textContent('#player .main'), 'Play');
});

task('the whole system shows its first run before its verdict', async user => {
  await user.page.setViewportSize({width: 390, height: 844});
  await user.begin('whole system');
  await user.see('#player .main', 'Play');
  await user.click('Stop');
  await user.see('[data-label="users edge"]', '/s');
  await user.lookTwice('whole_run');
  await user.page.setViewportSize({width: 1366, height: 768});
  await user.click('Fit');
  await user.lookTwice('whole_run');
});

task('on a phone, the first system loses its database late, and gets a replica despite its objectives', async user => {
  await user.page.setViewportSize({width: 390, height: 844});
  await user.arrive();
  await user.verdict();
  const bottom = await user.page.$eval('#sliders input', slider => slider.getBoundingClientRect().bottom + scrollY);
  assert.ok(bottom > 0 && bottom <= 844, `the slider of the load ends at ${bottom}`);
  await user.look('opening');
  await user.page.getByLabel('Moment of the run').fill('28');
  await user.open('rows');
  await user.after(() => user.click('Kill it'));
  assert.match(await user.text(), /duration: 38s/);
  await user.click('Why?');
  await user.see('.remedy', 'rows.replicas');
  await user.page.locator('#remedies summary').click();
  await user.see('#remedies details', /request started.*A run without "kill rows/);
  await user.lookTwice('remedies');
  await user.page.locator('.remedy', {hasText: 'rows.replicas'}).click();
  await user.see('#contrast .after [data-of=outage]', /\ds$/);
  await user.click('Pause');
  await user.look('mended');
});

task('the workers of a drawn queue grow with their servers, and an opened box covers nothing', async user => {
  await user.begin('empty sheet');
  await travel(user, JOURNEYS[2].actions(user).slice(0, -2), () => {});
  await user.see('#state', /Overloaded.*backlog \d/s);
  for (const id of ['queue', 'service']) await user.box(id).press('o');
  await user.look('opened');
  const places = await user.page.$$eval('#canvas :is(.outline:not(.trim), .rate)',
    all => all.map(one => one.getBoundingClientRect().toJSON()));
  places.forEach((one, index) => assert.deepEqual(places.slice(0, index).filter(other =>
    one.left < other.right && other.left < one.right && one.top < other.bottom && other.top < one.bottom), []));
  await user.set('service_2', {replicas: 3});
  await user.see('#contrast .after [data-of=backlog]', 'none');
});

task('the arrows of the autocomplete cache its reads and queue its writes', async user => {
  await user.begin(/autocomplete/i);
  for (const kind of ['cache', 'queue']) await user.click(`Add ${kind}`);
  for (const [from, to] of [['api', 'cache'], ['api', 'queue'], ['queue', 'tries']]) await user.connect(from, to);
  assert.match(await user.text(),
    /suggest: .*cache.get.*not_found.*tries.suggest.*cache.put.*\n.*search: .*queue.publish[^]*consumers: .*tries.add/);
});

task('the mouse changes a scenario with common names, and they stay', async user => {
  await user.beginWith(SMALL.replace('replicas: 2', 'pods: 1').replace(' on:', ' handlers:').replace('expect:', 'slo:')
    .replace('params:', 'parameters:').replace('run:', 'faults: []\nrun:'));
  await user.see('#sliders', '100/s');
  await user.see('#goals', '1 of 1 met');
  await user.open('web');
  assert.ok((await user.after(() => user.click('Kill it'))).fingerprint);
  assert.ok((await user.after(() => user.fill({replicas: 3}))).fingerprint);
  assert.match(await user.text(), /pods: 3[^]*faults: \[\{at: .*kill: .*web/);
});

task('the questions have buttons, and zones and the duration have fields', async user => {
  await user.beginWith(SMALL.replace('run:', '  rows: {kind: sql}\nrun:').replace('5ms}]', '5ms}, {call: rows.read}]'));
  await user.card('Setup');
  await user.after(() => user.fill({'Zones': 2, 'Duration of the run': 12}, user.page.locator('#setup')));
  await user.look('setup');
  assert.match(await user.text(), /duration: 12s[^]*regions: \{main: \{zones: 2\}\}/);
  const answer = pattern => user.page.frameLocator('#capacity iframe').getByText(pattern).first().waitFor();
  for (const [question, pattern] of [['How much load does it take?', /3\d\d\/s/],
    ['How long does a move take?', /from 1 to 2 shards takes/], ['What may fail?', /any 1 of front, web, rows/]]) {
    await user.click(question);
    await answer(pattern);
  }
  await user.page.selectOption('#parameter', {label: 'a zone'});
  await user.click('Search');
  await answer(/survive.* zone/);
  assert.doesNotMatch(await user.page.textContent('#capacity'), /so far/);
  await user.page.locator('#asking summary').click();
  await user.look('asked');
});
