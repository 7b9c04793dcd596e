// The routes that the transport treats differently. A test compares them with the OpenAPI document.
import type { Write } from './intents.ts';

// The ends of their paths.
const READING_POSTS = [
  'access-request',
  'ad-questions',
  'applications/link',
  'applications/own',
  'ask',
  'assignment-preview',
  'auth/invite',
  'auth/login',
  'calendar/refresh',
  'improved',
  'join/check',
  'key-point-choices',
  'kit-suggestions',
  'kits/read',
  'link/check',
  'lists/read',
  'model-answer',
  'offsite/key',
  'preview',
  'question-lists/read',
  'questions/check',
  'reading',
  'rephrase',
  'reset-password/check',
  'review',
  'slots',
  'speech',
  'story-drafts',
  'test',
  'ticket',
  'voice',
];
const ONLY_ONCE = [
  'POST /auth/link',
  'POST /auth/reset-password',
  'POST /me/totp/confirm',
  'DELETE /me',
];
const SLOW_PATHS =
  /^\/me\/availability\/calendar|\/answers\/[^/]+\/(ask|improved)$|^\/admin\/(llm|services)\/test$|\/needs\/match$/;

// Requests that change nothing that a person could do twice.
export function storesNothing({ method, path }: Write): boolean {
  const route = withoutQuery(path);
  if (method === 'GET' || route.endsWith('/call/me')) return true;
  return method === 'POST' && READING_POSTS.some((end) => route.endsWith(`/${end}`));
}

// Writes that use up their credential. The server refuses a repeat, although the first one worked.
export function isOnlyOnce({ method, path }: Write): boolean {
  return ONLY_ONCE.includes(`${method} ${withoutQuery(path)}`);
}

export function isSlow(path: string): boolean {
  return SLOW_PATHS.test(path);
}

function withoutQuery(path: string): string {
  return path.replace(/\?.*/, '');
}
