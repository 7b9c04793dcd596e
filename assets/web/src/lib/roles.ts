// Which roles take part in hiring.
import type { Me, Role } from '../api/types.ts';

export function hires(role: Role | undefined): boolean {
  return role === 'interviewer' || role === 'manager' || role === 'admin';
}

export function decides(role: Role | undefined): boolean {
  return role === 'manager' || role === 'admin';
}

export function serverHires(me: Me | null): boolean {
  return me?.purpose !== 'practice' && me?.purpose !== 'coaching';
}

// Whether the navigation offers the hiring pages. Their addresses work either way.
export function showsHiring(me: Me | null): boolean {
  return hires(me?.role) && serverHires(me);
}

// Staff may coach by their role, so for them it also takes a group.
export function isCoach(me: Me | null): boolean {
  return !!me?.may_coach && (me.has_groups || me.role === 'candidate');
}
