### The parts of emails that cannot be edited. A message whose id ends in "-text" follows the greeting.

## Details. A label's words have room for about 12 letters.

email-position = Position
email-round = Round
email-when = When
email-new-time = New time
email-previous-time = Previous time
email-note-from = Note from { $name }
email-moved-by-candidate = { $name } has chosen a new time.
email-where = Where
email-duration = Duration
email-minutes = { $minutes } minutes
email-interviewers = Interviewers
email-other-interviewers = Other interviewers
email-candidate = Candidate
email-to-replace = To replace
email-format = Format
email-format-video = Video call
email-format-phone = Phone call
email-format-on-site = In person
email-by-phone = By phone
email-group = Group
email-due = Due

## Any email

email-sign-off = Kind regards,
email-reply = Reply to { $name }
email-open-greenroom = Open Greenroom
email-new-link = For technical reasons, a link that we sent you earlier has stopped working. Please use the one in this email.
email-new-link-interview = For technical reasons, we are sending your invitation again. If the interview was moved or cancelled recently, that change may have been lost. Please check the time below, and tell us if it is wrong. Use only the link in this email, and delete any other calendar entry for this interview.
email-new-link-invitation = If you already have an invitation to this interview, this one replaces it. Please use only this link, and delete the older calendar entry.
email-new-link-booking = For technical reasons, any earlier link for choosing this time has stopped working. Please use the one in this email. If you had already chosen a time, we have no record of it: please choose again, and delete the old calendar entry.
email-new-link-group = The server was restored from a backup, so the join link and QR code of the group "{ $group }" have stopped working. Please share the new ones from the group’s page. Members keep their accounts.
email-new-link-subject = New link: { $title }
email-new-link-application = Your application to { $organisation }
email-reminder-subject = Reminder: { $title }

## Applying and booking

email-application-continue = Continue your application
email-application-note = This link works for { $days } days. If you have already applied and your application is in progress, the link opens it. If you did not apply, ignore this email.
email-view-application = View your application
email-view-application-note = With this link you can add or replace a file, or withdraw. Please do not share it.
email-booking-choose = Choose a time
email-booking-choose-again = Choose a new time
email-booking-note = This link is personal. You can also use it to reschedule or request an adjustment.
email-reschedule = Reschedule or withdraw

## Interviews

email-open-interview = Open the interview
email-view-details = View the details
email-personal-link = You need no account. The link is personal, so please do not share it.
email-preparation = Open the link beforehand to see what information is kept, or to request extra time or other adjustments. For anything else, reply to this email.
email-adjustments = Open the link to request extra time or other adjustments. For anything else, reply to this email.
email-declining = If you cannot attend, decline on the Today page in Greenroom. Declining in your calendar does not tell the hiring team.
# Without it, a candidate who moves forward reads the cancellation as a rejection.
email-plan-changed = The plan for your interviews has changed, so this one is no longer needed. We will contact you about your next step.
email-call-you = { $name } will call you.
email-call-you-on = { $name } will call you on { $phone }.
email-call-please = Please call { $candidate }.
email-call-please-on = Please call { $candidate } on { $phone }.
email-call-other = { $name } will call { $candidate }.
email-call-other-on = { $name } will call { $candidate } on { $phone }.
email-call-send-number = Please reply with your phone number.
email-call-ask-number = Ask the hiring team for the number.
email-added-text = You have been added to an interview.
email-practice-text = Your practice is scheduled.
email-interviewer-text = You are scheduled to interview { $candidates }.
email-observer-text = You are invited to observe the interview with { $candidates }.
email-updated-subject = Updated: { $title }
email-updated-text = Your interview has been updated. These details replace any earlier invitation.
email-upcoming-text = Your interview is coming up.
email-cancelled-subject = Cancelled: { $title }
email-cancelled-text = This interview has been cancelled.
email-notice-subject = Cancelled: Interview on { $when }
# Also stands alone in the calendar file.
email-notice-removed-text = You are no longer taking part in the interview on { $when }.
# Also stands alone in the calendar file.
email-notice-cancelled-text = The interview on { $when } has been cancelled.
email-scorecard-subject = Reminder: Your scorecard for { $interview }
email-scorecard-text = Your scorecard for “{ $interview }” is outstanding. Please complete it while the interview is fresh in your mind.
email-scorecard-button = Complete your scorecard
email-unconfirmed-subject = Did it take place? { $interview }
email-unconfirmed-text = The time of “{ $interview }” has passed. If it took place, please complete your scorecard. If not, or if you did not attend, one click on its page tells the hiring team.
email-unconfirmed-button = Open the interview

