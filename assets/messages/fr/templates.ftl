## The default email templates. Each variable becomes a placeholder in the template editor.

template-application-confirmation-subject = Finalisez votre candidature : { $position }
template-application-confirmation-text =
    Bonjour,

    Pour envoyer votre candidature, ouvrez ce lien et ajoutez votre CV.
template-application-receipt-subject = Nous avons bien reçu votre candidature : { $position }
template-application-receipt-text =
    Bonjour { $name },

    Nous avons bien reçu votre candidature et vous remercions de l’intérêt que vous nous portez. Nous reviendrons vers vous dès que nous l’aurons étudiée.
template-booking-link-subject = Choisissez votre créneau d’entretien avec { $organisation } : { $interview }
template-booking-link-text =
    Bonjour { $name },

    Nous avons le plaisir de vous proposer un entretien. Merci de choisir le créneau qui vous convient.
template-invitation-subject = Entretien avec { $organisation } : { $interview }
template-invitation-text =
    Bonjour { $name },

    Voici votre invitation à un entretien. Nous nous réjouissons d’échanger avec vous.
template-update-subject = Modification de votre entretien avec { $organisation } : { $interview }
template-update-text =
    Bonjour { $name },

    Votre entretien a été modifié. Les informations ci-dessous remplacent toute invitation précédente.
template-reminder-subject = Rappel de votre entretien avec { $organisation } : { $interview }
template-reminder-text =
    Bonjour { $name },

    Votre entretien approche. En voici les informations pratiques.
template-cancellation-subject = Annulation de votre entretien avec { $organisation } : { $interview }
template-cancellation-text =
    Bonjour { $name },

    L’entretien ci-dessous est annulé. Pour toute question, n’hésitez pas à répondre à cet e-mail.
template-next-round-subject = Votre prochaine étape avec { $organisation } : { $position }
template-next-round-text =
    Bonjour { $name },

    Nous avons le plaisir de vous annoncer que votre candidature au poste « { $position } » est retenue pour l’étape suivante. Nous vous contacterons pour convenir d’un rendez-vous.

    Bien cordialement,
    { $sender }
    { $organisation }
template-on-hold-subject = Votre candidature chez { $organisation } est toujours à l’étude : { $position }
template-on-hold-text =
    Bonjour { $name },

    Votre candidature au poste « { $position } » est toujours à l’étude. Nous reviendrons vers vous dès que notre décision sera prise. Nous vous remercions de votre patience.

    Bien cordialement,
    { $sender }
    { $organisation }
template-offer-subject = { $organisation } vous propose un poste : { $position }
template-offer-text =
    Bonjour { $name },

    Félicitations ! Nous souhaitons vous proposer le poste « { $position } ».

    Nous espérons vous compter bientôt parmi nous. Merci de répondre à cet e-mail pour nous faire part de votre décision ou de vos questions.

    Bien cordialement,
    { $sender }
    { $organisation }
template-rejection-subject = Votre candidature chez { $organisation } : { $position }
template-rejection-text =
    Bonjour { $name },

    Nous vous remercions de l’intérêt que vous avez porté au poste « { $position } ».

    Après un examen attentif, nous sommes au regret de ne pas pouvoir donner une suite favorable à votre candidature. Nous sommes sensibles au temps que vous y avez consacré et vous souhaitons une pleine réussite dans vos recherches.

    Bien cordialement,
    { $sender }
    { $organisation }
template-account-invitation-subject = Rejoignez { $organisation } sur Greenroom
template-account-invitation-text =
    Bonjour { $name },

    { $sender } vous invite sur Greenroom, l’outil utilisé par { $organisation } pour ses entretiens. Choisissez un mot de passe pour commencer.
template-password-reset-subject = Réinitialisez votre mot de passe Greenroom
template-password-reset-text =
    Bonjour { $name },

    Nous avons reçu une demande de réinitialisation du mot de passe de votre compte Greenroom.

## Where staff start when they use no template, and when they close a position

template-blank-subject = { $position } chez { $organisation }
template-blank-text =
    Bonjour { $name },

    { "" }

    Bien cordialement,
    { $sender }
    { $organisation }
template-closing-subject = Votre candidature : { $position }
template-closing-text =
    Bonjour { $name },

    Nous vous remercions de l’intérêt que vous avez porté au poste « { $position } ». Ce recrutement étant désormais clos, nous ne pouvons malheureusement pas donner suite à votre candidature. Tout entretien à venir est annulé.

    Merci pour le temps que vous nous avez accordé. N’hésitez pas à postuler à nos prochaines offres.

    Bien cordialement,
    { $sender }
    { $organisation }

## The editor's preview

sample-position = Comptable (F/H)
sample-round = Premier entretien
