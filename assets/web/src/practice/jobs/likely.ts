// A job's likely questions, each with the story that answers it.
import { session } from '../../session.svelte.ts';
import type { JobList, JobListItem } from '../api/jobAds.ts';
import { type JobStoryItem, storiesApi, type StoryRecall } from '../api/stories.ts';

export interface Likely extends Omit<JobStoryItem, 'question_id' | 'likelihood'> {
  id: string;
  listed: JobListItem;
  recall: StoryRecall | undefined;
}

export async function likelyOf(job: string, list: JobList): Promise<Likely[]> {
  // Until an upgrade is finalized there are no stories, and the questions can still be answered.
  if (!session.me?.stories) {
    const kind = { wants_example: true, needs_no_story: false };
    const none = { cv_line: null, story: null, chosen_for: null, suggestion: null };
    return list.items.map((listed) => ({ ...listed, ...kind, ...none, listed, recall: undefined }));
  }

  const [{ items }, recall] = await Promise.all([storiesApi.ofJob(job), storiesApi.recall()]);
  return items.flatMap((item) => {
    const listed = list.items.find(({ id }) => id === item.question_id);
    return listed
      ? { ...item, id: listed.id, listed, recall: recall.get(item.story?.id ?? '') }
      : [];
  });
}
