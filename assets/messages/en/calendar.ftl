## Calendar files and the calendar feed.

calendar-interview = Interview
# Only ASCII letters and hyphens.
calendar-file-name = interview
calendar-title-candidate = Interview with { $with }: { $title }
calendar-title-staff = Interview with { $with }: { $title }
calendar-title-practice = Practice: { $title }
calendar-join-personal = Join with your personal link. You do not need an account. Please do not share it:
calendar-join = Join the interview here:
calendar-details-personal = View the details with your personal link. Please do not share it:
calendar-details = View the details here:
calendar-feed = Interviews
calendar-feed-incomplete = Interviews (incomplete)
calendar-feed-omitted = This calendar is incomplete. { $omitted } more are listed in Greenroom.
calendar-practice-title = Daily practice
calendar-practice-text = Open today's practice:
calendar-practice-file-name = practice
