// The browser and the server in the shape that a room's connection wants.
import { api } from '../api/routes.ts';
import type { Id } from '../api/types.ts';
import { explainFrame } from '../lib/frameErrors.ts';
import type { Socket, World } from './world.ts';

const PROTOCOL = 'greenroom.v1';

export function browserWorld(id: Id): World {
  return {
    ticket: () => api.ticket(id),
    events: (after) => api.events(id, after),
    socket: browserSocket,
    whyNot: async (path) => ((await api.whyNoSocket(path)) ? explainFrame('room.blocked') : ''),
    now: () => Date.now(),
    random: () => Math.random(),
    later: (ms, act) => {
      const timer = setTimeout(act, ms);
      return () => clearTimeout(timer);
    },
  };
}

function browserSocket(path: string): Socket {
  const url = new URL(path, location.href);
  url.protocol = location.protocol === 'https:' ? 'wss:' : 'ws:';
  const raw = new WebSocket(url, [PROTOCOL]);
  const socket: Socket = {
    send: (data) => {
      if (raw.readyState === WebSocket.OPEN) raw.send(data);
    },
    waiting: () => raw.bufferedAmount,
    close: () => raw.close(),
    onopen: null,
    onmessage: null,
    onclose: null,
  };
  raw.onopen = () => socket.onopen?.();
  raw.onmessage = (event) => socket.onmessage?.(String(event.data));
  raw.onclose = (event) => socket.onclose?.(event.code, event.reason);
  return socket;
}
