// The parts of napkin.html that need no browser: changes of a scenario's text, completion, sliders and links.
import assert from 'node:assert/strict';
import {readFileSync, readdirSync} from 'node:fs';
import {createRequire} from 'node:module';
import {test} from 'node:test';
import {fileURLToPath} from 'node:url';

const root = fileURLToPath(new URL('../../', import.meta.url));
const load = createRequire(`${root}build/node/package.json`);
const {parse} = load('yaml');
const MODULES = ['edits', 'completion', 'schema', 'sliders', 'links'];
const {outputFiles: [bundle]} = load('esbuild').buildSync({
  stdin: {
    contents: MODULES.map(name => `export * from './${name}.ts';`).join('')
      + 'export {EditorState} from "@codemirror/state"; export {CompletionContext} from "@codemirror/autocomplete";',
    resolveDir: `${root}browser/workplace`,
  },
  nodePaths: [`${root}build/node/node_modules`], bundle: true, format: 'esm', write: false,
});
const page = await import(`data:text/javascript;base64,${Buffer.from(bundle.contents).toString('base64')}`);

const read = path => readFileSync(`${root}scenarios/${path}`, 'utf8');
const applied = (text, {from, to = from, insert}) => text.slice(0, from) + insert + text.slice(to);
const EVENT = '{at: 5s, kill: "web[0]"}';
const withEvent = (text, files = {}) => applied(text, page.eventEdit(text, EVENT, 'own/a.yaml', files));

test('another name of a key refers to that key', () => {
  const keys = new page.Language(JSON.parse(read('napkin.schema.json')))
    .keys({components: {web: {kind: 'service'}}}, ['components', 'web']);
  const meant = name => keys.find(key => key.name === name).aliasOf;
  assert.deepEqual(['instances', 'replicas'].map(meant), ['replicas', undefined]);
});

test('an event follows the style of its timeline, and comments stay', () => {
  assert.equal(withEvent('timeline:\n  - {at: 1s}  # first\n# below\nrun: {}\n'),
    `timeline:\n  - {at: 1s}  # first\n  - ${EVENT}\n# below\nrun: {}\n`);
  assert.equal(withEvent('timeline:\n- at: 1s\n  kill: a\nrun: {}'),
    `timeline:\n- at: 1s\n  kill: a\n- ${EVENT}\nrun: {}`);
  assert.equal(withEvent('timeline: [{at: 1s}]\n'), `timeline: [{at: 1s}, ${EVENT}]\n`);
  assert.equal(withEvent('timeline: []\n'), `timeline: [${EVENT}]\n`);
  assert.equal(withEvent('timeline:\nrun: {}\n'), `timeline:\n  - ${EVENT}\nrun: {}\n`);
  assert.equal(withEvent('run: {}\nexpect: []\n'), `run: {}\n\ntimeline:\n  - ${EVENT}\nexpect: []\n`);
  assert.equal(withEvent('{name: a}'), `{name: a, timeline: [${EVENT}]}`);
});

test('a new timeline repeats the events of the scenario that it extends', () => {
  const files = {'first/b.yaml': 'extends: c.yaml', 'first/c.yaml': 'timeline:\n- {at: 1s}\n- at: 2s\n  kill: a\n'};
  assert.deepEqual(parse(withEvent('extends: ../first/b.yaml\n', files)).timeline,
    [{at: '1s'}, {at: '2s', kill: 'a'}, parse(EVENT)]);
});

test('no event is written where its place is unknown', () => {
  for (const text of ['timeline: "{faults}"', 'a: [', 'extends: missing.yaml', 'extends: a.yaml', '']) {
    assert.equal(page.eventEdit(text, EVENT, 'own/a.yaml', {'own/a.yaml': text}), undefined, text);
  }
});

test('each shipped scenario takes an event, and nothing else changes', () => {
  const folders = readdirSync(`${root}scenarios`, {withFileTypes: true})
    .filter(entry => entry.isDirectory() && entry.name !== 'questions');  // a question is no scenario
  const files = Object.fromEntries(folders.flatMap(({name}) => readdirSync(`${root}scenarios/${name}`)
    .filter(file => file.endsWith('.yaml')).map(file => [`${name}/${file}`, read(`${name}/${file}`)])));
  assert.ok(Object.keys(files).length > 200);
  for (const [path, text] of Object.entries(files)) {
    const {timeline: before, ...rest} = parse(text);
    const edit = page.eventEdit(text, EVENT, path, files);
    assert.equal(edit === undefined, typeof before === 'string', path);  // a parameter stands for the timeline
    if (!edit) continue;
    const {timeline, ...after} = parse(applied(text, edit));
    assert.deepEqual(after, rest, path);
    assert.deepEqual(timeline.slice(before ? 0 : -1), [...before ?? [], parse(EVENT)], path);
  }
});

