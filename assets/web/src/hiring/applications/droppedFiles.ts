// Turns a drop into its files, also those inside folders.
import { importText as s } from '#messages';

// Each file is a row that a person checks.
export const FILES_MAX = 500;
// Ends the walk through a whole disk, or through links that form a cycle.
const ENTRIES_MAX = FILES_MAX * 4;

// Files that the operating system or Word creates, and hides from the user.
export function isHidden(name: string): boolean {
  return /^(\.|~\$|__MACOSX$|Thumbs\.db$|desktop\.ini$)/i.test(name);
}

// Call it during the event: the browser empties the list afterwards.
export async function droppedFiles(event: DragEvent): Promise<File[]> {
  const files: File[] = [];
  const entries: FileSystemEntry[] = [];
  for (const item of event.dataTransfer?.items ?? []) {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    if (entry?.isDirectory) entries.push(entry);
    else if (file) files.push(file);
  }
  // The list grows while it is read.
  for (const entry of entries) {
    if (isHidden(entry.name)) continue;
    if (entry.isFile) {
      files.push(await read<File>((...done) => (entry as FileSystemFileEntry).file(...done)));
      continue;
    }
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    // Each call returns at most 100 entries.
    for (;;) {
      const batch = await read<FileSystemEntry[]>((...done) => reader.readEntries(...done));
      if (batch.length === 0) break;
      if (entries.push(...batch) > ENTRIES_MAX) throw new Error(s.tooMany({ max: FILES_MAX }));
    }
  }
  if (files.length === 0 && entries.length > 0) throw new Error(s.noFiles);
  return files;
}

function read<T>(start: (resolve: (value: T) => void, fail: ErrorCallback) => void): Promise<T> {
  return new Promise((resolve, reject) => {
    start(resolve, (cause) => reject(new Error(s.folderUnreadable, { cause })));
  });
}
