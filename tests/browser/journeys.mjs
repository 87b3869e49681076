// The first lessons of system design, by mouse. Each journey leads from an empty sheet to a mended system.
const POINTS = [[190, 330], [490, 330], [790, 330], [1090, 330]];

/** Boxes in a row, each with an arrow to the next one. */
function chain(user, ...names) {
  return [...names.map((name, index) => () => user.drop(name.replace(/_\d$/, ''), ...POINTS[index])),
    ...names.slice(1).map((name, index) => () => user.connect(names[index], name))];
}

const kill = (user, id) => [() => user.open(id), () => user.click('Kill it'), () => user.click('Close')];

const remedy = (user, hasText) => [() => user.click('Why?'), () => user.page.locator('.remedy', {hasText}).click()];

/** Drags the slider to the right until it shows this rate. */
const load = (user, rate) => async () => {
  const slider = user.page.locator('#sliders input');
  const {x, y, width, height} = await slider.boundingBox();
  await user.page.mouse.move(x + 0.6 * width, y + height / 2);
  await user.page.mouse.down();
  for (let at = 0.6 * width; at < width && await slider.getAttribute('aria-valuetext') !== rate; at += 2) {
    await user.page.mouse.move(x + at, y + height / 2);
  }
  await user.page.mouse.up();
};

/** `cause` is the answer to "Why?", and `change` a figure before and after the remedy. */
export const JOURNEYS = [{
  name: 'a dead database and a replica',
  actions: user => [...chain(user, 'clients', 'balancer', 'service', 'sql'), ...kill(user, 'sql'),
    ...remedy(user, 'sql.replicas from 1 to 2')],
  cause: /the only server of sql died/,
  change: ['outage', /^no end$/, /^[45][.\d]*s$/],  // a failover begins after 5 s of silence
}, {
  name: 'a busy database and a cache',
  actions: user => [...chain(user, 'clients', 'service', 'sql'), load(user, '2500/s'), () => user.click('Why?'),
    () => user.drop('cache', 790, 470), () => user.connect('service', 'cache')],
  cause: /sql gets 2\.\d+k\/s, but its cores can only do (1\.9|2)/,  // 4 cores / 2 ms
  change: ['errors', /^[5-9]\d/, /^0%$/],
}, {
  name: 'a backlog and more workers',
  actions: user => [...chain(user, 'clients', 'service', 'queue', 'service_2'), load(user, '1200/s'),
    ...remedy(user, 'workers from 1')],
  cause: /queue gets 1\.\d+k\/s, but its workers can only do/,
  change: ['backlog', /k$/, /^none$/],
}, {
  name: 'too many writes and more shards',
  actions: user => [...chain(user, 'clients', 'service', 'sql'),
    () => user.page.locator('[data-label="service sql"] text').first().click(), () => user.click('Call sql.write'),
    load(user, '1200/s'), ...remedy(user, 'sql.shards from 1 to 2')],
  cause: /sql gets 1\.\d+k\/s, but its cores/,
  change: ['errors', /^[5-9]\d/, /^0%$/],
}, {
  name: 'a dead push server and a second one',
  actions: user => [...chain(user, 'clients', 'service'), () => user.pick('Add another kind', 'push service'),
    () => user.connect('service', 'push_service'), () => user.connect('push_service', 'clients'),
    ...kill(user, 'push_service'), ...remedy(user, 'replicas from 1 to 2')],
  cause: /the only server of push_service died/,
  change: ['outage', /^no end$/, /^(none|[\d.]+m?s)$/],
}];

/** Lets the page answer after each action, and then calls `pause`. Only a search for remedies may still go on. */
export async function travel(user, actions, pause) {
  for (const act of actions) {
    await act();
    await user.page.waitForTimeout(1000);  // for the list of mistakes, and for the start of the next run
    await user.page.locator('#status', {hasNotText: 'Running'}).waitFor({state: 'attached'});
    await pause();
  }
}
