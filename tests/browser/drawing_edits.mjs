// The parts of the drawing that need no browser: how it reads a scenario, and how it changes the text.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {test} from 'node:test';
import './drawing_arrows.mjs';
import {SCHEMA, SHIPPED, page, root} from './drawing_bundle.mjs';

function edited(text, edit, files = {}) {
  const draft = new page.Draft(text, 'a.yaml', files);
  edit(draft, new page.Design('a.yaml', {...files, 'a.yaml': text}));
  return draft.text;
}

test('a change follows the style of its place, and comments stay', () => {
  for (const [text, [method, ...values], expected] of [
    ['a:  # why\n  b: 1  # one\n', ['set', ['a', 'c'], '{x}'], 'a:  # why\n  b: 1  # one\n  c: "{x}"\n'],
    ['a:  # why\n  b: 1\nc: 2\n', ['remove', ['a', 'b']], 'a: {}  # why\nc: 2\n'],
    ['a:\nc: 2\n', ['set', ['a', 'b'], '1'], 'a: {b: 1}\nc: 2\n'],
    ['a: {b: 1,  # one\n  c: 2}\n', ['remove', ['a', 'c']], 'a: {b: 1  # one\n  }\n'],
    ['a:\n  - b: 1\n    c: 2\n', ['remove', ['a', 0, 'b']], 'a:\n  - c: 2\n'],
    ['a:\n- x  # one\n# two\n- y\n', ['insert', ['a'], 'z', 1], 'a:\n- x  # one\n- z\n# two\n- y\n'],
    ['a:\n- x  # one\n- y\n', ['swap', ['a'], 0], 'a:\n- y\n- x  # one\n'],
    ['a: &s {b: 1, c: 2}\nd: *s\n', ['set', ['d', 'b'], '3'], 'a: &s {b: 1, c: 2}\nd: {b: 3, c: 2}\n'],
  ]) assert.equal(edited(text, draft => draft[method](...values)), expected);
  assert.throws(() => edited('a: &s {b: 1}\nd: *s\n', draft => draft.remove(['a'])), page.Refusal);
});

test('an inherited value is overridden, and an inherited list is copied', () => {
  const added = edit => edited('extends: b.yaml\n', edit, {'b.yaml': 'a: {b: 1, c: [x, y]}'}).split('\n')[1];
  assert.equal(added(draft => draft.set(['a', 'b'], '2')), 'a: {b: 2}');
  assert.equal(added(draft => draft.remove(['a', 'b'])), 'a: {b: null}');
  assert.equal(added(draft => draft.set(['a', 'c', 1], 'z')), 'a: {c: [x, z]}');
  assert.equal(added(draft => draft.remove(['a', 'c', 0])), 'a: {c: [y]}');
});

test('calls, objectives and faults follow a new name', () => {
  const text = name => `components:\n  a: {calls: ${name}.db}  # db\n  ${name}: {kind: sql}\n`
    + `timeline: [{kill: "${name}.shard[0]"}]\nexpect: [lost(${name}) == 0, lost(db2) == 0]\n`;
  assert.equal(edited(text('db'), (draft, design) => page.renamePart(draft, design, design.part('db'), 'rows')),
    text('rows'));
});

test('an operation has the names that its question gives to the key, the value and the user', () => {
  const termsIn = question => {
    const design = new page.Design(`questions/${question}/real.yaml`, SHIPPED);
    return Object.fromEntries(design.flows.map(flow => [flow.name, Object.fromEntries(design.termsOf(flow))]));
  };
  assert.deepEqual(termsIn('shortener'), {create: {key: 'the long URL'}, open: {key: 'the code'}});
  assert.deepEqual(termsIn('chat').send, {key: 'the group', value: 'the message'});
  assert.deepEqual(termsIn('flash_sale').buy, {key: 'the new order', user: 'the article', value: 'the address'});
});

function moved(text, id, holder, files) {
  return edited(text, (draft, design) => page.movePart(draft, design.part(id), design.part(holder)), files);
}

