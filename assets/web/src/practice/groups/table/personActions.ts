// The menu of one row of a group's table.
import { t, termText as s } from '#messages';
import { saying } from '../../../api/client.ts';
import type { Action } from '../../../ui/ActionMenu.svelte';
import { toast } from '../../../ui/toast.svelte.ts';
import { type Group, groupsApi, type TableRow } from '../api.ts';
import { joiningApi } from '../joining/api.ts';

interface Context {
  group: Group;
  onchanged: () => Promise<unknown>;
  // Null if no assignment has a due date.
  onextend: (() => void) | null;
  // Asks before a removal. Null if that can be undone.
  onremove: (() => void) | null;
}

export async function copyAddresses(people: readonly { email: string }[]): Promise<void> {
  try {
    await navigator.clipboard.writeText(people.map(({ email }) => email).join(', '));
    toast.show(s.copied({ count: people.length }));
  } catch {
    toast.fail(s.notCopied);
  }
}

// The row moves or disappears, so its menu cannot keep the focus.
function changeRow(change: () => Promise<void>): void {
  document.getElementById('term')?.focus({ preventScroll: true });
  change().catch((error: unknown) => toast.fail(saying(error)));
}

export function personActions(row: TableRow, context: Context): Action[] {
  const { group, onchanged, onextend, onremove } = context;
  const name = row.display_name;
  const person = row.person_id ?? '';

  async function restore(): Promise<void> {
    await groupsApi.restoreMember(group.id, person);
    await onchanged();
    toast.show(s.restored({ name }));
  }
  async function remove(): Promise<void> {
    await groupsApi.removeMember(group.id, person);
    await onchanged();
    toast.show(s.removed({ name }), restore);
  }
  async function uninvite(): Promise<void> {
    await joiningApi.remove(group.id, row.invitation_id ?? '');
    await onchanged();
    toast.show(s.uninvited({ name }));
  }

  const label = s.copy({ email: row.email });
  const copy = {
    label: row.person_id && row.email_unconfirmed ? `${label} (${t.addressNotConfirmed})` : label,
    run: () => void copyAddresses([row]),
  };
  const extend = onextend && !group.archived_at ? [{ label: s.extend, run: onextend }] : [];
  const danger = { danger: true, divided: true };
  const removal = { ...danger, label: s.remove, run: onremove ?? (() => changeRow(remove)) };

  return {
    member: [...extend, copy, removal],
    invited: [copy, { ...danger, label: s.uninvite, run: () => changeRow(uninvite) }],
    removed: [{ label: s.restore, run: () => changeRow(restore) }, copy],
    left: [copy],
  }[row.membership];
}
