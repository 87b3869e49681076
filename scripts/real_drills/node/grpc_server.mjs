// A gRPC server with one method, whose request is the number of seconds to sleep: node grpc_server.mjs PORT
import {Server, ServerCredentials} from '@grpc/grpc-js';

/** @type {import('@grpc/grpc-js').handleUnaryCall<string, string>} */
const sleep = (call, reply) => {
  setTimeout(() => reply(null, 'ok'), 1000 * Number(call.request));
};

const server = new Server();
server.register('/Drill/Sleep', sleep, (text) => Buffer.from(text), String, 'unary');
server.bindAsync(`127.0.0.1:${process.argv[2]}`, ServerCredentials.createInsecure(), (error) => {
  if (error) throw error;
});
