// Well-known calendar providers and the hosts of their feeds.
import { calendarHosts } from '#messages';

export const PROVIDERS = [
  { name: 'Google', hosts: ['calendar.google.com'] },
  {
    name: calendarHosts.microsoft,
    hosts: ['outlook.office365.com', 'outlook.office.com', 'outlook.live.com'],
  },
  { name: 'iCloud', hosts: ['*.icloud.com'] },
  { name: 'Proton', hosts: ['calendar.proton.me'] },
];
