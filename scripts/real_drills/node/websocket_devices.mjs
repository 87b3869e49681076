// Devices that each keep a WebSocket open.
//
//   node websocket_devices.mjs PORT SERVER_PORT SETTINGS
//
// SETTINGS is Devices of websocket.py as JSON. A request to PORT gets the number of devices that have ever connected,
// and the texts that have arrived.
import {createServer} from 'node:http';
import {WebSocket} from 'ws';

const host = '127.0.0.1';
const [port, serverPort, settings] = process.argv.slice(2);
const {count, timeout, reconnect_within: reconnectWithin, base, cap} = JSON.parse(settings);
const started = new Set();
const arrived = [];

/**
 * @param {number} user
 * @param {number} failures handshakes in a row
 */
function connect(user, failures) {
  const path = started.has(user) ? user : `${user}/first`;
  const connection = new WebSocket(`ws://${host}:${serverPort}/${path}`, {handshakeTimeout: 1000 * timeout});
  let wasOpen = false;
  connection.on('open', () => {
    wasOpen = true;
    started.add(user);
  });
  connection.on('message', (text) => arrived.push(String(text)));
  connection.on('error', (error) => console.error(error.message));
  connection.on('close', () => {
    const backoff = Math.min(base * 2 ** failures, cap);
    const wait = wasOpen ? reconnectWithin * Math.random() : backoff * (1 + Math.random()) / 2;
    setTimeout(connect, 1000 * wait, user, wasOpen ? 0 : failures + 1);
  });
}

for (let user = 0; user < count; user++) setTimeout(connect, 3 * user, user, 0);  // at once, some would time out

createServer((_, response) => response.end(JSON.stringify({started: started.size, arrived})))
  .listen(Number(port), host);
