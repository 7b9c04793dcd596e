## Headings of a group's spreadsheet

completion-file-name = completion
completion-of-assignment = { $title }: { $heading }
completion-membership = Membership
completion-unconfirmed = Email not confirmed
completion-invited-at = Invited ({ $zone })
completion-joined-at = Joined ({ $zone })
completion-left-at = Left or removed ({ $zone })
completion-complete = Assignments complete
completion-complete-reviewed = Of those, reviewed
completion-assignments = Assignments in total
completion-assignment = Assignment
completion-status = Status
completion-answered = Questions answered
completion-questions = Questions in total
completion-due-at = Due ({ $zone })
completion-extended-to = Extended to ({ $zone })
completion-handed-in-at = First handed in ({ $zone })
completion-completed-at = Completed ({ $zone })
completion-late = Late
completion-reviewed-at = Last reviewed ({ $zone })
completion-rounds = Rounds
completion-notes = Notes

## Membership

completion-member = Member
completion-invited = Invited, has not joined
completion-invited-twin = Invitation not used; see the other row with this address
completion-left = Left
completion-removed = Removed

## Status

completion-not-started = Not started
completion-started = Started
completion-not-handed-in = Not handed in
completion-handed-in = Handed in
completion-to-review = Handed in, to review
completion-never-reviewed = Handed in, removed before review
completion-partly-handed-in = Partly handed in
completion-reviewed = Reviewed
completion-partly-reviewed = Partly handed in, reviewed
completion-partly-accepted = Partly handed in, accepted
completion-taken-back = Taken back

## Notes

completion-answers-deleted = The answers were deleted.
completion-answers-taken-back = The answers were taken back.
completion-answers-left = Access to the answers ended with the membership.
completion-answers-missing = Answers deleted or taken back: { $count }.
completion-changed = Changed since the last review.
completion-completed-late = Completed after the due date.
completion-joined-late = Joined after the due date.
completion-excused = Excused.
completion-redo = A redo was asked for, so it does not count.

## The sheets for credit

# A sheet’s name has at most 31 letters, digits and spaces.
credit-sheet = Credit
credit-details-sheet = Details
credit-surname = Surname
credit-student-number = Student number
credit-section = Section
credit-total = Total
credit-out-of = Out of
credit-not-joined = Has not joined.
credit-left = Left the group.
credit-removed = Removed from the group.
credit-to-review = To review: { $titles }.
credit-redo = Redo: { $titles }.
credit-excused = Excused: { $titles }.
credit-joined-late = Joined after the due date: { $titles }.
credit-unreviewed = Handed in, removed before review: { $titles }.
credit-extended = More time: { $titles }.
credit-status-earned = Counts
credit-status-excused = Excused
credit-status-not-open = Not open yet
credit-status-redo = Redo
