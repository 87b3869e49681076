// Replaces the system calls of node:wasi that fail on Windows. There it cannot list or flush a folder, and a terminal
// does not read its bytes as UTF-8. Every system uses the replacements, so the tests on Linux run them too.
import {readdirSync, statSync} from 'node:fs';
import {join} from 'node:path';
import {isatty} from 'node:tty';

// The numbers and the layouts are those of WASI preview 1.
const SUCCESS = 0;
const ERRORS = {EACCES: 2, EBADF: 8, EIO: 29, ENOENT: 44, ENOTDIR: 54, EPERM: 63};
const FILE_TYPES = {isDirectory: 3, isFile: 4, isSymbolicLink: 7};
const FIRST_MOUNT = 3;  // its descriptor follows the three standard streams
const ENTRY_BYTES = 24;
const PIECE_BYTES = 8;

/** An entry of a folder. `next` is the position of the following entry. */
function entryBytes(entry, next) {
  const name = Buffer.from(entry.name);
  const head = Buffer.alloc(ENTRY_BYTES);
  head.writeBigUInt64LE(BigInt(next), 0);
  head.writeBigUInt64LE(BigInt(next), 8);  // in place of the inode, which napkin does not read here
  head.writeUInt32LE(name.length, 16);
  head.writeUInt8(Object.entries(FILE_TYPES).find(([test]) => entry[test]())?.[1] ?? 0, 20);
  return Buffer.concat([head, name]);
}

/** `calls` are those of node:wasi, `mounted` its folders in their order, and `memory` returns the program's bytes. */
export function portableCalls(calls, mounted, memory) {
  const open = new Map(mounted.map((path, index) => [FIRST_MOUNT + index, {path}]));
  return {
    ...calls,

    path_open(folder, lookup, name, length, ...rest) {
      const error = calls.path_open(folder, lookup, name, length, ...rest);
      if (error === SUCCESS) {
        const path = join(open.get(folder).path, memory().toString('utf8', name, name + length));
        open.set(memory().readUInt32LE(rest.at(-1)), {path});
      }
      return error;
    },

    fd_readdir(descriptor, buffer, size, position, used) {
      const folder = open.get(descriptor);
      if (!folder) return ERRORS.EBADF;
      try {
        // The list stays until the next start, because the caller may remove entries while it reads them.
        if (position === 0n) folder.entries = readdirSync(folder.path, {withFileTypes: true});
      } catch (error) {
        return ERRORS[error.code] ?? ERRORS.EIO;
      }
      let filled = 0;
      for (let index = Number(position); index < folder.entries.length && filled < size; ++index) {
        filled += entryBytes(folder.entries[index], index + 1).copy(memory(), buffer + filled, 0, size - filled);
      }
      memory().writeUInt32LE(filled, used);
      return SUCCESS;
    },

    fd_sync(descriptor) {
      const error = calls.fd_sync(descriptor);
      const isRefused = error === ERRORS.EPERM || error === ERRORS.EACCES || error === ERRORS.EBADF;
      const path = open.get(descriptor)?.path;
      return isRefused && path && statSync(path, {throwIfNoEntry: false})?.isDirectory() ? SUCCESS : error;
    },

    fd_write(descriptor, pieces, count, written) {
      if (descriptor >= FIRST_MOUNT || !isatty(descriptor)) return calls.fd_write(descriptor, pieces, count, written);
      const bytes = Buffer.concat(Array.from({length: count}, (_, index) => {
        const start = memory().readUInt32LE(pieces + index * PIECE_BYTES);
        return memory().subarray(start, start + memory().readUInt32LE(pieces + index * PIECE_BYTES + 4));
      }));
      (descriptor === 1 ? process.stdout : process.stderr).write(bytes);
      memory().writeUInt32LE(bytes.length, written);
      return SUCCESS;
    },
  };
}
