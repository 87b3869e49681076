// The arrows of the drawing, without a browser: loops, deliveries, and the change of a meaning.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {SCHEMA, SHIPPED, page} from './drawing_bundle.mjs';

const language = new page.Language(SCHEMA);
const draftOf = components => new page.Draft(`components:\n${components.map(line => `  ${line}\n`).join('')}`,
  'a.yaml', {});
const callsIn = ({design}) => design.links.map(({from, address}) => `${from.id} ${address}`).sort();

/** Draws an arrow with its likeliest meaning. */
function draw(draft, from, to) {
  const {design} = draft;
  page.meaningsOf({design, language, from: design.part(from), to: design.part(to)})[0].apply(draft);
  page.mendCalls(draft, language);
}

const ordersOf = items => items.length < 2 ? [items]
  : items.flatMap((item, index) => ordersOf(items.toSpliced(index, 1)).map(rest => [item, ...rest]));

const CHAT = ['users: {kind: clients, arrivals: {poisson: 1/s}}', 'ws: {kind: push_service}',
  'api: {kind: service, on: {send: []}}', 'front: {kind: balancer}'];

test('in any order, arrows through the connections of the users make a chat without a loop', () => {
  for (const order of ordersOf(['users ws', 'ws api', 'api ws', 'ws users'])) {
    const draft = draftOf(CHAT);
    order.forEach(arrow => draw(draft, ...arrow.split(' ')));
    assert.deepEqual(callsIn(draft), ['api ws.push', 'users api.send', 'ws users.deliver'], order.join());
    // The user misses an arrow, and draws it again.
    const {text} = draft;
    for (const arrow of ['users ws', 'ws api']) draw(draft, ...arrow.split(' '));
    assert.equal(draft.text, text);
  }
});

test('a balancer before the connections passes the requests on to the server behind them', () => {
  for (const order of ordersOf(['users front', 'front ws', 'ws api'])) {
    const draft = draftOf(CHAT);
    order.forEach(arrow => draw(draft, ...arrow.split(' ')));
    assert.deepEqual(callsIn(draft), ['front api.send', 'users front.send', 'ws users.deliver'], order.join());
  }
});

test('only a loop that no request can leave is marked', () => {
  const loopWith = (steps, ...more) => page.loopIn(draftOf([`a: {kind: service, on: {go: ${steps}, end: []}}`,
    'b: {kind: service, on: {go: [{call: a.go}], other: [{call: a.end}]}}', ...more,
    'users: {kind: clients, calls: a.go}']).design)?.map(({address}) => address).join(' ');
  assert.equal(loopWith('[{call: b.go}]'), 'b.go a.go');
  assert.equal(loopWith('[{respond: ok}, {for_each: 2, steps: [{publish: a.go}]}]'), 'a.go');
  assert.equal(loopWith('[{call: q.publish}]', 'q: {kind: queue, consumers: [{call: p.push}]}',
    'p: {kind: push_service, deliver: f.go}', 'f: {kind: balancer, to: [a.go, a.end]}'), 'q.publish p.push f.go a.go');
  assert.equal(loopWith('[{call: f.end}]', 'f: {kind: balancer, to: [a.go, a.end]}'), undefined);
  for (const steps of ['[{call: b.other}]', '[{call: users.deliver}]',
    '[{branch: [{share: 5%, steps: [{call: b.go}]}]}]', '[{call: b.other, otherwise: [{call: b.go}]}]',
    '[{call: b.other, not_found: [{return: ok}]}, {call: b.go}]', '[{for_each_of: value, steps: [{call: b.go}]}]',
  ]) assert.equal(loopWith(steps), undefined, steps);
});

test('no shipped scenario has an endless loop', () => {
  assert.deepEqual(Object.keys(SHIPPED).filter(path => page.loopIn(new page.Design(path, SHIPPED))), []);
});

const STORES = ['db: {kind: sql}', 'memo: {kind: cache}', 'jobs: {kind: queue}'];
const CACHED = '[{call: memo.get, as: url, not_found: [{call: db.read, as: url, not_found: [{return: not_found}]}, '
  + '{call: memo.put, value: url}], otherwise: [{call: db.read, as: url}]}]';

function stepsAfter(steps, change) {
  const draft = draftOf([`api: {kind: service, on: {go: ${steps}}}`, ...STORES]);
  change(draft);
  return page.written(draft.get(['components', 'api', 'on', 'go']));
}

function choose(draft, from, to, label) {
  page.meaningsInstead(new page.Draft(draft.text, 'a.yaml', {}), {language, from, targets: [to]})
    .find(one => one.label === label).apply(draft);
}

test('another meaning replaces the calls of an arrow, and a plain call keeps its place and its settings', () => {
  for (const [steps, to, label, expected] of [
    ['[{call: db.read, key: user}, {call: jobs.publish}]', 'db', 'Call db.write',
      '[{call: db.write, key: user}, {call: jobs.publish}]'],
    ['[{call: db.read}, {call: jobs.publish}, {call: db.write, key: user}]', 'db', 'Call db.write',
      '[{call: jobs.publish}, {call: db.write, key: user}]'],
    ['[{call: db.write}, {respond: ok}]', 'db', 'After the reply, call db.write', '[{respond: ok}, {call: db.write}]'],
    [CACHED, 'db', 'Call db.write', '[{call: memo.get, as: url, not_found: [{return: not_found}]}, {call: db.write}]'],
    [CACHED, 'memo', 'Call memo.delete',
      '[{call: db.read, as: url, not_found: [{return: not_found}]}, {call: memo.delete}]'],
  ]) assert.equal(stepsAfter(steps, draft => choose(draft, 'api', to, label)), expected);
  const draft = draftOf(['jobs: {kind: queue, consumers: [{call: db.read, workers: 9}]}', STORES[0]]);
  choose(draft, 'jobs', 'db', 'Call db.write for each message');
  assert.match(draft.text, /consumers: \[{call: db.write, workers: 9}\]/);
});

test('the arrow to a store stays when the arrow to its cache goes', () => {
  assert.equal(stepsAfter(CACHED, draft => page.removeArrow(draft, ['api'], ['memo'])),
    '[{call: db.read, as: url, not_found: [{return: not_found}]}]');
});
