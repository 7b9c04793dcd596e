## The default email templates. Each variable becomes a placeholder in the template editor.

template-application-confirmation-subject = Complete your application for { $position }
template-application-confirmation-text =
    Hello,

    To send your application to { $organisation }, open this link and add your CV.
template-application-receipt-subject = We received your application for { $position }
template-application-receipt-text =
    Hello { $first_name },

    Thank you for applying to { $organisation }. We have your application, and will write to you once we have read it.
template-booking-link-subject = Choose a time with { $organisation }: { $interview }
template-booking-link-text =
    Hello { $first_name },

    { $organisation } would like to invite you to an interview. Please choose a time that suits you.
template-invitation-subject = Interview with { $organisation }: { $interview }
template-invitation-text =
    Hello { $first_name },

    { $organisation } has invited you to an interview. We look forward to meeting you.
template-update-subject = Updated: Interview with { $organisation }: { $interview }
template-update-text =
    Hello { $first_name },

    Your interview has been updated. These details replace any earlier invitation.
template-reminder-subject = Reminder: Interview with { $organisation }: { $interview }
template-reminder-text =
    Hello { $first_name },

    Your interview is coming up.
template-cancellation-subject = Cancelled: Interview with { $organisation }: { $interview }
template-cancellation-text =
    Hello { $first_name },

    This interview has been cancelled. If you have any questions, please reply to this email.
template-next-round-subject = Your next round with { $organisation }: { $position }
template-next-round-text =
    Hello { $first_name },

    Good news: we would like to invite you to the next round for the { $position } position. We will be in touch to arrange a time.

    Kind regards,
    { $sender }
    { $organisation }
template-on-hold-subject = Still under review: { $position } at { $organisation }
template-on-hold-text =
    Hello { $first_name },

    Your application for the { $position } position is still under review. We will write again as soon as we have decided. Thank you for your patience.

    Kind regards,
    { $sender }
    { $organisation }
template-offer-subject = An offer from { $organisation }: { $position }
template-offer-text =
    Hello { $first_name },

    Congratulations! We would like to offer you the position of { $position } at { $organisation }.

    We hope that you will join us. Please reply to this email with your answer, or with any questions.

    Kind regards,
    { $sender }
    { $organisation }
template-rejection-subject = Your application to { $organisation }: { $position }
# It gives no reason for the decision.
template-rejection-text =
    Hello { $first_name },

    Thank you for your interest in the { $position } position at { $organisation }.

    After careful consideration, we have decided not to move forward with your application. We appreciate the time you put into it, and wish you every success in your search.

    Kind regards,
    { $sender }
    { $organisation }
template-account-invitation-subject = Join { $organisation } on Greenroom
template-account-invitation-text =
    Hello { $first_name },

    { $sender } has invited you to Greenroom, which { $organisation } uses for interviews. Choose a password to get started.
template-password-reset-subject = Reset your Greenroom password
template-password-reset-text =
    Hello { $first_name },

    We received a request to reset the password of your account at { $organisation }.

## Where staff start when they use no template, and when they close a position

template-blank-subject = { $position } at { $organisation }
template-blank-text =
    Hello { $first_name },

    { "" }

    Kind regards,
    { $sender }
    { $organisation }
template-closing-subject = Your application for { $position }
template-closing-text =
    Hello { $first_name },

    Thank you for your interest in the { $position } position. We have now closed it, so we will not be taking your application further, and no more interviews will take place.

    We appreciate the time that you gave us, and you are welcome to apply again.

    Kind regards,
    { $sender }
    { $organisation }

## The editor's preview

sample-position = Product Designer
sample-round = Phone screen
