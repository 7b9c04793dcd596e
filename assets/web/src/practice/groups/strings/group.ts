// Screen text for the list of groups and for one group's people and settings.
import { whole } from '../../../formats.ts';

const NAMES = new Intl.ListFormat('en-GB');

export function counted(count: number, noun: string): string {
  return `${whole(count)} ${noun}${count === 1 ? '' : 's'}`;
}

export const groupText = {
  title: 'Groups',
  add: 'New group',
  create: 'Create group',
  first: 'Create your first group',
  firstAbout: 'Your class joins with one link. You set questions and comment on what they hand in.',
  none: 'You are not in a group',
  noneAbout: 'To join one, open the link from your coach.',
  toPractise: 'Go to Practise',
  name: 'Name',
  nameExample: 'Final year, business',
  save: 'Save',
  saved: 'Changes saved.',
  more: 'More for this group',
  settings: 'Name, seats and domains',
  seats: 'Seats',
  badSeats: (most: number): string => `Enter a number from 1 to ${whole(most)}.`,
  domains: 'Allowed email domains',
  domainsAbout: 'Separate them with commas. Leave empty to allow any. Current members stay.',
  archive: 'Archive group',
  restore: 'Restore group',
  archived: 'Archived',
  wasArchived: 'Group archived.',
  wasRestored: 'Group restored.',
  archivedAbout: 'This group is archived. No one can join, hand in or comment.',
  manageOnly: 'Only its coaches see its members, assignments and hand-ins.',
  memberAbout:
    'Your coaches see whether you have started an assignment, and read only what you hand in.',

  assignments: 'Assignments',
  members: 'Members',
  memberCount: (count: number): string => counted(count, 'member'),
  findMember: 'Search members',
  noMatch: 'No member matches your search.',
  noMembers: 'No one has joined yet',
  noMembersAbout: 'Send the join link to your class, or show its QR code in the room.',
  addPeople: 'Add people',
  remove: 'Remove',
  removeNamed: (name: string): string => `Remove ${name}`,
  removeAbout:
    'Coaches can no longer read their hand-ins. They keep their account, practices and sent ' +
    'comments. They can join again unless you replace the join link.',
  removed: (name: string): string => `${name} was removed.`,
  leave: 'Leave group',
  leaveNamed: (name: string): string => `Leave ${name}?`,
  leaveAbout:
    'Your hand-ins are taken back, and you get no more assignments. You keep your practices and ' +
    'the comments on them. To return, you need the join link.',
  left: (name: string): string => `You left ${name}.`,

  coaches: 'Coaches',
  coachedBy: (coaches: readonly { display_name: string }[]): string =>
    coaches.length > 0
      ? `Coached by ${NAMES.format(coaches.map((one) => one.display_name))}`
      : 'No coach',
  chooseCoaches: 'Add a coach or hand over',
  coachesAbout: 'Every coach can read all hand-ins, and members see who their coaches are.',
  handOverHow: 'To hand the group over, tick another coach and untick yourself.',
  handOver: 'Hand over',
  handOverAbout: 'You will lose access to its hand-ins and to your unsent comments.',
  handedOver: 'Group handed over.',
  needsCoach: 'Choose at least one coach.',
  whoMayCoach: 'Someone missing? An admin can allow them to coach under Administration > People.',
  you: (name: string): string => `${name} (you)`,

  link: 'Join link',
  share: 'Share join link',
  copy: 'Copy join link',
  copied: 'Join link copied.',
  qr: 'QR code of the join link',
  scan: (name: string): string => `Scan to join ${name}`,
  project: 'Show full screen',
  leaveFullScreen: 'Exit full screen',
  notOnPhones: 'Phones cannot open this code, because its address is local to this computer.',
  taken: (members: number, seats: number): string =>
    `${whole(members)} of ${counted(seats, 'seat')} taken`,
  onlyFor: (domains: readonly string[]): string =>
    domains.length > 0 ? `only ${NAMES.format(domains)}` : 'any email address',
  full: 'This group is full. Add seats to let more people join.',
  limits: 'Seats and domains',
  replace: 'Replace link',
  turnOff: 'Turn off link',
  turnOn: 'Create a new link',
  isOff: 'The join link is off, so no one can join.',
  revokeAbout:
    'The current link and its QR code stop working, also in invitations that were sent. ' +
    'Members stay in the group.',
};

export const conflictText = {
  group:
    'No group can be added. If you coach 100, archive one. Otherwise ask an admin to finish ' +
    'the upgrade.',
  archived: 'This group is archived. Restore it first.',
  assignment: 'This group is archived or has 100 assignments. Restore it, or start a new group.',
  handedIn:
    'This assignment cannot be deleted: work was handed in for it, or its group is archived.',
  reminder: 'A reminder was already sent today, or the group is archived. Reload the page.',
  comment:
    'The group is archived, or you have reached 100 comments on this hand-in or 2,000 drafts. ' +
    'Restore the group, or combine or send your drafts.',
};
