// A person's stories, their choice for a question, and the drafts from which they are built.
import { http } from '../../lib/api/http.ts';
import { allPages } from '../../lib/api/pages.ts';
import type { Body } from '../../lib/api/routeTypes.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import type { Precondition } from '../../lib/api/versions.ts';

export type Story = Schemas['Story'];
export type StoryName = Schemas['StoryName'];
export type StoryFact = Schemas['StoryFact'];
export type StoryPart = Schemas['StoryPart'];
export type StoryRecall = Schemas['StoryRecall'];
export type JobStoryItem = Schemas['JobStoryItem'];
export type StoryDraft = Schemas['StoryDraft'];
export type StoryReply = Schemas['StoryReply'];
export type DraftBody = Body<'post', '/me/story-drafts'>;
export type NewStory = Body<'post', '/me/stories'>;
export type StoryBody = Body<'put', '/me/stories/{id}'>;

export const storiesApi = {
  all: async (): Promise<Story[]> =>
    (await allPages((cursor) => http.get('/me/stories', { query: { cursor } }))).items,
  one: (id: string) => http.get('/me/stories/{id}', { path: { id } }),
  add: (body: NewStory, key: string) =>
    http.post('/me/stories', { body, headers: { 'Idempotency-Key': key } }),
  save: (id: string, body: StoryBody, headers: Precondition) =>
    http.put('/me/stories/{id}', { headers, path: { id }, body }),
  remove: (id: string) => http.delete('/me/stories/{id}', { path: { id } }),
  restore: (id: string) => http.post('/me/stories/{id}/restore', { path: { id } }),
  ofQuestion: (id: string, job: string) =>
    http.get('/me/questions/{id}/stories', { path: { id }, query: { job } }),
  choose: (id: string, story_id: string | null, job_id: string | null) =>
    http.put('/me/questions/{id}/story', { path: { id }, body: { story_id, job_id } }),
  // Undoes a choice. A story that the question only shared does not become its own.
  chooseAsBefore: (id: string, before: Schemas['QuestionStories'], job_id: string | null) => {
    const follow_theme = before.follows_theme;
    const story_id = follow_theme ? null : (before.chosen?.id ?? null);
    const body = { story_id, job_id, follow_theme };
    return http.put('/me/questions/{id}/story', { path: { id }, body });
  },
  ofJob: (id: string) => http.get('/me/job-ads/{id}/stories', { path: { id } }),
  // By the story's id. One that was never told is missing.
  recall: async (): Promise<Map<string, StoryRecall>> => {
    const { items } = await http.get('/me/story-recall');
    return new Map(items.map((item) => [item.story_id, item]));
  },
  draft: (body: DraftBody) => http.post('/me/story-drafts', { body }),
  cvLines: () => http.get('/me/cv/lines'),
  transcribe: (recording: Blob) => {
    const form = new FormData();
    form.append('file', recording, 'reply.wav');
    return http.post('/speech', { body: form });
  },
};
