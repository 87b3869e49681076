// A beginner opens napkin.html, breaks a system, asks questions and mends it. whiteboard_tasks.mjs runs these tasks.
import assert from 'node:assert/strict';
import {JOURNEYS, chain, kill, load, split, travel, writes} from './journeys.mjs';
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

/** Asks "Why?", and returns the remedies at the end of the search. */
async function remediesOf(user) {
  await user.click('Why?');
  await user.page.locator('#remedies[aria-busy=false]').waitFor();
  return user.page.locator('.remedy').allTextContents();
}

task('each remedy for a busy database ends the errors, and a cache and read replicas are among them', async user => {
  await user.begin('empty sheet');
  await travel(user, [...chain(user, 'clients', 'service', 'sql'), load(user, '3000/s')], () => {});
  const remedies = await remediesOf(user);
  await user.lookTwice('cures');
  // A breaker also relieves the database, but 97% of the requests still fail.
  assert.deepEqual(remedies.map(text => text.match(/^(.*) errors fall from 9\d\S* to 0%; \$\d+ more a month/)?.[1]),
    ['Put a cache before sql', 'Give sql 2 read replicas', 'Split sql into 3 shards', 'Give sql 9 cores'],
    remedies.join('\n'));
  await user.after(() => user.page.locator('.remedy').first().click());
  await user.see('#contrast .after [data-of=errors]', /^0%$/);
  assert.deepEqual(await user.drawn('arrow'), ['clients service', 'service cache', 'service sql']);
  await user.look('cached');
});

// Behind the full tier is a partner whom no setting mends.
const DEAD_END = `napkin: 1
name: Dead end
components:
  users: {kind: clients, arrivals: {poisson: 60/s}, calls: web.get}
  web: {kind: service, cores: 1, on: {get: [{work: 30ms}, {call: bank.pay}]}}
  bank: {kind: service, belongs_to: provider, on: {pay: [{wait: 300ms}, {return: unavailable}]}}
run: {duration: 10s}
expect: [p99(get) < 200ms]
`;

task('a search without a full remedy offers the next step, and has no bar', async user => {
  await user.beginWith(DEAD_END);
  await user.click('Why?');
  await user.see('#details', /^(Searching|So far)/);
  assert.equal(await user.page.getAttribute('#progress', 'value'), null);
  await user.page.locator('#remedies[aria-busy=false]').waitFor();
  await user.see('#remedies > p', 'This one removes the first cause; then ask again.');
  assert.match((await user.page.locator('.remedy').allTextContents()).join(),
    /^Give web [34] (cores|servers) \$[\d.]+ more a month$/);
  await user.look('next_step');
  await user.page.locator('#remedies summary').click();
  await user.see('#remedies details', /What remains: .*bank.*For example, one/);
  await user.page.waitForFunction(() => document.querySelector('#remedies details').getBoundingClientRect().bottom
    <= document.getElementById('mending').getBoundingClientRect().bottom);
  await user.look('next_step_evidence');
  assert.equal((await user.after(() => user.page.click('.remedy'))).verdict, 'Missed');
  assert.match(await user.text(), /web: .*(cores|replicas): [34]/);
  await user.look('next_step_taken');
  await user.click('Why?');
  await user.see('#remedies > b', 'bank');
});

// One of the two servers has two of the three partitions.
const UNEVEN = `napkin: 1
name: Uneven
components:
  users: {kind: clients, arrivals: {poisson: 180/s}, calls: jobs.publish}
  jobs: {kind: queue, partitions: 3, consumers: [{call: mail.send, group: {}}]}
  mail: {kind: service, replicas: 2, on: {send: [{work: 1ms}, {wait: 9ms}]}}
run: {seed: 1, duration: 20s}
`;

task('the figure of one server says so, and the panel has the figure of its box', async user => {
  assert.equal((await user.beginWith(UNEVEN)).verdict, 'Overloaded');
  await user.see('#goals', /Objectives: 0(?! of)/);
  await user.see('[data-figure=backlog]', 'backlog at the bottleneck');
  await user.click('Why?');
  await user.see('#remedies > b', /the busiest server of mail gets 1[012]\d\/s of the messages of jobs/);
  await user.open('mail');
  await user.see('#played-load', /At [\d.]+s, workers of the busiest server/);
  assert.equal(await user.page.textContent('#played-load b'),
    `${await user.page.textContent('[data-box=mail] .share')} busy`);
  await user.see('#inspector .sum', /^mail, cores: /);
  await user.page.locator('#played-load').scrollIntoViewIfNeeded();
  await user.look('uneven');
});

