// The roles as this server presents them. A `candidate` who may coach is a coach, and without hiring
// any other is a member.
import { type Role, ROLES } from '../../api/types.ts';
import { serverHires } from '../../lib/roles.ts';
import { session } from '../../session.svelte.ts';
import { peopleText, t } from '#messages';

const HIRING_ROLES: readonly Role[] = ['interviewer', 'manager', 'observer'];

function isMemberRole(role: Role): boolean {
  return role === 'candidate' && !serverHires(session.me);
}

export function roleName(role: Role, isCoach = false): string {
  if (role === 'candidate' && isCoach) return peopleText.coach;
  return isMemberRole(role) ? peopleText.member : t.roles[role];
}

export function roleDescription(role: Role, isCoach = false): string {
  if (role === 'candidate' && isCoach) return peopleText.coachAbout;
  return isMemberRole(role) ? peopleText.memberAbout : t.rolesAbout[role];
}

// A person's current role stays on offer, so that editing their name does not change it.
export function offeredRoles(current?: Role): readonly Role[] {
  if (serverHires(session.me)) return ROLES;
  return ROLES.filter((role) => role === current || !HIRING_ROLES.includes(role));
}

// A coach without another role is stored as a candidate who may coach.
export type RoleChoice = Role | 'coach';

export function storedRole(choice: RoleChoice): Role {
  return choice === 'coach' ? 'candidate' : choice;
}

export function roleOptions(roles: readonly Role[]): { value: RoleChoice; label: string }[] {
  const choices = roles.flatMap((role): RoleChoice[] =>
    role === 'candidate' ? [role, 'coach'] : [role],
  );
  return choices.map((value) => ({ value, label: roleName(storedRole(value), value === 'coach') }));
}
