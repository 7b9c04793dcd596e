// Three nodes behind a load balancer, and a proxy that delays traffic. All of it is on loopback.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { until } from './call.mjs';
import { Server } from './server.mjs';

// Forwards each connection to the URL that `target` returns, `oneWayMs` late in each direction.
export async function proxy(target, oneWayMs = 0) {
  const sockets = new Set();
  const pass = (from, to) => {
    const late = (act) => (oneWayMs ? setTimeout(act, oneWayMs) : act());
    sockets.add(from.setNoDelay());
    from.on('data', (chunk) => late(() => to.write(chunk)));
    from.on('error', () => undefined);
    from.on('close', () => late(() => sockets.delete(from) && to.destroySoon()));
  };
  const listener = createServer((client) => {
    const { hostname, port } = new URL(target());
    const server = connect(Number(port), hostname);
    pass(client, server);
    pass(server, client);
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${listener.address().port}`,
    close() {
      listener.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

export class Cluster {
  // Starts the first node. Set it up through `url`, and then call `grow`.
  static async start(settings = {}) {
    const cluster = new Cluster();
    let turn = 0;
    cluster.balancer = await proxy(() => cluster.up[turn++ % cluster.up.length].url);
    cluster.url = cluster.balancer.url;
    const shared = { ...settings, GREENROOM_PUBLIC_URL: cluster.url };
    cluster.nodes = [0, 1, 2].map(() => Server.empty(shared));
    await cluster.nodes[0].start();
    cluster.up = [cluster.nodes[0]];
    return cluster;
  }

  async grow() {
    const [first, ...others] = this.nodes;
    for (const node of others) {
      const token = await first.command('cluster', 'token');
      await node.command('cluster', 'join', first.url, '--token', token);
      await node.start();
    }
    await this.#whole();
    this.up = [...this.nodes];
  }

  // The leader's node.
  async leader() {
    return until('a leader', async () => {
      const leader = (await this.#members()).find(({ role }) => role === 'leader');
      return this.up.find((node) => leader?.http.endsWith(new URL(node.url).host));
    });
  }

  async kill(node) {
    this.up = this.up.filter((other) => other !== node);
    await node.kill();
  }

  async restart(node) {
    await node.start();
    await this.#whole();
    this.up.push(node);
  }

  async remove() {
    this.balancer.close();
    for (const node of this.nodes) await node.remove();
  }

  async #members() {
    const status = await this.up[0].command('cluster', 'status', '--json').catch(() => '{}');
    return JSON.parse(status).nodes ?? [];
  }

  #whole() {
    return until('three voters', async () => {
      const members = await this.#members();
      return members.filter(({ role }) => role === 'leader' || role === 'voter').length === 3;
    });
  }
}
