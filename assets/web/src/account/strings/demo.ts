// The start page of `greenroom demo`.
export const demo = {
  title: 'Try Greenroom',
  about: 'Choose a role. Sign out to try another.',
  temporary: 'The people are invented. Everything is deleted when the demo stops.',
  withPassword: 'Sign in with a password',
  roles: {
    manager: { name: 'Recruiter', detail: 'Screen applicants, send booking links and decide' },
    interviewer: { name: 'Interviewer', detail: 'Hold an interview and fill in a scorecard' },
    candidate: { name: 'Job seeker', detail: 'Practise answers and read the feedback' },
    coach: { name: 'Coach', detail: 'See who handed in, and comment on their answers' },
    member: { name: 'Student', detail: 'Read a coach’s comments and hand in again' },
    admin: { name: 'Admin', detail: 'Manage staff, email and privacy' },
  },
};
