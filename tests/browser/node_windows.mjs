// The parts of the npm package that only Windows needs: its paths, and its refusal to flush a folder.
import assert from 'node:assert/strict';
import {posix, win32} from 'node:path';
import test from 'node:test';
import {fileURLToPath} from 'node:url';

import {viewOf} from '../../browser/npm/paths.mjs';
import {portableCalls} from '../../browser/npm/system_calls.mjs';

const onWindows = (...words) => viewOf(win32, 'C:\\Users\\me', words);

test('Linux and macOS keep each argument', () => {
  const words = ['run', 'a\\b.yaml', '--out=/tmp/C:'];
  assert.deepEqual(viewOf(posix, '/home/me', words), {folder: '/home/me', words, mounts: {'/': '/'}});
});

test('the drive of the working folder is the root', () => {
  assert.deepEqual(onWindows('run', '.\\designs\\shop.yaml', '--out=c:\\my results', '\\a.csv', 'C:/b.csv'), {
    folder: '/Users/me',
    words: ['run', './designs/shop.yaml', '--out=/my results', '/a.csv', '/b.csv'],
    mounts: {'/': 'C:\\'},
  });
  assert.equal(viewOf(win32, 'C:\\', []).folder, '/');
  assert.equal(viewOf(win32, '\\\\server\\share\\designs', []).folder, '/designs');
});

test('other drives and shares are mounted', () => {
  const {words, mounts} = onWindows('d:\\a=1\\shop.yaml', '--out', '\\\\server\\share\\results');
  assert.deepEqual(words, ['/D:/a=1/shop.yaml', '--out', '/SERVER_SHARE/results']);
  assert.deepEqual(mounts, {'/': 'C:\\', '/D:': 'd:\\', '/SERVER_SHARE': '\\\\server\\share\\'});
});

test('settings and other values stay', () => {
  const words = ['--set', 'name=a\\b', '--set=about=C:\\x', '--for', 'load=9k/s', '--slice', '1/4', '-', ''];
  assert.deepEqual(onWindows(...words).words, words);
});

test('only a refused flush of a folder is no error', () => {
  const [EPERM, EIO, FOLDER, FILE] = [63, 29, 3, 4];
  const paths = ['.', import.meta.url].map((name) => fileURLToPath(new URL(name, import.meta.url)));
  const failingWith = (error) => portableCalls({fd_sync: () => error}, paths);
  assert.equal(failingWith(EPERM).fd_sync(FOLDER), 0);
  assert.equal(failingWith(EPERM).fd_sync(FILE), EPERM);
  assert.equal(failingWith(EIO).fd_sync(FOLDER), EIO);
});
