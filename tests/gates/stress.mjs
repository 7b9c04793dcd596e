// Stress: many people practise at once, one floods, connections break, and the node is killed in
// the middle. What is counted must be exact; what takes time is held against a control in the same
// run. The bounds of those ratios are for an optimised build.
import { Gone, Socket } from './socket.mjs';
import { Site, pause } from './site.mjs';

const PEOPLE = 24;
// What each of them says in the storm; several connections break while they do.
const SAID = 20;
// One act in so many is said into a connection that breaks right behind it.
const BREAKS = 4;
const ANSWERS = 4;
// Some thousand frames a second, for longer than a burst may last.
const FLOOD_FRAMES = 20;
const FLOOD_PAUSE_MS = 5;
const TALKS = 150;
const TALK_PAUSE_MS = 50;
const RETRY_MS = 50;

const QUESTIONS = ['What did you change?', 'Who helped you?', 'What came of it?', 'What next?'];
const ANSWER =
  'The morning queue at our clinic reached the street. I wrote down for a week when people came, ' +
  'moved the blood tests to nine, and asked the front desk to call each of them the day before. ' +
  'Since April nobody has waited longer than twenty minutes.';

export const median = (values) => [...values].sort((a, b) => a - b)[values.length >> 1];

async function seconds(work) {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1000;
}

// Answers every question of a practice of their own.
async function practise(person) {
  const { id, questions } = await person.practice(QUESTIONS);
  const socket = await Socket.join(person, id);
  for (let n = 0; n < ANSWERS; n += 1) {
    const { question_id } = questions[n];
    await socket.act({ type: 'answer', id: `a${n}`, question_id, text: `${ANSWER} ${n}` });
  }
  socket.drop();
}

// Many at once cost no more than the same work one after the other.
async function crowd(gate, people) {
  const alone = [];
  for (const person of people.slice(0, 6)) alone.push(await seconds(() => practise(person)));
  const together = await seconds(() => Promise.all(people.map(practise)));
  const ratio = together / (people.length * median(alone));
  const what = `${people.length} practices at once, against as many one after the other`;
  gate.measure('stress', 'crowd', ratio, what);
}

// Sends far more than anybody types until it is told to stop, on a new connection when one is
// closed. Says by which codes they were.
async function drown(person, id, isOver) {
  const closes = [];
  while (!isOver()) {
    const noisy = await Socket.join(person, id);
    for (let n = 0; !isOver() && !noisy.over; n += 1) {
      noisy.send({ type: 'partial', text: `${n} ${ANSWER}` });
      if (n % FLOOD_FRAMES === 0) await pause(FLOOD_PAUSE_MS);
      noisy.inbox.length = 0;
    }
    if (noisy.over) closes.push(noisy.code);
    noisy.drop();
  }
  return closes;
}

// Somebody floods their room until they are sent away; somebody else talks on in another, and waits
// no longer than without it.
async function flood(gate, [quiet, loud]) {
  const own = await quiet.practice(QUESTIONS);
  const socket = await Socket.join(quiet, own.id);
  const other = await loud.practice(QUESTIONS);
  let [spoke, over] = [0, false];
  const talk = async (count) => {
    const times = [];
    while (times.length < count) {
      const said = { type: 'say', id: `s${(spoke += 1)}`, text: 'And so on.' };
      times.push(await seconds(() => socket.act(said)));
      await pause(TALK_PAUSE_MS);
    }
    return times;
  };
  const before = await talk(TALKS / 3);
  const flooding = drown(loud, other.id, () => over);
  const beside = await talk(TALKS);
  over = true;
  const closes = await flooding;
  const after = await talk(TALKS / 3);
  socket.drop();
  const ratio = median(beside) / median([...before, ...after]);
  gate.measure('stress', 'flood', ratio, 'wait for an acknowledgement beside a flood, and without');
  // Whoever still sends when the other side closes may lose its last words, the code with them.
  const lost = closes.filter((code) => code === null).length;
  const sent_away = closes.length > 0 && closes.every((code) => code === null || code === 4429);
  const what = `connections of the flood end: ${closes.length}, ${lost} of them without a code`;
  gate.measure('stress', 'flood_ends', sent_away, what);
}

// Somebody who says things until each is acknowledged, on one connection after the other.
class Speaker {
  constructor(person, practice) {
    this.person = person;
    this.id = practice.id;
    this.acknowledged = [];
    this.events = [];
    this.joins = 0;
  }