test('the solution of a lesson replaces the script in the scenario, and nothing else', () => {
  for (const name of ['token_bucket', 'hash_ring', 'slow_server']) {
    const [text, script] = [read(`lessons/${name}.yaml`), read(`lessons/${name}.lua`)];
    const [setting, part, key] = read(`lessons/${name}.md`).match(/(?<=^## Solution )(\w+)\.(\w+).*/m);
    const expected = parse(text);
    expected.components[part][key].script = script;
    const edit = page.settingEdit(text, setting, {[`lessons/${name}.lua`]: script});
    assert.deepEqual(parse(applied(text, edit)), expected);
  }
  const script = 'function f()\n\n  return #{}\nend\n';
  for (const text of ['a: {script: b.lua}\nc: d', 'a:\n  script: b.lua  # mine\nc: d']) {
    const edit = page.settingEdit(text, 'a.script=a.lua', {'lessons/a.lua': script});
    assert.deepEqual(parse(applied(text, edit)), {a: {script}, c: 'd'});
  }
  assert.equal(page.settingEdit('a: ring', 'a.script=a.lua', {'lessons/a.lua': script}), undefined);
});

test('a new line is indented as YAML and Lua need it', () => {
  for (const [line, indent] of [['  a: 1  # why:', 2], ['  - a: 1', 4], ['  a:', 4], ['  about: what to do', 2],
    ['  script: |', 4], ['  function pick(servers)', 4], ['  for i = 1, #nodes do', 4], ['  if a then', 4],
    ['  if a then return b end', 2], ['  -- a comment', 2]]) assert.equal(page.indentBelow(line), indent, line);
});

test('a setting names a key, a parameter or a component', () => {
  const text = 'params: {n: 1}  # c\ncomponents:\n  web:\n    on: {get: [{retry: {base: 1s}}]}\nrun: {seed: 1}\n';
  const set = setting => applied(text, page.settingEdit(text, setting));
  assert.equal(set('n=22'), text.replace('n: 1}', 'n: 22}'));
  assert.equal(set('run.seed=2'), text.replace('seed: 1', 'seed: 2'));
  assert.equal(set('web.cores=2'), text.replace('\nrun', '\n    cores: 2\nrun'));
  assert.equal(set('web.on.get[0].retry.budget=10%'), text.replace('1s}', '1s, budget: 10%}'));
  assert.equal(page.settingEdit(text, 'api.cores=2'), undefined);
});

const vocabulary = {
  language: new page.Language(JSON.parse(read('napkin.schema.json'))),
  contents: {measures: [{name: 'error_rate', about: 'failed'}], help: [], products: [{name: 'redis', kind: 'cache'}],
    address_keys: ['kill']},
};

/** `|` is the cursor. */
function offered(marked) {
  const state = page.EditorState.create({doc: marked.replace('|', '')});
  const context = new page.CompletionContext(state, marked.indexOf('|'), true);
  return page.complete(vocabulary, context)?.options.map(({label}) => label) ?? [];
}

test('a key that takes a script offers its choices, and a script gets no offers', () => {
  const front = 'components:\n  front:\n    kind: balancer\n    balance:';
  assert.ok(offered(`${front} |\n`).includes('round_robin'));
  const script = `${front}\n      script: |\n        function pick()\n          ret`;
  const context = new page.CompletionContext(page.EditorState.create({doc: `${script}\n`}), script.length, true);
  assert.deepEqual(page.complete(vocabulary, context)?.options ?? [], []);
});

test('completion knows the place of the cursor', () => {
  const web = 'params: {load: 1}\ncomponents:\n  web:\n    kind: service\n    on: {get: []}\n';
  for (const [text, wanted, unwanted] of [
    [`${web}ti|\n`, 'timeline', 'components'],
    [`${web}    rep|\n    cores: 2\n`, 'replicas', 'cores'],
    [`${web}  rows: {kind: sql, rep|}\n`, 'replication', 'balance'],
    [`${web}  rows: {kind: postgres, rep|}\n`, 'replication', 'balance'],
    [`${web}  rows: {kind: sql, replication: |}\n`, 'semi_sync', 'round_robin'],
    [`${web}  rows:\n    kind: |\n`, 'sql', 'kind'],
    [`${web}  hot: {kind: cache, like: |}\n`, 'redis', 'sql'],
    [`${web}  users: {kind: clients, calls: w|}\n`, 'web.get', 'web'],
    [`${web}  users: {kind: clients, arrivals: {poisson: "{l|}"}}\n`, 'load', 'web.get'],
    ['components:\n  web:\n    kind: service\n    on:\n      get:\n        - wo|\n', 'work', 'kind'],
    [`${web}timeline:\n  - {at: 1s, k|}\n`, 'kill', 'at'],
    [`${web}timeline:\n  - {at: 1s, kill: w|}\n`, 'web', 'web.get'],
    [`${web}expect:\n  - err|\n`, 'error_rate', 'web.get'],
    [`${web}expect:\n  - p99(|)\n`, 'web.get', 'error_rate'],
  ]) {
    assert.ok(offered(text).includes(wanted) && !offered(text).includes(unwanted), `${text}\n${offered(text)}`);
  }
  assert.deepEqual(offered(`${web}# ti|\n`), []);
});

test('a key is explained for the kind of its component', () => {
  const explained = marked =>
    page.explain(vocabulary, page.EditorState.create({doc: marked.replace('|', '')}), marked.indexOf('|'));
  const front = explained('components:\n  front: {kind: balancer, balance: ran|dom}');
  assert.deepEqual([front.name, front.topic], ['balance', 'balancer']);
  assert.match(front.about, /default: round_robin, but/);  // it depends on the caller, so it is no single value
  assert.equal(explained('components:\n  near: {kind: cache, policy: fi|fo}').default, 'lru');
  assert.match(explained('components:\n  fr|ont: {kind: balancer}').about, /load balancer/);
});

test('a slider has round steps around its value', () => {
  assert.deepEqual(page.stepsAround('1'), ['1', '2', '3', '4', '5', '6', '7', '8', '9', '10']);
  const shares = page.stepsAround('65%');
  assert.deepEqual([shares[0], shares.includes('65%'), shares.at(-1)], ['7%', true, '100%']);
  assert.deepEqual(['ring', '0', '1e9 x'].map(page.stepsAround), [[], [], []]);
});

test('a short form of a load has the slider of its long form', () => {
  const loadsIn = text => page.parametersOf(text).map(({name, value}) => [name, value]);
  for (const load of ['arrivals: {poisson: 100/s}', 'arrivals: 100/s', 'rate: 100/s', 'rps: 100', 'qps: 100']) {
    const text = `components: {users: {kind: client, ${load}}}`;
    assert.deepEqual(loadsIn(text), [['load of users', '100/s']], load);
    assert.deepEqual(loadsIn(applied(text, {...page.parametersOf(text)[0], insert: '0.5/s'})),
      [['load of users', '0.5/s']], load);
  }
});

test('a link is read from an address or a text, and a damaged one is refused', async () => {
  const shared = {
    name: 'own/a', text: 'name: "é"', seed: '7', lesson: '', files: {'own/b.csv': '1'}, t: 2, view: 'web',
    round: 'peak'};
  const sharedIn = async (content, address = '') => page.sharedIn(page.codeIn(await page.linkTo(content, address)));
  assert.deepEqual(await sharedIn(shared), shared);
  assert.deepEqual(await sharedIn(shared, 'https://example.org/napkin.html#old'), shared);
  const link = await page.linkTo(shared, '');
  assert.deepEqual(await page.sharedIn(page.codeIn(` ${link.slice(0, 30)}\n${link.slice(30)}\n`)), shared);
  assert.equal(await page.sharedIn(page.codeIn(link.slice(0, -9))), undefined);
  for (const wrong of [{name: '../a'}, {text: 1}, {files: {'/a': ''}}, {text: ' '.repeat(5 << 20)}]) {
    assert.equal(await sharedIn({...shared, ...wrong}), undefined);
  }
  assert.equal(page.codeIn('napkin: 1\nname: a'), undefined);
});
