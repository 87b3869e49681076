// Passes five questions from their starters, with the mouse and typed numbers alone.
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

task('the video site is passed by drawing', async user => {
  await user.begin(/video/i);
  await user.set('web', {replicas: 15, cores: 4});
  await user.box('web.ready').click();
  await user.click('Give it its own servers');
  await user.fill({Kind: 'sql', replicas: 2, replication: 'two copies', cores: 2});
  await user.click('Add cache');
  await user.connect('cache', 'ready', 'read');
  await user.pick('Move into', 'web');
  await user.openSteps('watch');
  await user.step('0', [], {call: 'cache.get'});
  await user.click('Add queue');
  await user.fill({brokers: 3, replicas: 3, cores: 1});
  await user.openSteps('upload');
  await user.step('0', ['remove', 'remove']);
  await user.step('0', [], {call: 'queue.publish'});

  await user.click('Add service');
  await user.fill({replicas: 2, cores: 1});
  await user.addStep('for each number');
  await user.step('0', ['several at once'], {'at once': 10});
  await user.addStep('encoder.encode', '0.steps');
  await user.step('0.steps.0', ['a value', 'a timeout', 'retry', 'on a conflict'],
    {value: 'item', timeout: '2s', retry: 4});
  for (const [index, call] of ['cdn.release', 'ready.write'].entries()) {
    await user.addStep(call);
    await user.step(`${index + 1}`, ['retry']);
  }
  await user.connect('queue', 'service');
  await user.box('queue').click();
  await user.fill({'workers': 100, 'in order': 'false', 'attempts': 4000, 'timeout': '5s'},
    consumer(user, 'service.handle'));
  await passes(user, 'video_site');
});

task('the cloud drive is passed by drawing', async user => {
  const safe = {replicas: 2, replication: 'two copies'};
  await user.begin(/drive/i);
  await user.set('web', {replicas: 8, cores: 4});
  await user.box('web.versions').click();
  await user.click('Give it its own servers');
  await user.fill({Name: 'news', length: 100, cores: 2, ...safe});
  await user.click('Add sql');
  await user.fill({shards: 2, tables: '{newest: {}, versions: {sorted: true}}', ...safe});
  await user.addOther('members');
  await user.fill(safe);
  await user.addOther('push_service');
  await user.fill({replicas: 3, cores: 2});
  await user.connect('push_service', 'devices', 'deliver');

  await user.open('web');
  await user.openSteps('save');
  await user.step('2', ['remove']);
  await user.addStep('members.contains');
  await user.step('2', ['many keys', 'a name for the reply'], {keys: 'blocks'});
  await user.step('2', ['move up']);
  await user.step('2', ['several at once'], {'for each of': 'contains.missing', 'at once': 5});
  await user.addStep('members.add', '2.steps');
  await user.step('2.steps.1', [], {key: 'item'});
  await user.addStep('sql.transaction');
  await user.step('3', ['a change with a condition', 'a further change', 'on a conflict'],
    {'if version': 'value / 1G - 1'});
  await user.addStep('sharing.devices_of');
  await user.step('4', ['a name for the reply']);
  await user.addStep('news.add');
  await user.step('5', ['many keys']);
  await user.addStep('push_service.push');
  await user.step('6', ['many keys', 'go on after a failure']);

  await user.openSteps('open');
  await user.step('1', ['remove']);
  await user.step('0', ['without a limit of items', 'on a miss'], {call: 'sql.read'});
  await user.addStep('reply', '0.not_found');
  await user.step('0.not_found.0', [], {return: 'not_found'});
  await user.step('1', ['a value'], {return: 'ok'});
  await user.openSteps('history');
  await user.step('0', [], {call: 'sql.scan_versions'});
  await user.openSteps('changes');
  await user.addStep('news.newest');
  await user.step('0', ['a name for the reply']);
  await user.step('1', ['a value'], {return: 'ok'});
  await passes(user, 'cloud_drive');
});

await doTasks(Drawer);
