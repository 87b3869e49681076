// The tasks of a reader of the manual, from a disk and without a network: node site_tasks.mjs SITE
import assert from 'node:assert/strict';
import {join} from 'node:path';
import {after, afterEach, test} from 'node:test';
import {pathToFileURL} from 'node:url';
import {launch} from './chromium.mjs';

const browser = await launch();
const page = await browser.newPage({viewport: {width: 1280, height: 800}, offline: true});
const open = (path, anchor = '') => page.goto(pathToFileURL(join(process.argv[2], path)).href + anchor);
const faults = [];
page.on('pageerror', error => faults.push(error.message));
page.on('request', request => /^https?:/.test(request.url()) && faults.push(request.url()));
afterEach(() => assert.deepEqual(faults.splice(0), []));
after(() => browser.close());

async function search(words, address) {
  await page.fill('.md-search__input', '');
  await page.locator('.md-search__input').pressSequentially(words);
  const result = page.locator(`.md-search-result__link[href*="${address}"]`).first();
  await result.waitFor();
  return result;
}

test('the search finds a key and a recipe', async () => {
  await open('index.html');
  assert.deepEqual(await page.locator('.md-tabs__link').allInnerTexts(),
    ['Start', 'How to', 'Concepts', 'Reference', 'Contribute']);
  await search('hedge_after', '.html#hedge_after');
  await (await search('thundering herd', 'cache_stampede.html')).click();
  await page.getByRole('heading', {name: 'Cache stampede'}).waitFor();
});

test('a link leads to a nested key', async () => {
  await open('docs/reference/topics/service.html', '#readiness.every');
  assert.match(await page.innerText(':target + p'), /^duration/);
});

test('a link leads to the key of a rare kind', async () => {
  await open('docs/reference/topics/other_kinds.html', '#counters.start');
  assert.match(await page.innerText(':target + p'), /value of each counter/);
});

test('a diagram is drawn', async () => {
  await open('docs/models/caches.html');
  await page.locator('.diagram svg .actor').first().waitFor();
});

test('a page fits a phone, and its menu leads on', async () => {
  await page.setViewportSize({width: 375, height: 700});
  await open('docs/guides/reading.html');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await page.click('.md-header [for="__drawer"]');
  await page.click('.md-nav--primary a[href$="tutorial.html"]');
  await page.waitForURL(/tutorial/);
});
