// The script of each page, loaded when the page is first opened, and the roles that may open it.
import type { Component } from 'svelte';
import type { Role } from '../api/types.ts';
import { decides, hires } from '../lib/roles.ts';
import type { Route } from '../router.svelte.ts';

type WithId = Component<{ id: string }>;
type Loader = () => Promise<{ default: WithId | Component<Record<string, never>> }>;
type Pages = Record<Route['page'], Loader>;

// Also the pages of one interview or candidate, where access depends on more than the role.
const EVERYONE = {
  account: () => import('../account/pages/AccountPage.svelte'),
  'answer-sheet': () => import('../practice/pages/AnswerSheet.svelte'),
  application: () => import('../candidate/pages/Application.svelte'),
  apply: () => import('../candidate/pages/Apply.svelte'),
  assignment: () => import('../practice/groups/pages/AssignmentPage.svelte'),
  book: () => import('../candidate/pages/Book.svelte'),
  build: () => import('../practice/pages/BuildStory.svelte'),
  candidate: () => import('../hiring/pages/Candidate.svelte'),
  careers: () => import('../candidate/pages/Careers.svelte'),
  data: () => import('../account/pages/DataPage.svelte'),
  debrief: () => import('../interview/pages/DebriefPage.svelte'),
  facts: () => import('../practice/pages/FactsPage.svelte'),
  group: () => import('../practice/groups/pages/GroupPage.svelte'),
  groups: () => import('../practice/groups/pages/Groups.svelte'),
  home: () => import('../hiring/pages/Home.svelte'),
  invite: () => import('../account/pages/InvitePage.svelte'),
  job: () => import('../practice/pages/JobPlan.svelte'),
  jobs: () => import('../practice/pages/Jobs.svelte'),
  join: () => import('../practice/groups/pages/Join.svelte'),
  link: () => import('../account/pages/LinkAccount.svelte'),
  missing: () => import('./pages/NotFound.svelte'),
  practise: () => import('../practice/pages/Practise.svelte'),
  progress: () => import('../practice/pages/Progress.svelte'),
  questions: () => import('../practice/pages/Questions.svelte'),
  report: () => import('../pages/ReportPage.svelte'),
  'reset-password': () => import('../account/pages/ResetPassword.svelte'),
  room: () => import('./pages/Room.svelte'),
  scorecard: () => import('../interview/pages/ScorecardPage.svelte'),
  setup: () => import('../admin/pages/Setup.svelte'),
  shared: () => import('../pages/Shared.svelte'),
  signin: () => import('../account/pages/SignInPage.svelte'),
  stories: () => import('../practice/pages/Stories.svelte'),
  story: () => import('../practice/pages/StoryPage.svelte'),
  'take-along': () => import('../practice/pages/TakeAlong.svelte'),
  unsubscribe: () => import('../practice/pages/Unsubscribe.svelte'),
  work: () => import('../practice/groups/member/WorkPage.svelte'),
};

const STAFF = {
  agenda: () => import('../hiring/pages/Agenda.svelte'),
  agreement: () => import('../hiring/pages/AgreementPage.svelte'),
  availability: () => import('../hiring/pages/Availability.svelte'),
  kit: () => import('../hiring/pages/KitPage.svelte'),
  kits: () => import('../hiring/pages/KitsPage.svelte'),
  'review-applicants': () => import('../hiring/pages/AskedApplicant.svelte'),
};

const MANAGERS = {
  answers: () => import('../hiring/pages/PositionAnswers.svelte'),
  candidates: () => import('../hiring/pages/Candidates.svelte'),
  'careers-page': () => import('../hiring/pages/CareersSettings.svelte'),
  compare: () => import('../hiring/pages/Comparison.svelte'),
  'email-templates': () => import('../hiring/pages/EmailTemplates.svelte'),
  fairness: () => import('../hiring/pages/FairnessPage.svelte'),
  insights: () => import('../hiring/pages/Insights.svelte'),
  position: () => import('../hiring/pages/Pipeline.svelte'),
  positions: () => import('../hiring/pages/PositionList.svelte'),
  'review-applicants': () => import('../hiring/pages/ReviewApplicants.svelte'),
};

const ADMINS = {
  'access-request': () => import('../admin/pages/AccessRequestPage.svelte'),
  audit: () => import('../admin/pages/AuditPage.svelte'),
  backups: () => import('../admin/pages/BackupsPage.svelte'),
  calibrations: () => import('../admin/pages/CalibrationsPage.svelte'),
  operation: () => import('../pages/Operation.svelte'),
  people: () => import('../admin/pages/PeoplePage.svelte'),
  privacy: () => import('../admin/pages/PrivacyPage.svelte'),
  services: () => import('../admin/pages/Services.svelte'),
};

// A page that is not for this role is not found, so it offers nothing that the server would refuse.
// Every page is given an ID. Those without one in their address ignore it.
export function loadPage(
  page: keyof (typeof EVERYONE & typeof STAFF & typeof MANAGERS & typeof ADMINS),
  role: Role | undefined,
): Promise<{ default: WithId }> {
  const allowed: Partial<Pages> = {
    ...EVERYONE,
    ...(hires(role) && STAFF),
    ...(decides(role) && MANAGERS),
    ...(role === 'admin' && ADMINS),
  };
  return (allowed[page] ?? EVERYONE.missing)() as Promise<{ default: WithId }>;
}
