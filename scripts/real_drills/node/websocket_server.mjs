// A WebSocket server that asks an HTTP server before each handshake, and closes each connection at a random age.
//
//   node websocket_server.mjs PORT PUSH_PORT AUTH_PORT MEAN_AGE
//
// A device connects to /USER. With /USER/first it skips the question, so that a drill begins without a storm.
// Each line "USER TEXT" on PUSH_PORT sends the text to that user, if it is connected here.
// The ages are exponential, with a mean in seconds.
import {createServer, get} from 'node:http';
import {createServer as createTcpServer} from 'node:net';
import {createInterface} from 'node:readline';
import {WebSocketServer} from 'ws';

const host = '127.0.0.1';
const [port, pushPort, authPort, meanAge] = process.argv.slice(2).map(Number);
const handshakes = new WebSocketServer({noServer: true, clientTracking: false});
const users = new Map();  // by connection, because an abandoned handshake may give a user a second one for a moment

/** @param {Error} error */
function log(error) {
  console.error(error.message);
}

createServer((_, response) => response.end('ok')).on('upgrade', (request, socket, head) => {
  const [, user, first] = (request.url ?? '/').split('/');
  const accept = () => handshakes.handleUpgrade(request, socket, head, (connection) => {
    users.set(connection, user);
    const aging = setTimeout(() => connection.close(), -1000 * meanAge * Math.log(1 - Math.random()));
    connection.on('error', log).on('close', () => {
      clearTimeout(aging);
      users.delete(connection);
    });
  });
  socket.on('error', log);
  if (first) accept();
  else get({host, port: authPort, agent: false}, (reply) => reply.resume().on('end', accept));
}).listen(port, host);

createTcpServer((pushes) => {
  createInterface(pushes).on('line', (line) => {
    const [addressee, text] = line.split(' ');
    for (const [connection, user] of users) {
      if (user === addressee) connection.send(text);
    }
  });
}).listen(pushPort, host);
