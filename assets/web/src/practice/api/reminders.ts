// The daily reminder to practise for a job.
import { http, urlOf } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { browserZone } from '../../lib/timeZone.ts';

export type ReminderState = Schemas['PracticeReminder'];

export const reminders = {
  get: (id: string): Promise<ReminderState> =>
    http.get('/me/job-ads/{id}/reminder', { path: { id } }),
  enable: (id: string, time: string): Promise<ReminderState> =>
    http.put('/me/job-ads/{id}/reminder', {
      path: { id },
      body: { time, time_zone: browserZone() },
    }),
  disable: (id: string): Promise<void> =>
    http.delete('/me/job-ads/{id}/reminder', { path: { id } }),
  calendarUrl: (id: string, time: string): string =>
    urlOf('/me/job-ads/{id}/reminder/calendar', {
      path: { id },
      query: { time, time_zone: browserZone() },
    }),
  unsubscribe: (token: string): Promise<void> =>
    http.post('/reminders/unsubscribe', { query: { token } }),
};
