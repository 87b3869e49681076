// Passes three questions from their starters, with the mouse and typed numbers alone.
// workplace_user.mjs describes the arguments.
import assert from 'node:assert/strict';
import {Drawer, drawShortener} from './drawing_user.mjs';
import {doTasks, task} from './workplace_user.mjs';

async function passes(user, name) {
  await user.see('#total', 'a month');
  await user.lookTwice(`${name}_drawn`);
  const verdict = await user.judge();
  assert.equal(verdict, 'Met',
    `${await user.page.locator('#verdicts, #mistakes').allInnerTexts()}${await user.text()}`);
  assert.match(await user.text(), /^edition: 2$/m);
  await user.look(`${name}_passed`);
}

const consumer = (user, address) => user.page.locator(`[data-call="${address}"]`);

task('the shortener is passed by drawing', async user => {
  await user.begin('URL shortener');
  await drawShortener(user);
  await passes(user, 'shortener');
});

task('the feed is passed by drawing', async user => {
  await user.begin(/feed/i);
  await user.set('web', {replicas: 18, cores: 4});
  await user.box('web.posts').click();
  await user.click('Give it its own servers');
  await user.fill({shards: 5, replicas: 2, replication: 'two copies', cores: 8, length: 1000000});
  await user.addOther('lists');
  await user.fill({like: 'redis', shards: 60, replicas: 2, replication: 'two copies', length: 100});
  await user.click('Add queue');
  await user.fill({like: 'kafka', brokers: 3, replicas: 3, cores: 2});
  await user.connect('web', 'queue');

  await user.click('Add service');
  await user.fill({replicas: 2, cores: 1});
  await user.connect('service', 'graph', 'count');
  await user.step('0', ['a name for the reply']);
  await user.addStep('if');
  await user.step('1.branch.0', [], {limit: 500});
  await user.addStep('graph.followers', '1.branch.0.steps');
  await user.step('1.branch.0.steps.0', ['a name for the reply']);
  await user.addStep('lists.add', '1.branch.0.steps');
  await user.step('1.branch.0.steps.1', ['many keys']);
  await user.connect('queue', 'service');
  await user.box('queue').click();
  await user.fill({'workers': 200, 'in order': 'false', 'attempts': 4000}, consumer(user, 'service.handle'));

  await user.openSteps('read');
  await user.step('0', [], {call: 'graph.celebrities'});
  await user.step('2', ['remove']);
  await user.connect('web', 'lists', 'newest');
  await user.step('2', ['a limit of items', 'a name for the reply']);
  await user.addStep('merge two lists');
  await passes(user, 'feed');
});

task('the chat is passed by drawing', async user => {
  await user.begin(/chat/i);
  await user.set('chat', {replicas: 12, cores: 8});
  await user.box('chat.messages').click();
  await user.click('Give it its own servers');
  await user.fill({Kind: 'columns', shards: 10, replicas: 2, replication: 'two copies', cores: 2,
    sorted: 'descending'});
  await user.click('Add queue');
  await user.fill({like: 'kafka', brokers: 3, partitions: 640, replicas: 3});
  await user.step('0', [], {call: 'queue.publish'});
  await user.step('1', ['remove', 'remove']);
  await user.addOther('push_service');
  await user.fill({replicas: 3, cores: 2});
  await user.connect('push_service', 'phones', 'deliver');

  await user.click('Add cache');
  await user.fill({ttl: '1s'});
  await user.connect('cache', 'messages', 'range');
  await user.pick('Move into', 'chat');
  await user.openSteps('history');
  await user.step('0', ['a value'], {call: 'cache.get', value: 'another …'});
  await user.step('0', [], {value: 0});

  await user.click('Add service');
  await user.fill({replicas: 3, cores: 2});
  await user.connect('service', 'groups');
  await user.step('0', ['a name for the reply']);
  await user.addStep('status.read');
  await user.step('1', ['many keys', 'a name for the reply']);
  await user.addStep('for each');
  await user.step('2', ['several at once']);
  for (const [index, call] of ['push_service.push', 'phones.receipt'].entries()) {
    await user.addStep(call, '2.steps');
    await user.step(`2.steps.${index}`, ['another user']);
  }
  await user.connect('queue', 'messages', 'put');
  await user.connect('queue', 'service');
  await user.box('queue').click();
  await user.fill({workers: 200, attempts: 4000}, consumer(user, 'messages.put'));
  await user.fill({workers: 640, attempts: 4000}, consumer(user, 'service.handle'));
  await passes(user, 'chat');
});

await doTasks(Drawer);
