// Screen text for the sidebar, the bottom bar and the tabs of a section.

export const navigation = {
  hiring: 'Hiring',
  practice: 'Practice',
  practise: 'Practise',
  questions: 'Questions',
  groups: 'Groups',
  candidates: 'Candidates',
  agenda: 'Agenda',
  availability: 'Availability',
  funnel: 'Funnel',
  insights: 'Insights',
  agreement: 'Agreement',
  administration: 'Administration',
  backups: 'Backups',
  integrations: 'Integrations',
  help: 'Help',
  more: 'More',
  installing: 'Installing models',
  searchKeys: (isMac: boolean): string => (isMac ? '⌘ K' : 'Ctrl K'),
};
