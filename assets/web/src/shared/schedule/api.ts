// API calls for changes of plan.
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export type DoubleBooking = Schemas['DoubleBooking'];

export interface Panel {
  interviewers: string[];
  lead: string;
}

export interface Slot {
  starts_at: string;
  minutes: string;
  people: string;
  place: string;
  except?: string;
}

export const scheduleApi = {
  create: (position: string, body: Schemas['ScheduleBody']) =>
    http.post('/positions/{id}/interviews', { path: { id: position }, body }),
  doubleBookings: (slot: Slot) =>
    http.get('/double-bookings', { query: { ...slot, minutes: Number(slot.minutes) } }),
  cancel: (id: string, body: Schemas['CancelBody']) =>
    http.post('/interviews/{id}/cancel', { path: { id }, body }),
};