## Accounts

email-account-accept = Accept invitation
email-account-note = This link works once, within 7 days of your invitation.
email-account-needs-password = You need a password first. Open your invitation to Greenroom, or ask an admin to send you one.
email-account-first-time = The first time, you will choose a password. Please do not forward this email.
email-sign-on-subject = Sign in to Greenroom
email-sign-on-text = We received a request to reset your password, but your account at { $organisation } uses your organisation’s sign-in. Please use single sign-on or your directory password, which your IT team can reset. If you have lost that access, ask a Greenroom admin.
email-sign-on-paused = If another person’s wrong passwords have paused your sign-in, open this link within an hour and enter your directory password.
email-sign-on-button = Sign in
email-account-not-invited = We received a request to reset your password, but your account at { $organisation } is not set up yet and needs a new invitation. We have asked the admins to send you one.
email-reset-typed-body =
    Hello,

    This address was used to join a practice group at { $organisation }, and we received a request to reset a password for it. The page asks for your name, and either resets your password or creates a new account for you. Both confirm your address.
email-reset-button = Choose a new password
email-reset-hour = This link works once, within an hour.
email-reset-week = This link works once, within 7 days.
email-reset-unexpected = If you did not expect it, ignore this email: your password has not changed.
email-connect-subject = Confirm your Greenroom account
email-connect-text = You signed in through your organisation, and you already have an account at { $organisation }. Confirm that it is yours to connect the two.
email-connect-button = Confirm account
email-connect-note = This link works once, within an hour. Do not pass it on. If you did not ask for it, ignore this email: nothing has changed.
email-method-moved-subject = Your sign-in methods have changed
email-method-moved-text = An admin at { $organisation } moved a sign-in method between your account and a second account that appears to be yours. If you did not expect this, contact your organisation now: another person may be able to open your account.
email-factor-removed-subject = Your second factor was removed
email-factor-removed-text = An admin at { $organisation } removed the second factor from your account, and signed you out everywhere. Sign in and set up a new one. If you did not ask for this, contact your organisation now.
email-method-moved-button = Review sign-in methods
email-test-subject = Test email from Greenroom
email-test-body = Greenroom can send email. You requested this test on the Integrations page.
email-test-note = Candidates must be able to reach { $base_url } to use their links.

## Groups

email-group-subject = Join { $group }
email-group-text = { $coach } at { $organisation } invites you to practise for job interviews in the group "{ $group }". Your answers stay private until you hand them in.
email-group-button = Join the group
email-group-note = This link is only for you, so please do not forward it. If you do not want to join, ignore this email.
email-address-subject = Confirm your email address
email-address-body =
    Hello,

    This address was used to join a practice group at { $organisation }. Confirm it to get reminders and to hear when a coach has commented.
email-address-second-account = Two accounts have this address. If you created both, open the link to combine them.
email-address-button = Confirm address
email-address-note = This link works for { $days } days. If you did not join, ignore this email and do not forward it.
# The value of $sender after the coach was erased.
email-your-coach = Your coach
email-assignment-new-subject = New assignment: { $title }
email-assignment-new-text = { $sender } asks you to practise "{ $title }" and hand in your answers.
email-assignment-text = { $sender } reminds you to hand in "{ $title }".
email-assignment-rest = { $sender } reminds you to hand in the rest of "{ $title }". Some questions have no answer yet.
email-assignment-private = You have practised it, but your answers stay private until you choose Hand in.
email-assignment-late = The due date has passed, but you still can.
email-assignment-button = Open the assignment
email-redo-subject = Please redo: { $title }
email-redo-text = { $sender } asks you to redo "{ $title }". It counts once you have handed it in again and a coach has accepted it.
email-accepted-subject = Accepted: { $title }
email-accepted-text = { $sender } has accepted your answers for "{ $title }".
email-comments-subject = Comments: { $title }
email-comments-text = { $sender } has commented on your answers for "{ $title }". The review is not finished yet.
email-review-subject = Reviewed: { $title }
email-review-text = { $sender } has reviewed your answers for "{ $title }".
email-review-button = See the review

