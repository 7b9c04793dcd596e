// Every sentence of the page for whoever looks after the installation.
import type { Unowned, Warning } from '../api/types.ts';
import type { Order } from '../operation/order.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;

const MISSING = 'Gaps are periods with no leader, or just after a node started.';

// A length of time in the unit that a person would take.
function lasting(seconds: number): string {
  if (seconds < 120) return many(Math.round(seconds), 'second', 'seconds');
  if (seconds < 7_200) return many(Math.floor(seconds / 60), 'minute', 'minutes');
  if (seconds < 172_800) return many(Math.floor(seconds / 3_600), 'hour', 'hours');
  return many(Math.floor(seconds / 86_400), 'day', 'days');
}

export const operation = {
  title: 'System status',
  titleWith: (n: number): string => `(${n}) System status`,

  well: 'No problems found',
  wellWithout: (features: readonly string[]): string =>
    `Running without ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(features)}`,
  wasWell: (time: string): string => `No problems were found at ${time}`,
  standing: (time: string, version: string, node: number, seconds: number): string =>
    `As of ${time}. Version ${version}; node ${node} has been up for ${lasting(seconds)}.`,
  levels: { fail: 'Critical', warn: 'Warning' } satisfies Record<Warning['level'], string>,
  mended: 'Resolved.',
  command: 'Run this on a node',
  commandThere: 'Run this on that machine',
  noNews: (time: string): string => `No response from the server since ${time}`,
  silent:
    'The server is not responding. Check your own connection first. If other sites load, run ' +
    'this command on the server to diagnose the problem.',
  refused: (why: string): string => `The server responded, but did not report its status. ${why}`,
  silentCommand: 'greenroom doctor',
  askAgain: 'Check again',
  noLeader:
    'A majority of nodes must be able to reach each other. Start any that are down. To list ' +
    'them, run this on a node:',
  noLeaderCommand: 'greenroom cluster status',

  cluster: {
    title: 'Nodes',
    term: (term: number): string => `term ${term}`,
    nobody: (term: number): string => `No leader (term ${term}).`,
    alone: 'One node is enough to start with. Three keep running if one fails.',
    joining: 'There is one voting node until the next one has joined and caught up.',
    spare: (n: number): string =>
      `The cluster can tolerate ${many(n, 'node failure', 'node failures')}.`,
    spareStill: (n: number): string =>
      `The cluster can tolerate ${many(n, 'more node failure', 'more node failures')}.`,
    two: 'Both nodes are required: if one fails, writes stop. Add a third node.',
    last: 'One more node failure will stop writes.',
    node: (id: number): string => `Node ${id}`,
    stands: {
      leads: 'Leader',
      answers: 'Follower',
      silent: 'Unreachable',
      untold: 'Voter',
      learns: 'Catching up',
      awaited: 'Not joined yet',
    },
    silent: (seconds: number): string => `no response for ${lasting(seconds)}`,
    silentSince: (leader: number): string => `no response since node ${leader} became leader`,
    heard: (seconds: string): string => `last seen ${seconds} s ago`,
    lag: (n: number): string =>
      n === 0 ? 'up to date' : `${many(n, 'log entry', 'log entries')} behind`,
    release: (version: string): string => `version ${version}`,

    invite: 'Add a node',
    inviteAbout: (until: string): string =>
      'Install Greenroom on the new machine, but do not start it yet. The command below joins ' +
      `one machine and prints how to start it. It can be used once and expires ${until}.`,
    inviteHow: 'Step-by-step guide (new tab)',
    inviteLines: 'Run this on the new machine',
    inviteJoin: (url: string, token: string): string => `greenroom cluster join ${url} --token ${token}`,
    // For a certificate that only this server vouches for. The token proves that it is the right one.
    inviteTrusting: (url: string, join: string): string =>
      `curl --insecure --output /tmp/greenroom.crt ${url}/trust/greenroom.crt\n` +
      `${join} --ca /tmp/greenroom.crt`,
    inviteMaking: 'Creating a join token…',
    inviteHere: (address: string): string =>
      `Other machines cannot join yet, because this node’s address, ${address}, is only ` +
      'reachable locally. Set listen or cluster_listen to a network address and restart the ' +
      'node. The token remains valid.',

    stepDown: 'Transfer leadership',
    stepDownTitle: (id: number): string => `Transfer leadership from node ${id}?`,
    stepDownAbout:
      'The most up-to-date node takes over. Interview participants reconnect automatically ' +
      'within seconds and lose no data.',
    leads: (id: number): string => `Node ${id} is now the leader.`,
    actions: (id: number): string => `Actions for node ${id}`,
    remove: 'Remove',
    removeNamed: (id: number): string => `Remove node ${id}`,
    removeTitle: (id: number, address: string): string => `Remove node ${id} at ${address}?`,
    removeAbout:
      'The node is removed permanently. Its machine can rejoin as a new node, with an empty data ' +
      'directory and a new join token.',
    removed: (id: number): string => `Node ${id} was removed.`,
  },

  now: {
    title: 'Current load',
    rooms: 'Active rooms',
    sockets: 'Room connections',
    calls: 'Calls',
    callParticipants: 'People in calls',
    speakers: 'Active speakers',
    waiting: 'Speakers queued for transcription',
    disk: 'Disk',
    free: (free: string, total: string): string => `${free} free of ${total}`,
    data: 'Size of Greenroom’s data',
    more: 'Connections, memory and open files',
    memory: 'Memory',
    files: 'Open files and sockets',
    of: (n: string, most: string): string => `${n} of ${most}`,
  },

  day: {
    title: 'Last 24 hours',
    hours: (hours: number): string => `Last ${many(hours, 'hour', 'hours')}`,
    empty: 'No data yet. Charts appear after the server has been running for a few minutes.',
    emptyLevel:
      'History starts once the upgrade is finished. See the instructions at the top of this page.',
    latest: 'Latest',
    pointed: 'At',
    unknown: 'no data',
    requests: 'Requests per minute',
    requestsName: 'Requests',
    errors: 'Errors',
    requestsTold: (most: string, when: string, errors: number): string =>
      `Peak of ${most} at ${when}. ` +
      `${errors === 0 ? 'No errors.' : `${many(errors, 'error', 'errors')}.`}`,
    answers: 'Response time',
    typical: 'Median',
    slow: 'p99',
    answersTold: (most: string, when: string): string => `p99 peaked at ${most} at ${when}.`,
    answersNone: 'No requests.',
    people: 'Room activity',
    sockets: 'Connections',
    rooms: 'Rooms',
    peopleTold: (most: number, when: string): string =>
      most === 0
        ? 'No room activity.'
        : `Peak of ${many(most, 'connection', 'connections')} at ${when}.`,
    disk: 'Free disk space',
    free: 'Free',
    diskTold: (share: string): string => `${share} of the disk is free.`,
    turn: 'Dashed lines mark leader changes.',
    table: 'Show as table',
    tableAbout: (minutes: number): string =>
      minutes === 1
        ? `One row per minute. ${MISSING}`
        : `One row per ${minutes} minutes: average requests per minute, total errors, the ` +
          `median of the medians, and the worst minute for other columns. ${MISSING}`,
    when: 'Time',
    leader: 'Leader',
  },

  safety: {
    title: 'Backups',
    open: 'Open Backups',
    local: 'On this server',
    offsite: 'Newest off-site copy',
    backup: 'Last verified backup',
    ago: (seconds: number, when: string): string => `${lasting(seconds)} ago, ${when}`,
    none: 'None yet',
    unchecked: (when: string): string => `The latest backup, from ${when}, failed verification.`,
    next: 'Next backup',
    off: 'Automatic backups are off',
    folder: 'Directory',
    besideHow: 'Keep backups on another machine',
    several: (node: number): string =>
      `These details are for node ${node}. The button backs up the node that your browser is ` +
      'connected to.',
    act: 'Back up now',
    busy: 'Backing up…',
    made: (size: string, path: string): string => `Backup created and verified (${size}): ${path}`,
    madeUnchecked: (path: string): string =>
      `The backup was created but failed verification: ${path}`,
    goesOn:
      'The backup is taking longer than usual and continues in the background. It will appear ' +
      'here when it is done.',
  },

  routes: {
    title: 'Slow and failing requests',
    about: (node: number, when: string): string =>
      `Requests handled by node ${node} since it started on ${when}.`,
    none: 'No request failed, and nearly all completed within a second.',
    order: 'Sort by',
    orders: {
      failing: 'Most errors',
      slow: 'Slowest',
      used: 'Most requests',
    } satisfies Record<Order, string>,
    route: 'Route',
    count: 'Requests',
    errors: 'Errors',
    half: 'Median',
    most: 'p95',
    slow: 'p99',
    all: 'Request statistics',
  },

  unowned: {
    title: 'Imported without an owner',
    about: (n: number): string =>
      `${many(n, 'item was', 'items were')} imported from the previous system without an owner. ` +
      'No one can view an item until you assign it.',
    kinds: { context: 'CV and settings', session: 'Practice interview' } satisfies Record<Unowned['kind'], string>,
    questions: (n: number): string => many(n, 'question', 'questions'),
    there: (name: string): string => `previous name: ${name}`,
    hint: (name: string): string => `linked to: ${name}`,
    give: 'Assign owner',
    actions: (what: string): string => `Actions for ${what}`,
    giveTitle: (what: string): string => `Assign an owner: ${what}`,
    search: 'Search by name or email',
    people: 'Person',
    nobody: 'No one matches this name or email.',
    more: (n: number): string => `${n} more. Keep typing to narrow the list.`,
    choose: 'Choose a person.',
    probably: 'linked to this item',
    save: 'Save',
    given: (name: string): string => `Assigned to ${name}.`,
    discard: 'Discard',
    discardTitle: (what: string): string => `Discard ${what}?`,
    discardAbout:
      'This permanently deletes the item from Greenroom. The previous system’s files are not ' +
      'affected.',
    discarded: 'Item discarded.',
  },
};
