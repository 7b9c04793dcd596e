// The script of each page, loaded when the page is first opened.
import type { Component } from 'svelte';
import type { Route } from './router.svelte.ts';

type WithId = Component<{ id: string }>;
type Loader = () => Promise<{ default: WithId | Component<Record<string, never>> }>;

const PAGES: Record<Route['page'], Loader> = {
  account: () => import('./pages/Account.svelte'),
  agreement: () => import('./pages/Agreement.svelte'),
  audit: () => import('./pages/Audit.svelte'),
  calibrations: () => import('./pages/Calibrations.svelte'),
  candidate: () => import('./pages/Candidate.svelte'),
  compare: () => import('./pages/Compare.svelte'),
  data: () => import('./pages/YourData.svelte'),
  debrief: () => import('./pages/Debrief.svelte'),
  facts: () => import('./pages/Facts.svelte'),
  fairness: () => import('./pages/Fairness.svelte'),
  home: () => import('./pages/Home.svelte'),
  invite: () => import('./pages/Invite.svelte'),
  job: () => import('./pages/JobPlan.svelte'),
  jobs: () => import('./pages/Jobs.svelte'),
  kit: () => import('./pages/KitEditor.svelte'),
  kits: () => import('./pages/Kits.svelte'),
  missing: () => import('./pages/Missing.svelte'),
  operation: () => import('./pages/Operation.svelte'),
  people: () => import('./pages/People.svelte'),
  position: () => import('./pages/Position.svelte'),
  positions: () => import('./pages/Positions.svelte'),
  practise: () => import('./pages/Practise.svelte'),
  privacy: () => import('./pages/Privacy.svelte'),
  progress: () => import('./pages/Progress.svelte'),
  report: () => import('./pages/ReportPage.svelte'),
  room: () => import('./pages/Room.svelte'),
  scorecard: () => import('./pages/ScorecardPage.svelte'),
  services: () => import('./pages/Services.svelte'),
  setup: () => import('./pages/Setup.svelte'),
  shared: () => import('./pages/Shared.svelte'),
  signin: () => import('./pages/SignIn.svelte'),
};

// Every page is given an ID. Those without one in their address ignore it.
export function loadPage(page: Route['page']): Promise<{ default: WithId }> {
  return PAGES[page]() as Promise<{ default: WithId }>;
}