task('a cache without a fallback gets one from its arrow, or as a remedy', async user => {
  const text = SMALL.replace(/^expect.*\n/m, '').replace('run:', '  memo: {kind: cache}\n  rows: {kind: sql}\nrun:')
    .replace('5ms}]', '5ms}, {call: memo.get, not_found: [{call: rows.read}, {call: memo.put}]}]');
  await user.beginWith(text);
  await user.arrow('web', 'memo').press('Enter');
  await user.after(() => user.click('Read rows if memo fails in get'));
  assert.equal(await user.text(), text.replace('memo.put}]', '$&, otherwise: [{call: rows.read}]'));
  await user.after(() => user.click('Undo'));
  await travel(user, kill(user, 'memo'), () => {});
  assert.match((await remediesOf(user))[0], /^Read rows if memo fails no outage; free/);
  await user.open('memo');
  assert.ok(await user.page.$eval('#figures', one => one.scrollWidth <= one.clientWidth), 'the figures are cut off');
  await user.look('fallback');
  await user.page.locator('.remedy').first().click();
  await user.see('#contrast .after [data-of=outage]', 'none');
});

const LATE_FLOOD = `napkin: 1
name: Late flood
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, key: {zipf: {n: 1k}}, calls: web.get}
  web:
    kind: service
    on: {get: [{call: memo.get, not_found: [{call: rows.read}, {call: memo.put}], otherwise: [{call: rows.read}]}]}
  memo: {kind: cache, warm: settled}
  rows: {kind: sql, cores: 1}
run: {seed: 1, duration: 20s}
timeline: [{at: 3s, kill: "memo[0]"}, {at: 9s, set: users.rate, to: 700/s}]
`;

task('a dead cache is named, and gets a second server, also if only a later load floods its store', async user => {
  await user.beginWith(LATE_FLOOD);
  await user.click('Why?');
  await user.see('#remedies > b', /the only server of memo died\. Now work piles up, because .* of rows/);
  await user.see('.remedy', 'Give memo 2 servers');
});

task('a move is followed to its end, and changes the price', async user => {
  await user.begin('empty sheet');
  await travel(user, [...writes(user, '1000/s'), ...split(user)], () => {});
  await user.see('#total', /^\$238, then \$357 a month$/);  // one more server with four cores
  await user.page.waitForFunction(() => document.querySelector('[aria-label="Moment of the run"]').max > 20);
  await user.verdict();
  await user.see('#advice', 'Break something');
  await user.page.getByLabel('Moment of the run').press('End');
  await user.see('[data-box=sql] .share', /^[45]\d%$/);  // 1000/s x 4ms / 8 cores
  await user.look('moved');
  await user.card('Setup');
  await user.after(() => user.fill({'Duration of the run': 5}, user.page.locator('#setup')));
  await user.see('#advice', /The move of sql needs about \d+s more/);
  await user.look('moving');
  await user.after(() => user.click('Follow it to its end'));
  await user.see('#advice', 'Break something');
});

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
  await user.see('.remedy', 'Give rows a replica');
  await user.page.locator('#remedies summary').click();
  await user.see('#remedies details', /For example, one.*Confirmed: without the event "kill rows/);
  await user.lookTwice('remedies');
  await user.page.locator('.remedy', {hasText: 'Give rows a replica'}).click();
  await user.see('#contrast .after [data-of=outage]', /\ds$/);
  await user.click('Pause');
  await user.look('mended');
});

task('the workers of a drawn queue grow with their servers, and an opened box covers nothing', async user => {
  await user.begin('empty sheet');
  await travel(user, JOURNEYS[2].actions(user).slice(0, -2), () => {});
  await user.see('#state', /Overloaded.*backlog at the bottleneck \d/s);
  await user.see('[data-box=service_2].full', /100%.*workers/s);
  await user.see('[data-box=queue].calm', 'backlog of');
  await user.look('workers');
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
    ['How wrong may my guesses be?', /holds unless one guess is wrong/],
    ['How long does a move take?', /from 1 to 2 shards takes/], ['What may fail?', /any 1 of front, web, rows/]]) {
    await user.click(question);
    await answer(pattern);
  }
  await user.page.selectOption('#parameter', {label: 'a zone'});
  await user.click('Search');
  await answer(/survive.* zone/);
  assert.doesNotMatch(await user.page.textContent('#capacity'), /so far/i);
  await user.page.locator('#asking summary').click();
  await user.look('asked');
});
