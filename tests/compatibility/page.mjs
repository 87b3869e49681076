// The saved work and the links of napkin.html, without a browser: node page.mjs SOURCE PACKAGES [RELEASE]
// PACKAGES is the folder that has node_modules. With RELEASE, the page of SOURCE writes page.json into that folder.
// Without it, the page must open the page.json of each release. Status 77: this machine cannot run the test.
import assert from 'node:assert/strict';
import {existsSync, readFileSync, readdirSync, writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {join, resolve} from 'node:path';

const [source, packages, release] = process.argv.slice(2).map(path => resolve(path));
const workplace = join(source, 'browser/workplace');

/** The modules of the page that read and write stored data. */
async function loadPage() {
  const {outputFiles} = createRequire(join(packages, 'package.json'))('esbuild').buildSync({
    stdin: {contents: 'export * from "./links.ts"; export * from "./shelf.ts";', resolveDir: workplace},
    bundle: true,
    format: 'esm',
    write: false,
  });
  return import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
}

/** As in a browser, the entries are the only keys of the storage. */
function storageWith(entries) {
  return Object.assign(Object.create({
    getItem(key) { return this[key] ?? null; },
    setItem(key, value) { this[key] = String(value); },
  }), entries);
}

function openShelf(page, entries) {
  globalThis.localStorage = storageWith(entries);
  globalThis.sessionStorage = storageWith({});
  globalThis.addEventListener = () => {};
  return new page.Shelf({});
}

async function record(page) {
  const read = name => readFileSync(join(import.meta.dirname, 'last_release', name), 'utf8');
  const start = {name: 'own/answer', text: read('inputs/answer.yaml').replace(/^#.*\n/gm, ''), seed: '7',
    lesson: 'shortener', files: {'own/question.yaml': read('inputs/question.yaml')}, places: {web: {x: 10, y: 20}}};
  const shelf = openShelf(page, {});
  const judgement = JSON.parse(read('documents/judge.json'));
  const work = {...shelf.adopt(start, 'file'), text: `${start.text}# Grüße\n`, prediction: 1, isSolved: false,
    estimates: {'How many likes a second?': '50/s'}, hints: {crash: 1},
    attempts: [{number: 1, text: start.text, status: 1, seed: '7', judgement}]};
  shelf.save(work);
  shelf.setCurrent(work.id);
  page.saveSetting('address', 'https://example.org/napkin.html');
  const shared = {...start, text: work.text, t: 1.5, view: 'web', round: 'crash'};
  const links = [await page.linkTo(shared, ''), await page.linkTo(shared, page.setting('address'))];
  const stored = {storage: {...localStorage}, work, address: page.setting('address'), links, shared};
  writeFileSync(join(release, 'page.json'), `${JSON.stringify(stored, null, 1)}\n`);
}

async function check(page, {storage, work, address, links, shared}) {
  const shelf = openShelf(page, storage);
  assert.equal(shelf.all().length, 1);
  assert.deepEqual({...shelf.current(), ...work}, shelf.current());
  assert.equal(page.setting('address'), address);
  // The shelf also returns fields that the page no longer knows. Only its types show that one was renamed.
  const types = readFileSync(join(workplace, 'shelf.ts'), 'utf8');
  for (const field of Object.keys({...work, ...work.attempts[0]})) {
    assert.ok(new RegExp(`^  ${field}\\??:`, 'm').test(types), `shelf.ts no longer declares ${field}`);
  }
  for (const link of links) {
    const opened = await page.sharedIn(page.codeIn(link));
    assert.deepEqual({...opened, ...shared}, opened);
  }
}

if (!existsSync(join(packages, 'node_modules/esbuild'))) {
  console.log(`skipped for lack of esbuild in ${packages}; the build installs it with Node.js 26 or newer`);
  process.exit(77);
}
const page = await loadPage();
if (release) {
  await record(page);
} else {
  const releases = join(import.meta.dirname, 'releases');
  const files = readdirSync(releases).map(name => join(releases, name, 'page.json')).filter(existsSync);
  assert.notEqual(files.length, 0);
  for (const file of files) await check(page, JSON.parse(readFileSync(file, 'utf8')));
}
