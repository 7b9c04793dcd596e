// The download of the models that an admin asked for during setup. The browser remembers it across
// reloads; `setup/ModelInstall.svelte` starts and follows it.

type Stage = 'requested' | 'started' | null;

const KEY = 'greenroom.model-install';

let stage = $state<Stage>(stored());
let share = $state<number | null>(null);

export const modelInstall = {
  get stage(): Stage {
    return stage;
  },
  set stage(next: Stage) {
    stage = next;
    try {
      if (next) localStorage.setItem(KEY, next);
      else localStorage.removeItem(KEY);
    } catch {
      // Without storage, the progress is shown until the next reload.
    }
  },
  // From 0 to 1 while a download runs, and otherwise null.
  get share(): number | null {
    return share;
  },
  set share(next: number | null) {
    share = next;
  },
};

function stored(): Stage {
  try {
    const value = localStorage.getItem(KEY);
    return value === 'requested' || value === 'started' ? value : null;
  } catch {
    return null;
  }
}
