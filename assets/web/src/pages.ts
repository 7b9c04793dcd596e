// The script of each page, loaded when the page is first opened.
import type { Component } from 'svelte';
import type { Route } from './router.svelte.ts';

type WithId = Component<{ id: string }>;
type Loader = () => Promise<{ default: WithId | Component<Record<string, never>> }>;

const PAGES: Record<Route['page'], Loader> = {
  account: () => import('./pages/AccountPage.svelte'),
  agenda: () => import('./pages/Agenda.svelte'),
  agreement: () => import('./pages/AgreementPage.svelte'),
  answers: () => import('./pages/PositionAnswers.svelte'),
  availability: () => import('./pages/Availability.svelte'),
  apply: () => import('./pages/Apply.svelte'),
  audit: () => import('./pages/AuditPage.svelte'),
  book: () => import('./pages/Book.svelte'),
  calibrations: () => import('./pages/CalibrationsPage.svelte'),
  candidate: () => import('./pages/Candidate.svelte'),
  candidates: () => import('./pages/Candidates.svelte'),
  careers: () => import('./pages/Careers.svelte'),
  'careers-page': () => import('./pages/CareersSettings.svelte'),
  compare: () => import('./pages/Comparison.svelte'),
  data: () => import('./pages/DataPage.svelte'),
  debrief: () => import('./pages/DebriefPage.svelte'),
  'email-templates': () => import('./pages/EmailTemplates.svelte'),
  facts: () => import('./pages/FactsPage.svelte'),
  fairness: () => import('./pages/FairnessPage.svelte'),
  insights: () => import('./pages/Insights.svelte'),
  home: () => import('./pages/Home.svelte'),
  invite: () => import('./pages/InvitePage.svelte'),
  job: () => import('./pages/JobPlan.svelte'),
  jobs: () => import('./pages/Jobs.svelte'),
  kit: () => import('./pages/KitEditor.svelte'),
  kits: () => import('./pages/KitsPage.svelte'),
  missing: () => import('./pages/NotFound.svelte'),
  backups: () => import('./pages/BackupsPage.svelte'),
  operation: () => import('./pages/Operation.svelte'),
  people: () => import('./pages/PeoplePage.svelte'),
  position: () => import('./pages/Pipeline.svelte'),
  positions: () => import('./pages/PositionList.svelte'),
  practise: () => import('./pages/Practise.svelte'),
  privacy: () => import('./pages/PrivacyPage.svelte'),
  progress: () => import('./pages/Progress.svelte'),
  report: () => import('./pages/ReportPage.svelte'),
  'reset-password': () => import('./pages/ResetPassword.svelte'),
  room: () => import('./pages/Room.svelte'),
  scorecard: () => import('./pages/ScorecardPage.svelte'),
  services: () => import('./pages/Services.svelte'),
  setup: () => import('./pages/Setup.svelte'),
  shared: () => import('./pages/Shared.svelte'),
  signin: () => import('./pages/SignInPage.svelte'),
};

// Every page is given an ID. Those without one in their address ignore it.
export function loadPage(page: Route['page']): Promise<{ default: WithId }> {
  return PAGES[page]() as Promise<{ default: WithId }>;
}