## Screening

email-mention-subject = { $author } asks you about { $candidate }
email-mention-text = { $author } asks for your opinion on { $candidate }, a candidate for { $title }. Read the comment and the CV, and answer yes or no.
email-mention-button = Read and reply
email-answered-subject = { $author } replied about { $candidate }
email-answered-text = { $author } has replied to your question about { $candidate }, a candidate for { $title }.
email-answered-button = Read the reply
email-applicants-subject = New applications: { $title }
email-applicants-text =
    { $count ->
        [one] A new applicant is waiting for your review for { $title }.
       *[other] { $count } new applicants are waiting for your review for { $title }.
    }
email-applicants-button = Review applicants
email-applicants-note = While applicants are waiting, you get at most one such email a day.

## Urgent tasks

task-open = Open your tasks
task-adjustment-subject = { $name } requested an adjustment
task-adjustment-text = Please read the request and arrange it before the interview. For the candidate's privacy, the details are not in this email.
task-bounce-subject = An email to { $name } was not delivered
task-bounce-text = They have not received it. Please check their email address, or contact them in another way.
task-changed-subject = Tell { $name } about a change to their interview
task-changed-text = Email was off at the time, so neither they nor the interviewers have been told.
task-no-time-subject = None of the times works for { $name }
task-no-time-text = The candidate is waiting for you to offer other interview times.
task-reapplied-subject = { $name } applied again
task-reapplied-text = Their earlier application for this position had ended. They are now among the new candidates, with their history.
task-withdrawal-subject = { $name } withdrew their application
task-withdrawal-text = Any upcoming interviews for this position are cancelled.
task-message-subject = { $name } sent a message before their interview
task-message-text = The candidate wrote in the interview's chat, and may be waiting for a reply. For their privacy, the message is not in this email.
task-message-button = Read the message
task-declined-subject = { $name } declined an interview
task-declined-text = Please choose a colleague to take their place. Your tasks show who is free. The candidate has not been told, and keeps their time and link.
task-replace-button = Choose a replacement
task-vacancy-subject = An interview needs another interviewer
task-vacancy-text = One of its interviewers is no longer available. Your tasks list every interview that this affects, and who is free. Candidates keep their time and link.
task-unstaffed-subject = Candidates cannot book: no interviewer is left
task-unstaffed-text = Please add an interviewer to this round. The booking links that were sent then offer times again.
task-calendar-subject = Your calendar cannot be read
task-calendar-text = Candidates may be offered times at which you are busy. After a day they are offered none with you. Please check the link to your calendar.
task-calendar-button = Check your calendar
task-hours-subject = Set your interview hours
task-hours-text = A candidate was invited to choose an interview time, and cannot book you until you set your weekly hours.
task-hours-button = Set your hours

## The daily reminder to practise. It names no employer, job, question or answer.

email-practice-subject = Your practice for today
email-practice-today = Today's practice is ready for you.
email-practice-days = Your interview is in { $days } days. Today's practice is ready for you.
email-practice-tomorrow = Your interview is tomorrow. A short practice today will keep your answers fresh.
email-practice-last = This is the last reminder. Good luck!
email-practice-idle = You have not practised in the last { $days } days, so this is the last reminder unless you practise today.
email-practice-button = Open today's practice
email-practice-stop = Stop these reminders
email-practice-note = You asked for this daily reminder.

## An offer

email-offer-to-send-subject = Send the offer to { $name }
email-offer-to-send-text = The decision is to make an offer. Please send the letter. It stays on your list of tasks until you record the answer.
email-offer-accepted-subject = { $name } accepted the offer
email-offer-accepted-text = If this fills the position, close it. That also lets you tell the other candidates.
email-offer-declined-subject = { $name } declined the offer
email-offer-declined-text = You can now make an offer to another candidate, also to one who is on hold or was rejected.
email-offer-reopened-subject = The offer to { $name } is open again
email-offer-reopened-text = The recorded answer was undone. The offer has no answer yet.
email-offer-retracted-subject = The offer to { $name } no longer stands
email-offer-retracted-text = The decision has changed, so please do not send the offer. If it has already gone out, check that the candidate is told: a new decision sends no email by itself.
email-offer-decided-by = Decided by
email-offer-button = Open the offer
email-offer-answer-by = Answer by