test('a box keeps its comments when it moves into a service, and out again', () => {
  const box = '  # why\n  near:  # what\n    kind: cache\n    # short\n    ttl: 1s  # one\n';
  const web = 'components:\n  web:\n    kind: service  # own\n';
  const held = `${web}    holds:\n${box.replace(/^ /gm, '     ')}`;
  assert.equal(moved(web + box, 'near', 'web'), held);
  assert.equal(moved(held, 'web.near'), web + box);
  assert.equal(moved(`components:\n${box}  web: {kind: service}\n`, 'near', 'web'), 'components:\n'
    + '  # why\n  # what\n  # short\n  # one\n  web: {kind: service, holds: {near: {kind: cache, ttl: 1s}}}\n');
  assert.equal(moved(`${web}    holds: {near: {kind: "a # b"}}  # why\n`, 'web.near'),
    `${web}  # why\n  near: {kind: "a # b"}\n`);
  assert.equal(moved(`extends: b.yaml\n${web}  near: {ttl: 1s}  # why\n`, 'near', 'web',
    {'b.yaml': 'components: {near: {kind: cache}}'}),
  `extends: b.yaml\n${web}    # why\n    holds: {near: {kind: cache, ttl: 1s}}\n  near: null\n`);
});

test('each shipped cache moves into a service with its keys and all comments', () => {
  let count = 0;
  for (const [file, text] of Object.entries(SHIPPED)) {
    const {parts} = new page.Design(file, SHIPPED);
    for (const part of parts.filter(one => one.kind === 'cache' && !one.holder && !text.includes(`${one.name}: &`))) {
      const holder = parts.find(one => one.kind === 'service' && one.path.length > 0 && one.group === part.group);
      if (!holder) continue;
      const draft = new page.Draft(text, file, SHIPPED);
      page.movePart(draft, part, holder);
      assert.deepEqual(draft.get([...holder.path, 'holds', part.name]), part.keys, file);
      assert.equal(draft.get(part.path) ?? null, null, file);
      assert.deepEqual(draft.text.match(/#.*/g)?.sort(), text.match(/#.*/g)?.sort(), file);
      ++count;
    }
  }
  assert.ok(count > 20, String(count));
});

test('in each shipped scenario, each box has a kind and each arrow a target', () => {
  // Questions and tiers call parts that only their users have.
  for (const file of Object.keys(SHIPPED).filter(name => !/^questions\/\w+\.yaml|^whole\/tiers/.test(name))) {
    const {parts, links} = new page.Design(file, SHIPPED);
    assert.deepEqual(parts.filter(({kind}) => !/^\w+$/.test(kind)).map(({id}) => id), [], file);
    assert.deepEqual(links.filter(({to}) => !to).map(({address}) => address), [], file);
  }
});

/** The letters of `before` that lie between the first and the last difference. */
function lost(before, after) {
  let [from, kept] = [0, 0];
  while (from < before.length && before[from] === after[from]) ++from;
  while (from + kept < Math.min(before.length, after.length) && before.at(-1 - kept) === after.at(-1 - kept)) ++kept;
  return before.slice(from, before.length - kept);
}

test('in each part and operation of each shipped file, a new key or step changes no other letter', () => {
  let count = 0;
  for (const [file, text] of Object.entries(SHIPPED)) {
    const design = new page.Design(file, SHIPPED);
    const check = (path, expected, edit, undo) => {
      const [draft, place] = [new page.Draft(text, file, SHIPPED), `${file}: ${path.join('.')}`];
      const old = draft.get(path);
      edit(draft);
      assert.deepEqual(draft.get(path), expected(old), place);
      assert.match(lost(text, draft.text), /^(\*\w+|"\{\w+\}"| \[\])?$/, place);  // aliases and parameters are copied
      undo(draft);
      assert.deepEqual(draft.get(path), old, place);
      assert.deepEqual(draft.text.match(/#.*/g), text.match(/#.*/g), place);
      ++count;
    };
    for (const {path} of design.parts.filter(part => part.path.length > 0)) {
      const key = [...path, 'new'];
      check(path, old => ({...old, new: '7'}), draft => draft.set(key, '7'), draft => draft.remove(key));
    }
    for (const {path} of design.flows) {
      const step = {wait: '7ms'};
      check(path, old => [step, ...old], draft => draft.insert(path, step, 0), draft => draft.remove([...path, 0]));
    }
  }
  assert.ok(count > 2000, String(count));
});

const COMMON = `napkin: 1
name: Common names
parameters: {load: 100/s}
components:
  users: {kind: clients, arrivals: {poisson: "{load}"}, calls: web.cpu}
  web:
    kind: service
    pods: 2
    handlers:
      cpu: [{cpu: 1ms}, {call: events.read, on_miss: [{call: db.select}, {call: events.set}]}]
  events: {kind: cache, shards: 2}
  db: {kind: sql, shards: 2}
run: {duration: 10s, warmup: 1s}
faults: [{time: 5s, kill: "web[0]"}]
slo: [p99(cpu) < 1s]
`;

test('common names are drawn as their keys, and the names of the user stay', () => {
  const design = new page.Design('a.yaml', {'a.yaml': COMMON});
  assert.deepEqual(design.callsOf(design.flows[0]).map(({to, operation}) => `${to.id}.${operation}`),
    ['events.get', 'db.read', 'events.put']);
  assert.deepEqual(design.parts.map(({keys}) => keys.replicas), [undefined, '2', '2', undefined]);
  assert.deepEqual([design.flows[0].id, design.data.timeline[0].at, design.undrawn],
    ['web.cpu', '5s', ['params', 'run']]);
});

test('an edit finds a key under its common name, also in a base', () => {
  for (const [path, old, next] of [['components.web.replicas', 'pods: 2', '3'], ['run.warm_up', 'warmup: 1s', '2s'],
    ['timeline[0].at', 'time: 5s', '6s'], ['web.on.cpu[0].work', 'cpu: 1ms', '2ms'], ['load', 'load: 100/s', '5/s'],
    ['web.on.cpu[1].not_found[0].call', 'call: db.select', 'db.write']]) {
    assert.equal(edited(COMMON, (draft, design) => draft.set(design.pathOf(path), next)),
      COMMON.replace(old, old.replace(/\S+$/, next)));
  }
  const files = {'b.yaml': COMMON};
  const heir = 'extends: b.yaml\ncomponents: {web: {instances: 3}}\n';
  assert.equal(edited(heir, draft => draft.set(['components', 'web', 'replicas'], '4'), files), heir.replace(3, 4));
  assert.deepEqual(page.eventEdit(COMMON, '{}', 'a.yaml', {}), {from: COMMON.indexOf(']\nslo'), insert: ', {}'});
  assert.match(page.eventEdit(heir, '{}', 'a.yaml', files).insert, /timeline:\n {2}- \{time: 5s/);
});

const SHORT = `napkin: 1
name: shop
params: {tries: 2}
duration: 10s  # all
run: {seed: 1}
components:
  users: {kind: client, rps: 100, keys: 10k, calls: front.get}
  front: {kind: lb, targets: web, check: 5s}
  web:
    kind: service
    cpus: 4  # each
    on:
      get: [{call: near.get, on_miss: {call: db.read, retries: "{tries}"}}]
      put: [{call: jobs}]
      mail: [{work: {uniform: [1ms, 2ms]}}]
  near: {kind: redis, hit_ratio: 0.9}
  db: {like: postgres, read_replicas: 2}
  jobs:
    kind: queue
    consumers:
      call: web.mail  # slow
      retries: 3
timeline: [{at: 5s, slow: "web[0]", factor: 3}]
`;
const LONG = `napkin: 1
name: shop
params: {tries: 2}
run: {seed: 1, duration: 10s}
components:
  users: {kind: clients, arrivals: {poisson: 100/s}, key: {uniform: {low: 0, high: 9999}}, calls: front.get}
  front: {kind: balancer, to: [web.get, web.put, web.mail], check: {every: 5s}}
  web:
    kind: service
    cores: 4
    on:
      get: [{call: near.get, not_found: [{call: db.read, retry: {retries: "{tries}"}}]}]
      put: [{call: jobs.publish}]
      mail: [{work: {uniform: {low: 1ms, high: 2ms}}}]
  near: {kind: cache, like: redis, hit_ratio: 90%}
  db: {like: postgresql, replicas: 3, read_from: replicas}
  jobs: {kind: queue, consumers: [{call: web.mail, attempts: 4}]}
timeline: [{at: 5s, slow: "web[0]", speed: 33.3333%}]
`;
const designOf = (text, files) => new page.Design('a.yaml', {...files, 'a.yaml': text});
page.learnProducts([{name: 'postgresql', kind: 'sql'}]);

test('the rows of a table end before its short forms', () => {
  assert.deepEqual(page.rowsOf('a | b c\nshort_forms:\n  - {match: {d|e: f}}\n'), [[['a'], ['b', 'c']]]);
});

test('short forms are drawn as their long forms, also in a base', () => {
  const drawn = ({data, parts, links, flows}) =>
    [{...data, extends: ''}, parts.map(({kind}) => kind), links.map(({path, to}) => [path, to.id]), flows.length];
  assert.deepEqual(drawn(designOf(SHORT)), drawn(designOf(LONG)));
  assert.deepEqual(drawn(designOf('extends: b.yaml', {'b.yaml': SHORT})), drawn(designOf(LONG)));
});

test('null for a short form removes its long form from the base', () => {
  const above = (base, own) =>
    designOf(`extends: b.yaml\ncomponents: {a: {${own}}}`, {'b.yaml': `components: {a: {${base}}}`}).data.components.a;
  assert.deepEqual(above('kind: sql, read_replicas: 2', 'read_replicas: null'),
    {kind: 'sql', replicas: null, read_from: null});
  assert.deepEqual(above('kind: sql, read_replicas: 2', 'read_replicas: null, replicas: 2'),
    {kind: 'sql', replicas: '2', read_from: null});
  assert.deepEqual(above('kind: balancer, retries: 2', 'retries: null'), {kind: 'balancer', retry: null});
  assert.deepEqual(above('kind: balancer, retry: {retries: 2, within: 1s}', 'retries: null').retry,
    {retries: null, within: '1s'});
});

test('the page can apply each rule for a short form', () => {
  const samples = {'': '1ms', count: '3', number: '2', fraction: '0.5', rate: '5/s', duration: '1s', text: 'a',
    queue: 'queue', service: 'service', list: ['a'], map: {call: 'a'}};
  const sample = pattern => Array.isArray(pattern) ? pattern.map(sample) : typeof pattern === 'object'
    ? Object.fromEntries(Object.entries(pattern).map(pair => pair.map(sample)))
    : samples[pattern.match(/^\{\w+:(\w+)\}$/)?.[1]]
      ?? pattern.split('|').at(-1).replace(/\{\w+:?(\w*)\}/g, (_, type) => samples[type]);
  const components = new Map(['queue', 'service'].map(kind => [kind, {kind, operations: ['get']}]));
  assert.ok(page.SHORT_FORMS.length > 0);
  for (const {in: places, match, write} of page.SHORT_FORMS) {
    const form = page.longFormOf(sample(match), places.split(' '), {components});
    assert.deepEqual(Object.keys(form?.map ?? {}), Object.keys(write), JSON.stringify(match));
  }
});

test('a form without a single meaning stays for napkin to refuse', () => {
  for (const keys of [{kind: 'clients', retries: '3', backoff: '1s'}, {kind: 'clients', arrivals: '100'},
    {kind: 'sql', read_replicas: '2', replicas: '2'}, {kind: 'clients', arrivals: '{unknown}'}]) {
    assert.deepEqual(page.withOwnNames(keys), keys);
  }
});

test('an edit of a short form means the same as that of its long form', () => {
  const language = new page.Language(SCHEMA);
  const {data, parts, links} = designOf(LONG);
  for (const edit of [
    ...page.textsIn(data, []).flatMap(([, path]) => path.at(-1) === 'kind' || path[0] === 'params' ? []
      : [draft => draft.remove(path), draft => draft.set(path, path.at(-1) === 'like' ? 'mysql' : 'x.y')]),
    ...links.map(link => draft => page.removeLink(draft, link)),
    ...parts.flatMap(({id}) => [(draft, design) => page.renamePart(draft, design, design.part(id), 'other'),
      (draft, design) => page.removePart(draft, design.links, design.part(id))]),
    ...['users', 'near', 'front'].map(id =>
      (draft, design) => page.changeKind(draft, language, design.part(id), 'sql')),
    (draft, design) => page.connect(draft, language, design.part('jobs'), ['db.write']),
    (draft, design) => page.movePart(draft, design.part('near'), design.part('web')),
    draft => draft.swap(['components', 'front', 'to'], 0),
  ]) {
    const text = edited(SHORT, edit);
    assert.deepEqual(designOf(text).data, designOf(edited(LONG, edit)).data, text);
  }
});

test('an edit writes out only the short form in its way, and comments stay', () => {
  for (const [address, old, next] of [['web.cores', 'cpus: 4', 'cores: 8'],
    ['db.replicas', 'read_replicas: 2', 'replicas: 8, read_from: replicas'],
    ['jobs.consumers[0].attempts', /consumers:[^]*retries: 3/,
      '# slow\n    consumers: [{call: web.mail, attempts: 8}]'],
  ]) assert.equal(edited(SHORT, (draft, design) => draft.set(design.pathOf(address), '8')), SHORT.replace(old, next));
  assert.match(page.withLongForm(SHORT, 'run.duration=20s', 'a.yaml', {}), /2\}\nrun: \{seed: 1, duration: 10s\}/);
});

test('a script stays intact beside other changes, and a policy can take its place', () => {
  const text = SHIPPED['lessons/slow_server.yaml'];
  const balance = ['components', 'front', 'balance'];
  const after = edit => new page.Design('a.yaml', {'a.yaml': edited(text, edit)}).data.components;
  const {script} = after(() => {}).front.balance;
  assert.deepEqual(after(draft => draft.set([...balance, 'with', 'a'], '1')).front.balance, {script, with: {a: '1'}});
  assert.equal(after(draft => draft.set(['components', 'front', 'cores'], '2')).front.balance.script, script);
  assert.equal(after((draft, design) => page.renamePart(draft, design, design.part('web'), 'api')).front.balance.script,
    script);
  assert.equal(edited(text, draft => draft.set(balance, 'random')),
    text.replace(/\n +script: [^]*end\n/, ' random\n'));
});

test('the page knows each common name that the schema lists for a kind', () => {
  const language = new page.Language(SCHEMA);
  for (const kind of Object.keys(SCHEMA['x-kinds'])) {
    for (const {name, aliasOf} of language.keys({components: {one: {kind}}}, ['components', 'one'])) {
      assert.ok((aliasOf ?? name) in page.withOwnNames({[name]: '1', kind}), `${kind}.${name}`);
    }
  }
});

test('each declared read and write exists, and new arrows follow them', () => {
  for (const [kinds, ...columns] of page.rowsOf(readFileSync(`${root}models/accesses.txt`, 'utf8'))) {
    for (const kind of kinds.filter(name => name !== '*')) {
      assert.deepEqual(columns.flat().filter(name => !SCHEMA['x-kinds'][kind].operations.includes(name)), [], kind);
    }
  }
  const design = new page.Design('a.yaml', {'a.yaml': `components: {books: {kind: ledger}, hot: {kind: cache},
    jobs: {kind: queue}, api: {kind: service, on: {see: [{call: books.balance}], pay: [{call: books.post}]}}}`});
  const guess = (from, to) => page.meaningsOf(
    {design, language: new page.Language(SCHEMA), from: design.part(from), to: design.part(to)})[0].label;
  assert.deepEqual([guess('api', 'hot'), guess('api', 'jobs'), guess('jobs', 'books')],
    ['Look here first in see, and read books on a miss', 'Call jobs.publish in pay',
      'Call books.post for each message']);
});

test('the table of purposes names only kinds that exist, each once', () => {
  const kinds = page.rowsOf(readFileSync(`${root}models/purposes.txt`, 'utf8')).flatMap(([, names]) => names);
  assert.deepEqual(kinds.filter((kind, index) => !SCHEMA['x-kinds'][kind] || kinds.indexOf(kind) < index), []);
});

const SHOP = `params: {pool: 5}
components:
  web:
    kind: service
    on:
      buy:
        - {call: memo.get, not_found: [{call: db.read}], otherwise: [{call: db.read}]}
        - branch: [{when: key < 5, steps: [{respond: ok}, {call: db.write}]}, {steps: [{call: memo.put}]}]
        - {parallel: [{respond: ok}, {call: memo.put}]}
        - {steps: [{respond: ok}]}
        - {call: jobs.publish}
  memo: {kind: cache}
  db: {kind: sql}
  jobs: {kind: queue, consumers: [{call: db.write}, {call: mail.send, group: {}}]}
  mail: {kind: service, on: {send: [{work: 1ms}]}}
`;
const shop = (text = SHOP) => new page.Design('a.yaml', {'a.yaml': text});

test('a call follows the reply only if each way to it has replied', () => {
  const lateOf = design => design.links.filter(link => page.replyBefore(design, link)).map(({address}) => address);
  assert.deepEqual(lateOf(shop()), ['db.write', 'jobs.publish']);
  const text = edited(SHOP, (draft, {links}) => page.replyAfter(draft, links.find(({to}) => to.id === 'jobs')));
  assert.deepEqual(lateOf(shop(text)), ['db.write']);
});

test('the last step after a failure takes its key with it', () => {
  const text = edited(SHOP, (draft, design) => page.removePart(draft, design.links, design.part('db')));
  assert.match(text, /\{call: memo.get, not_found: \[\]\}/);
});

test('the workers of a consumer belong to its service, and to the queue if it calls a store', () => {
  assert.deepEqual(['workers', 'workers_2', 'partition_2', 'cores']
    .map(resource => shop().ownerOf({component: 'jobs', resource}).id), ['jobs', 'mail', 'jobs', 'jobs']);
});

test('a changed setting reads as an action', () => {
  for (const [key, from, to, expected] of [
    ['db.cores', '4', '9', 'Give db 9 cores'], ['db.shards', '1', '3', 'Split db into 3 shards'],
    ['db.replicas', '1', '2', 'Give db a replica'], ['db.replicas', '2', '4', 'Give db 2 more replicas'],
    ['web.replicas', '1', '2', 'Give web 2 servers'], ['web.cores', '4', '2', 'Lower the cores of web to 2'],
    ['jobs.consumers[1].workers', '1', '3', 'Give each server of mail 3 workers'],
    ['jobs.consumers[1].workers_each', '1', '2', 'Give each server of mail 2 workers'],
    ['web.on.buy[0].not_found[0].breaker', '', '{}', 'Give the calls from web to db a circuit breaker'],
    ['web.on.buy[0].timeout', '1s', '200ms', 'Change the timeout of the calls from web to memo to 200ms'],
    ['web.on.buy[0].retry', '{retries: 3}', 'null', 'Remove the retry of the calls from web to memo'],
    ['pool', '5', '20', 'Raise the pool to 20'],
  ]) assert.equal(page.deedsOf(shop(), new page.Language(SCHEMA), [{key, from, to}]), expected);
});

test('a remedy gains nothing if requests fail as before, or begin to fail', () => {
  const resultOf = (errors, p99, waiting) => ({episodes: [], timeline: [], moves: [], overloads: [{waiting}],
    operations: [{requests: {arrived: 1000, in_flight: 0, error_ratio: errors}, estimates: [],
      latency: {p99_ns: p99 * 1e6}}]});
  for (const [before, after, gain] of [
    [[0.97, 990, 1e4], [0.971, 20, 0], ''], [[0, 990, 1e4], [0.3, 20, 0], ''], [[0, 20, 0], [0, 19, 0], ''],
    [[0.97, 990, 1e4], [0, 20, 0], 'errors fall from 97% to 0%'],
    [[0, 990, 0], [0, 20, 0], 'p99 falls from 990ms to 20ms'], [[0, 2, 1e4], [0, 2, 0], 'no backlog'],
  ]) assert.equal(page.gainOf(resultOf(...before), resultOf(...after)), gain);
});
