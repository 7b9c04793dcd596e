// A private network for the call benchmarks: the servers on a bridge, and each browser in a
// network namespace of its own, with a firewall and a line that can be slowed.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';

export const run = (line, input) => execFileSync('sh', ['-ec', line], { input, encoding: 'utf8' });

export class Network {
  // `prefix` is the first three numbers of every address.
  constructor(prefix) {
    this.prefix = prefix;
    this.host = `${prefix}.1`;
  }

  create(browsers) {
    assert.equal(run('ip -o link show up'), '', 'run this script under `unshare --net --mount`');
    mkdirSync('/run/netns', { recursive: true });
    run(`mount -t tmpfs none /run/netns; ip link set lo up
      ip link add name lan type bridge; ip addr add ${this.host}/24 dev lan; ip link set lan up`);
    for (let n = 0; n < browsers; n += 1) {
      run(`ip netns add browser${n}
        ip link add name wire${n} type veth peer name eth0 netns browser${n}
        ip link set wire${n} master lan up
        ip -n browser${n} addr add ${this.address(n)}/24 dev eth0
        ip -n browser${n} link set eth0 up; ip -n browser${n} link set lo up
        ip -n browser${n} route add default via ${this.host}`);
    }
  }

  address(n) {
    return `${this.prefix}.${10 + n}`;
  }

  // Writes a script that starts a program in a browser's namespace, and returns its path.
  launcher(folder, n, program) {
    const path = join(folder, `browser${n}`);
    const script = `#!/bin/sh\nexec ip netns exec browser${n} ${program} "$@"\n`;
    writeFileSync(path, script, { mode: 0o755 });
    return path;
  }

  // Returns a server that forwards a loopback port to the same port in a browser's namespace.
  forward(n, port) {
    const script = `process.stdin.pipe(net.connect(${port}, '127.0.0.1')).pipe(process.stdout)`;
    const words = ['netns', 'exec', `browser${n}`, process.execPath, '-e', script];
    return createServer((socket) => {
      const child = spawn('ip', words, { stdio: ['pipe', 'pipe', 'ignore'] });
      socket.pipe(child.stdin).on('error', () => socket.destroy());
      child.stdout.pipe(socket).on('close', () => child.kill());
      socket.on('error', () => child.kill());
    }).listen(port, '127.0.0.1');
  }

  // Replaces the firewall rule of a browser. It applies in both directions, where packets arrive:
  // Chromium sends a packet again if its own machine refuses it, so that would not be loss.
  firewall(n, rule = '') {
    const table = (spared) => `table ip calls${n}\ndelete table ip calls${n}\ntable ip calls${n} {
      chain input { type filter hook input priority 0; ${spared} accept; ${rule}\n }\n}\n`;
    run(`ip netns exec browser${n} nft -f -`, table('iif lo'));
    run('nft -f -', table(`ip saddr != ${this.address(n)}`));
  }

  // Limits a browser's download to this many kbit/s, or lifts the limit.
  slow(n, kbits) {
    const limit = `add dev wire${n} root tbf rate ${kbits}kbit burst 4k latency 300ms`;
    run(`tc qdisc ${kbits ? limit : `del dev wire${n} root`}`);
  }
}
