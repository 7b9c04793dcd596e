// A reverse proxy on loopback that passes every request on, and loses responses to writes.
import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { connect } from 'node:net';

const LOSSES = [
  (response) => response.destroy(),
  (response) => response.writeHead(502).end('Bad Gateway'),
  (response) => response.writeHead(200, { 'Content-Length': 100 }).write('{', () => response.destroy()),
  (response) => response.writeHead(504).end('Gateway Timeout'),
];

export class LossyProxy {
  // The node's port. Set it before the first request.
  port = 0;
  // While it is set, every response to a write whose path matches is lost.
  outage = null;
  // The method and path of each request whose response was lost.
  lost = [];
  #writes = 0;
  #sockets = new Set();

  // Loses every `nth` response.
  constructor(nth) {
    this.nth = nth;
  }

  async start() {
    this.server = createServer((incoming, response) => this.#forward(incoming, response));
    this.server.on('upgrade', (incoming, socket) => this.#tunnel(incoming, socket));
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    this.url = `http://127.0.0.1:${this.server.address().port}`;
  }

  stop() {
    for (const socket of this.#sockets) socket.destroy();
    this.server?.closeAllConnections();
    this.server?.close();
  }

  #forward(incoming, response) {
    const { method, url: path, headers } = incoming;
    const upstream = request({ host: '127.0.0.1', port: this.port, method, path, headers }, (reply) => {
      if (!this.#loses(method, path)) {
        // Chromium would itself repeat a request that fails on a reused connection.
        reply.pipe(response.writeHead(reply.statusCode, { ...reply.headers, connection: 'close' }));
        return;
      }
      const lose = LOSSES[this.lost.push(`${method} ${path}`) % LOSSES.length];
      response.setHeader('Connection', 'close');
      reply.resume().on('end', () => lose(response));
    });
    incoming.pipe(upstream).on('error', () => response.destroy());
  }

  #loses(method, path) {
    if (method === 'GET' || method === 'HEAD') return false;
    this.#writes += 1;
    return this.outage?.test(path) || this.#writes % this.nth === 0;
  }

  #tunnel({ url, rawHeaders }, socket) {
    const upstream = connect(this.port, '127.0.0.1');
    const lines = rawHeaders.map((text, n) => (n % 2 === 0 ? `${text}: ` : `${text}\r\n`));
    upstream.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`);
    for (const [from, to] of [[socket, upstream], [upstream, socket]]) {
      this.#sockets.add(from);
      from.on('error', () => to.destroy()).pipe(to);
    }
  }
}
