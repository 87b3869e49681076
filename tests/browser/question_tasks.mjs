// Does the tasks of a candidate and a teacher in napkin.html; workplace_user.mjs describes the arguments.
import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {mkdirSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {setTimeout as delay} from 'node:timers/promises';
import {ADDRESS, doTasks, napkin, scratch, task} from './workplace_user.mjs';

const QUESTIONS = spawnSync(napkin, ['list', 'questions'], {encoding: 'utf8'}).stdout.match(/(?<=^ {2})\w+/gm);

// A teacher's question whose rounds are short. One core serves 200 requests a second.
const ECHO = `napkin: 1
name: Echo <b>
story: Answer 100 calls a second.
estimates: [{ask: "How many calls arrive in a minute?", value: 6000, because: A minute has 60 s.}]
operations: {get: {about: Any reply will do., work: 5ms}}
params: {load: 100/s}
components:
  users: {kind: clients, arrivals: {constant: "{load}"}, calls: design.get}
rounds:
  day: {title: A calm day, run: {duration: 5s}, expect: [p99(get) < 50ms]}
  rush:
    title: A rush
    params: {load: 300/s}
    run: {duration: 5s}
    expect: [p99(get) < 50ms]
    hints: [Count the cores., Take two.]
budget: $100
reference: echo/good.yaml
`;
const MINE = `napkin: 1
answers: echo.yaml
name: Mine
entry: web
components:
  web:
    kind: service
    cores: 1
    on: {get: [{return: ok}]}
`;
const GOOD = MINE.replace('Mine', 'Good').replace('cores: 1', 'cores: 2').replace('echo.yaml', '../echo.yaml');
const FILES = {'mine.yaml': MINE, 'echo.yaml': ECHO, 'good.yaml': GOOD};

mkdirSync(join(scratch, 'echo'));
writeFileSync(join(scratch, 'echo.yaml'), ECHO);
writeFileSync(join(scratch, 'echo/good.yaml'), GOOD);

function native(text, ...options) {
  writeFileSync(join(scratch, 'answer.yaml'), text);
  const words = ['judge', 'answer.yaml', '--json', '--threads=1', ...options];
  return JSON.parse(spawnSync(napkin, words, {cwd: scratch, encoding: 'utf8'}).stdout);
}

const essence = ({cost, rounds}) =>
  ({cost, rounds: rounds.map(({name, verdict, text, fingerprint}) => ({name, verdict, text, fingerprint}))});

/** The verdict that the page has stored for the last attempt. */
function stored({page}) {
  return page.evaluate(() => JSON.parse(localStorage.getItem(`napkin.work.${localStorage.getItem('napkin.current')}`))
    .attempts.at(-1).judgement);
}

async function judge(user) {
  await user.page.evaluate(() => document.getElementById('details').replaceChildren());
  await user.click('Judge my design');
  await user.see('#details', /of \d+ rounds ·|mistake/);
}

/** The processor time of all pages with their workers. */
async function secondsUsed({page}) {
  const session = await page.context().browser().newBrowserCDPSession();
  const {processInfo} = await session.send('SystemInfo.getProcessInfo');
  return processInfo.filter(({type}) => type === 'renderer').reduce((sum, {cpuTime}) => sum + cpuTime, 0);
}

async function setCores(user, cores) {
  await user.typeAfter('cores: ', '');
  await user.page.keyboard.press('Backspace');
  await user.page.keyboard.type(String(cores));
}

async function beginEcho(user) {
  await user.visit();
  await user.openFiles(FILES);
  await user.see('#question', 'Answer 100 calls a second.');
}

/** Waits until the replay shows a round, and returns its frame. */
async function replayOf(user, title) {
  const frame = user.page.frameLocator('#replay iframe');
  await frame.getByText(title).first().waitFor();
  await frame.locator('[data-address]').first().waitFor();
  return frame;
}

async function watch(user, round, title) {
  await user.tab('Rounds');
  await user.page.locator(`[data-round=${round}]`).getByText('Watch it').click();
  return replayOf(user, title);
}

/** Waits until the replay is at this time. */
async function seeTime(frame, seconds) {
  const shown = async () => Number(await frame.getByLabel('Moment of the run').inputValue());
  for (let tries = 0; tries < 100 && await shown() !== seconds; ++tries) await delay(100);
  assert.equal(await shown(), seconds);
}

task('a question states its numbers, checks estimates, and judges as the native program does', async user => {
  await user.visit();
  await user.click('Questions');
  await user.see('#entries', 'URL shortener');
  assert.deepEqual(await user.page.locator('.card').evaluateAll(cards => cards.map(card => card.dataset.name)),
    QUESTIONS.map(name => `answers/${name}`));
  await user.page.click('.card[data-name="answers/shortener"]');
  await user.see('#question', '100M short links a day');
  assert.doesNotMatch(await user.page.textContent('body > main'), /11600/);
  const estimates = [['many', 'expected a rate'], ['100/s', 'times too low'], ['12,000', 'Right: it is 11600/s']];
  for (const [typed, words] of estimates) {
    await user.page.getByLabel('How many clicks').fill(typed);
    await user.page.keyboard.press('Enter');
    await user.see('.guess p', words);
  }
  await user.click('Judge my design');
  await user.see('#details', /^\d+ of \d+ rounds$/);
  await user.click('Stop');
  await user.see('#status', 'Stopped');
  await judge(user);
  const expected = native(await user.text());
  assert.deepEqual(essence(await stored(user)), essence(expected));
  await user.see('#verdicts h2', `${expected.passed} of ${expected.rounds.length} rounds passed`);
  for (const {name, text} of expected.rounds) await user.see(`[data-round=${name}]`, text);
  const lost = expected.rounds.find(({name}) => name === 'parts');
  const frame = await watch(user, 'parts', lost.title);
  await seeTime(frame, lost.moment_ns / 1e9);
  await user.reload();
  await user.see('.guess p', 'Right: it is 11600/s');
  await user.see('[data-round=parts]', lost.text);
});

task('the editor marks what belongs to the question, and completes what an answer may use', async user => {
  await beginEcho(user);
  await user.typeAfter('entry: web', '\ntimeline: []');
  await user.see('#mistakes', 'Line 5 an answer cannot have timeline');
  assert.equal(await user.page.textContent('.cm-lintRange-error'), 'timeline');
  await judge(user);
  await user.see('#status', 'Not run');
  await user.click('Reset');
  await user.typeAfter('components:', '\nnear: {kind: c');
  await user.see('.cm-tooltip-autocomplete li', 'cache');
  assert.ok(!(await user.page.locator('.cm-completionLabel').allTextContents()).includes('clients'));
  assert.deepEqual(await user.page.getByRole('tab').allTextContents(), ['Rounds', 'Replay', 'Estimate', 'Help']);
  await user.click('Reset');
  await user.tab('Estimate');
  await user.see('#estimate', /web +busy +50%/);  // 100/s x 5ms
  assert.equal((await user.after(() => user.choose('help/ledger'))).verdict, 'Met');
  assert.ok(await user.page.isHidden('#question'));
});

task('attempts and hints survive a reload, and an attempt can be restored', async user => {
  await beginEcho(user);
  await judge(user);
  assert.doesNotMatch(await user.page.textContent('#rounds'), /Count the cores/);
  await user.click('Hint');
  await user.see('.hint', 'Hint 1 of 3: Count the cores.');
  assert.doesNotMatch(await user.page.textContent('#rounds'), /Take two/);
  await setCores(user, 2);
  await user.see('#other-text', 'another design');
  await judge(user);
  await user.see('#status', 'Met');
  await user.reload();
  const cost = native(MINE).cost.toFixed(2);
  assert.match((await user.page.locator('#attempts [aria-current]').allTextContents()).join('; '),
    new RegExp(`^2: 3 of 3 rounds, \\$[\\d.]+; 1: 2 of 3 rounds, \\$${cost}$`));
  await user.click('Restore attempt 1');
  assert.equal(await user.text(), MINE);
  await user.see('.hint', 'Count the cores.');
  await user.click('Next hint');
  await user.see('.hint', 'Take two.');
  await user.click('Undo');
  assert.match(await user.text(), /cores: 2/);
  // The replay is that of the chosen attempt, and not of the text in the editor.
  await watch(user, 'rush', 'A rush');
  await user.see('#details', native(MINE).rounds[1].fingerprint);
});

task('a passed round has a replay, in which a click changes nothing', async user => {
  await beginEcho(user);
  await judge(user);
  const frame = await watch(user, 'day', 'A calm day');
  await user.see('#details', native(MINE, '--round=day').rounds[0].fingerprint);
  await frame.locator('[data-address]').first().click();
  assert.equal(await frame.getByText('Kill it').count(), 0);
  await user.page.selectOption('#round', 'rush');
  await replayOf(user, 'A rush');
  await user.page.focus('#run');
  assert.equal(await user.text(), MINE);
});

task('the reference appears only on request, and replaces nothing', async user => {
  await beginEcho(user);
  await user.typeAfter('entry: web', '\n[');
  const mine = await user.text();
  assert.doesNotMatch(await user.page.textContent('#reference'), /cores: 2/);
  await user.click('Show the reference design');
  await user.see('#reference', /cores: 2[^]*\$\d+/);
  await user.click('Open a copy');
  await user.see('#title', 'Good');
  await judge(user);
  await user.see('#status', 'Met');
  await user.choose('own/mine');
  assert.equal(await user.text(), mine);
});

task('a link has the answer, its question, the seed and the moment of a round', async (user, another) => {
  await beginEcho(user);
  await user.page.fill('#seed', '42');
  await judge(user);
  const frame = await watch(user, 'rush', 'A rush');
  await seeTime(frame, native(MINE, '--seed=42').rounds[1].moment_ns / 1e9);
  await frame.getByLabel('Moment of the run').fill('4.25');
  await user.click('Share');
  await user.see('#how', 'paste');
  const teacher = await another();
  await teacher.visit((await user.page.inputValue('#link')).replace('napkin:', `${ADDRESS}#`));
  await seeTime(await replayOf(teacher, 'A rush'), 4.25);
  assert.deepEqual(essence(await stored(teacher)), essence(native(MINE, '--seed=42')));
});

task('a question alone opens an answer to start from, and an answer alone asks for its question', async user => {
  await user.visit();
  await user.openFiles({'mine.yaml': MINE});
  await user.see('#question', 'The question cannot be read');
  const choose = files => user.page.setInputFiles('#files',
    Object.entries(files).map(([name, text]) => ({name, mimeType: 'text/plain', buffer: Buffer.from(text)})));
  await choose({'echo.yaml': ECHO.replace('budget:', 'bugdet:')});
  await user.see('#notices', /The question cannot be read. echo.yaml:\d+/);
  await choose({'good.yaml': GOOD, 'echo.yaml': ECHO});
  await user.see('#question h2', 'Echo <b>');
  assert.match(await user.text(), /^answers: echo.yaml$[^]*cores: 1/m);
  await judge(user);
  await user.see('#verdicts h2', '2 of 3 rounds passed');
});

for (const name of QUESTIONS) {
  task(`the reference of ${name} passes with the native fingerprints`, async user => {
    await user.visit();
    await user.choose(`answers/${name}`);
    await user.click('Show the reference design');
    await user.click('Open a copy');
    await user.see('#file', '_reference');
    const before = await secondsUsed(user);
    await judge(user);
    const seconds = await secondsUsed(user) - before;
    const details = await user.page.textContent('#details');
    console.log(`        ${name}: ${details}, ${seconds.toFixed(1)} s of processor time`);
    assert.equal(await user.page.textContent('#status'), 'Met');
    assert.deepEqual(essence(await stored(user)), essence(native(await user.text())));
  });
}

for (const [width, height] of [[1366, 768], [390, 844]]) {
  task(`at ${width} pixels a question does not overflow, and axe-core finds no serious fault`, async user => {
    const {page} = user;
    const look = async state => {
      for (const colorScheme of ['light', 'dark']) {
        await page.emulateMedia({colorScheme});
        await user.look(`${state}_${colorScheme}`);
      }
    };
    await page.setViewportSize({width, height});
    await user.visit();
    await user.choose('answers/shortener');
    await page.getByLabel('How many clicks').fill('10k/s');
    await user.click('Check estimate 1');
    await user.see('.guess p', 'Right');
    await judge(user);
    await user.click('Hint');
    await look('rounds');
    await watch(user, 'peak', 'The peak');
    await look('replay');
    await user.tab('Rounds');
    await user.click('Show the reference design');
    await page.waitForSelector('dialog[open]');
    await look('reference');
  });
}

await doTasks();