  async join() {
    for (;;) {
      try {
        this.joins += 1;
        return await Socket.join(this.person, this.id, this.events.at(-1)?.seq ?? 0);
      } catch (fault) {
        // While the node is down nobody answers, and while it comes up it says so.
        const down = fault instanceof Gone || fault instanceof TypeError || fault.status === 503;
        if (!down) throw fault;
        await pause(RETRY_MS);
      }
    }
  }

  leave(socket) {
    this.events.push(...socket.events);
    socket.drop();
  }

  async run(told) {
    let socket = await this.join();
    for (let n = 0; n < SAID; n += 1) {
      const said = { type: 'say', id: `s${n}`, text: `${this.id} says ${n}` };
      if (n % BREAKS === BREAKS - 1) {
        socket.send(said);
        this.leave(socket);
        socket = await this.join();
      }
      for (;;) {
        try {
          const ack = await socket.act(said);
          if (ack.type !== 'ack') throw new Error(`refused: ${JSON.stringify(ack)}`);
          break;
        } catch (fault) {
          if (!(fault instanceof Gone)) throw fault;
          this.leave(socket);
          socket = await this.join();
        }
      }
      this.acknowledged.push(said.text);
      told();
    }
    await socket.settle();
    this.leave(socket);
  }
}

const spoken = (events) =>
  events.filter(({ kind }) => kind === 'transcript.final').map(({ data }) => data.text);

// What each was told over all connections is what is stored: each thing once, and nobody else's.
async function count(speaker) {
  const stored = await speaker.person.events(speaker.id);
  const texts = spoken(stored);
  const gaps = (events) => events.filter(({ seq }, at) => seq !== at + 1).length;
  const unlike = stored.filter(({ seq, kind }, at) => {
    const heard = speaker.events[at];
    return heard?.seq !== seq || heard?.kind !== kind;
  });
  return {
    lost: speaker.acknowledged.filter((text) => !texts.includes(text)).length,
    doubled: texts.length - new Set(texts).size,
    foreign: [...texts, ...spoken(speaker.events)].filter((t) => !t.startsWith(speaker.id)).length,
    untold: unlike.length + gaps(stored) + Math.max(0, speaker.events.length - stored.length),
  };
}

// Whoever asks for the practice of somebody else hears that there is none.
async function strangers(speakers) {
  const paths = ['', '/events?after=0', '/report', '/export?format=md'];
  let opened = 0;
  for (const [n, { person }] of speakers.entries()) {
    const { id } = speakers[(n + 1) % speakers.length];
    const asked = paths.map((rest) => ['GET', `/api/v1/interviews/${id}${rest}`]);
    for (const [method, path] of [...asked, ['POST', `/api/v1/interviews/${id}/ticket`]]) {
      const body = method === 'POST' ? {} : undefined;
      opened += (await person.status(method, path, body)) === 404 ? 0 : 1;
    }
  }
  return opened;
}

async function storm(gate, site, people) {
  const speakers = [];
  for (const person of people) speakers.push(new Speaker(person, await person.practice(QUESTIONS)));
  let [acknowledged, killing] = [0, null];
  const restart = async () => {
    await site.server.kill();
    await site.server.start();
  };
  const told = () => {
    acknowledged += 1;
    if (acknowledged === (PEOPLE * SAID) / 2) killing = restart();
  };
  await Promise.all(speakers.map((speaker) => speaker.run(told)));
  await killing;
  const counts = [];
  for (const speaker of speakers) counts.push(await count(speaker));
  const sum = (name) => counts.reduce((all, one) => all + one[name], 0);
  const joins = speakers.reduce((all, speaker) => all + speaker.joins, 0);
  const of = `of ${PEOPLE * SAID}, over ${joins} connections and one kill -9`;
  gate.measure('stress', 'lost', sum('lost'), `acknowledged and not stored, ${of}`);
  gate.measure('stress', 'doubled', sum('doubled'), `stored twice, ${of}`);
  gate.measure('stress', 'foreign', sum('foreign'), 'heard of another room');
  gate.measure('stress', 'untold', sum('untold'), 'events missing, doubled or out of order');
  gate.measure('stress', 'opened', await strangers(speakers), "others' practices that opened");
}

export async function stress(gate) {
  const site = await Site.open();
  try {
    const people = await site.persons(PEOPLE);
    await crowd(gate, people);
    await flood(gate, people);
    await storm(gate, site, people);
  } finally {
    await site.close();
  }
}
