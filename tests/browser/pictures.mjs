// Takes the pictures of the manual: node pictures.mjs FOLDER OUTPUT NAME...
// FOLDER has the results that scripts/pages writes. Writes OUTPUT/NAME.webp for each name, the animation
// OUTPUT/failover.webp, and OUTPUT/plan.webp from FOLDER/plan.html.
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {pathToFileURL} from 'node:url';
import {launch} from './chromium.mjs';

const [folder, output, ...names] = process.argv.slice(2);
const browser = await launch();
const page = await browser.newPage({viewport: {width: 1280, height: 750}});  // too low for a sticky player
const open = (name, link = '') => page.goto(pathToFileURL(join(folder, name, 'report.html')).href + link);
const bottomOf = selector => page.$eval(selector, element => element.getBoundingClientRect().bottom + scrollY);

for (const name of names) {
  const isWhole = name === 'slice';  // its picture has only the replay, while a region is lost
  await open(name, {slice: '#t=48', shop: '#t=16&view=rows', catalog: '#t=25'}[name]);
  if (isWhole) await page.getByText('Show the regions').click();
  const path = join(folder, `${name}.png`);
  const y = isWhole ? await page.$eval('.diagram', one => one.getBoundingClientRect().top + scrollY - 8) : 0;
  const withPanel = await bottomOf('.inside') + 16;
  const height = isWhole || name === 'catalog' || withPanel > 1500 ? await bottomOf('.strip') + 8 - y : withPanel;
  await page.screenshot({path, fullPage: true, clip: {x: 40, y, width: 1200, height}});
  execFileSync('cwebp', ['-quiet', '-q', '75', path, '-o', join(output, `${name}.webp`)]);
}

await page.setViewportSize({width: 1000, height: 740});
await page.goto(pathToFileURL(join(folder, 'plan.html')).href);
await page.screenshot({path: join(folder, 'plan.png'),
  clip: {x: 20, y: 0, width: 960, height: await bottomOf('table') + 8}});
execFileSync('cwebp', ['-quiet', '-q', '75', join(folder, 'plan.png'), '-o', join(output, 'plan.webp')]);

// Each moment with the milliseconds for which it is shown. The primary dies at 10 s, and returns at 25 s.
const {decisions} = JSON.parse(readFileSync(join(folder, 'failover/result.json')));
const promoted = decisions.find(decision => decision.type === 'promoted').time_ns / 1e9;
const MOMENTS = [[7, 600], [8, 300], [9, 300], [10, 1500], [11, 400], [12, 400], [promoted, 2500], [15, 500],
  [18, 400], [21, 400], [25, 1200], [28, 1200]];
await open('failover');
const frames = [];
for (const [time, delay] of MOMENTS) {
  await page.evaluate(hash => new Promise(resolve => {
    addEventListener('hashchange', () => resolve(), {once: true});
    location.hash = hash;
  }), `t=${time}&view=rows`);
  const path = join(folder, `frame${time}.png`);
  const height = frames.length === 0 ? await page.$eval('.views', one => one.getBoundingClientRect().bottom) : 0;
  frames.push({path, delay, height: frames[0]?.height ?? Math.ceil(height) + 4});
  await page.screenshot({path, clip: {x: 20, y: 0, width: 960, height: frames[0].height}});
}
execFileSync('img2webp', ['-min_size', '-mixed', '-q', '70',
  ...frames.flatMap(({path, delay}) => ['-d', String(delay), path]), '-o', join(output, 'failover.webp')]);
await browser.close();
