// Tells apart the jobs that have one title.
import { clock } from '../../formats.ts';
import { recentDay } from '../start/recentDay.ts';
import { jobs as s } from '#messages';

interface Job {
  id: string;
  title: string;
}

function namesakes<Other extends Job>(job: Job, all: readonly Other[]): Other[] {
  const title = job.title.toLowerCase();
  return all.filter((other) => other.id !== job.id && other.title.toLowerCase() === title);
}

// When a job was added, if another has its title. Its ID is a UUIDv7, which begins with that time.
export function addedNote(job: Job, all: readonly Job[]): string {
  if (namesakes(job, all).length === 0) return '';
  const time = new Date(parseInt(job.id.replace('-', '').slice(0, 12), 16)).toISOString();
  return s.added({ day: recentDay(time), time: clock(time) });
}

// The first line of its ad that no ad of the same title has. That usually names the employer.
export function ownLine(
  ad: Job & { text: string },
  all: readonly (Job & { text: string })[],
): string {
  const others = namesakes(ad, all);
  const lines = others.length > 0 ? ad.text.split('\n').map((line) => line.trim()) : [];
  return lines.find((line) => others.every(({ text }) => !text.includes(line))) ?? '';
}
