### The parts of emails that cannot be edited. A message whose id ends in "-text" follows the greeting.

## Details. A label's words have room for about 12 letters.

email-position = Poste
email-round = Étape
email-when = Date
email-new-time = Nouvelle date
email-previous-time = Ancienne date
email-note-from = { $name } précise
email-moved-by-candidate = { $name } a choisi un nouveau créneau.
email-where = Lieu
email-duration = Durée
email-minutes = { $minutes } minutes
email-interviewers = Mené par
email-other-interviewers = À vos côtés
email-candidate = Candidature
email-to-replace = À remplacer
email-format = Format
email-format-video = Visioconférence
email-format-phone = Par téléphone
email-format-on-site = Sur place
email-by-phone = Par téléphone
email-group = Groupe
email-due = Échéance

## Any email

email-sign-off = Bien cordialement,
email-reply = Répondre à { $name }
email-open-greenroom = Ouvrir Greenroom
email-new-link = Pour des raisons techniques, un lien que nous vous avons envoyé auparavant ne fonctionne plus. Merci d’utiliser celui de ce message.
email-new-link-interview = Pour des raisons techniques, nous vous renvoyons votre invitation. Si l’entretien a été déplacé ou annulé récemment, ce changement a pu être perdu. Merci de vérifier la date et l’heure ci-dessous, et de nous prévenir si elles sont fausses. N’utilisez que le lien de ce message, et supprimez toute autre entrée de cet entretien dans votre agenda.
email-new-link-invitation = Si vous avez déjà une invitation à cet entretien, celle-ci la remplace. Merci de n’utiliser que ce lien, et de supprimer l’ancienne entrée de votre agenda.
email-new-link-booking = Pour des raisons techniques, tout lien antérieur pour choisir ce créneau ne fonctionne plus. Merci d’utiliser celui de ce message. Si vous aviez déjà choisi un créneau, nous n’en avons pas trace. Merci de le choisir de nouveau, et de supprimer l’ancienne entrée de votre agenda.
email-new-link-group = Le serveur a été restauré à partir d’une sauvegarde. Le lien d’inscription et le code QR du groupe « { $group } » ne fonctionnent donc plus. Merci de partager les nouveaux depuis la page du groupe. Les membres conservent leur compte.
email-new-link-subject = Nouveau lien : { $title }
email-new-link-application = Votre candidature chez { $organisation }
email-reminder-subject = Rappel : { $title }

## Applying and booking

email-application-continue = Poursuivre ma candidature
email-application-note = Ce lien est valable { $days } jours. Si votre candidature est déjà en cours, le lien l’ouvre. Si vous n’avez pas postulé, vous pouvez ignorer cet e-mail.
email-view-application = Voir votre candidature
email-view-application-note = Ce lien permet d’ajouter ou de remplacer un fichier, ou de retirer votre candidature. Merci de ne pas le partager.
email-booking-choose = Choisir un créneau
email-booking-choose-again = Choisir un autre créneau
email-booking-note = Ce lien vous est personnel. Il vous permet aussi de déplacer l’entretien ou de demander un aménagement.
email-reschedule = Déplacer l’entretien ou retirer ma candidature

## Interviews

email-open-interview = Accéder à l’entretien
email-view-details = Voir les détails
email-personal-link = Aucun compte n’est nécessaire. Ce lien vous est personnel, merci de ne pas le partager.
email-preparation = Ouvrez le lien à l’avance pour savoir quelles données sont conservées, ou pour demander du temps supplémentaire ou un autre aménagement. Pour toute autre question, répondez à cet e-mail.
email-adjustments = Ouvrez le lien pour demander du temps supplémentaire ou un autre aménagement. Pour toute autre question, répondez à cet e-mail.
email-declining = En cas d’empêchement, déclinez l’entretien sur la page « Aujourd’hui » de Greenroom. Le décliner dans votre calendrier ne prévient pas l’équipe de recrutement.
email-plan-changed = Le déroulement de vos entretiens a changé et celui-ci n’est plus nécessaire. Nous vous contacterons au sujet de la prochaine étape.
email-call-you = { $name } vous appellera.
email-call-you-on = { $name } vous appellera au { $phone }.
email-call-please = Merci d’appeler { $candidate }.
email-call-please-on = Merci d’appeler { $candidate } au { $phone }.
email-call-other = { $name } appellera { $candidate }.
email-call-other-on = { $name } appellera { $candidate } au { $phone }.
email-call-send-number = Merci de nous indiquer votre numéro en réponse à cet e-mail.
email-call-ask-number = Demandez le numéro à l’équipe de recrutement.
email-added-text = Votre participation à un entretien est prévue.
email-practice-text = Votre entraînement est planifié.
email-interviewer-text = Vous mènerez un entretien avec { $candidates }.
email-observer-text = Nous vous invitons à observer l’entretien avec { $candidates }.
email-updated-subject = Modifié : { $title }
email-updated-text = Votre entretien a été modifié. Les informations ci-dessous remplacent toute invitation précédente.
email-upcoming-text = Votre entretien approche.
email-cancelled-subject = Annulé : { $title }
email-cancelled-text = Cet entretien est annulé.
email-notice-subject = Annulé : entretien du { $when }
email-notice-removed-text = Vous ne participez plus à l’entretien du { $when }.
email-notice-cancelled-text = L’entretien du { $when } est annulé.
email-scorecard-subject = Rappel : votre grille d’évaluation pour { $interview }
email-scorecard-text = Votre grille d’évaluation pour « { $interview } » est attendue. Merci de la remplir tant que vous avez l’entretien bien en tête.
email-scorecard-button = Remplir la grille d’évaluation
email-unconfirmed-subject = L’entretien a-t-il eu lieu ? { $interview }
email-unconfirmed-text = L’heure de « { $interview } » est passée. Si l’entretien a eu lieu, merci de remplir votre grille d’évaluation. Sinon, ou si vous n’y avez pas assisté, un clic sur sa page suffit.
email-unconfirmed-button = Ouvrir l’entretien

## Accounts

email-account-accept = Accepter l’invitation
email-account-note = Ce lien à usage unique est valable 7 jours à compter de votre invitation.
email-account-needs-password = Il vous faut d’abord un mot de passe. Ouvrez votre invitation à Greenroom ou demandez-en une à un administrateur.
email-account-first-time = Vous choisirez un mot de passe à la première connexion. Merci de ne pas transférer cet e-mail.
email-sign-on-subject = Connectez-vous à Greenroom
email-sign-on-text = Nous avons reçu une demande de réinitialisation de votre mot de passe, mais votre compte chez { $organisation } utilise la connexion de votre organisation. Merci d’utiliser l’authentification unique ou votre mot de passe d’annuaire, que votre service informatique peut réinitialiser. Si vous avez perdu cet accès, contactez un administrateur Greenroom.
email-sign-on-paused = Si les mots de passe incorrects d’une autre personne ont suspendu votre connexion, ouvrez ce lien dans l’heure et saisissez votre mot de passe d’annuaire.
email-sign-on-button = Se connecter
email-account-not-invited = Nous avons reçu une demande de réinitialisation de votre mot de passe, mais votre compte chez { $organisation } n’est pas encore activé et nécessite une nouvelle invitation. Nous avons demandé aux administrateurs de vous en envoyer une.
email-reset-typed-body =
    Bonjour,

    Cette adresse a servi à rejoindre un groupe d’entraînement chez { $organisation }, et nous avons reçu une demande de réinitialisation de mot de passe. La page demande votre nom, puis réinitialise votre mot de passe ou vous crée un nouveau compte. Dans les deux cas, votre adresse est confirmée.
email-reset-button = Choisir un nouveau mot de passe
email-reset-hour = Ce lien à usage unique est valable une heure.
email-reset-week = Ce lien à usage unique est valable 7 jours.
email-reset-unexpected = Si vous n’attendiez pas cet e-mail, ignorez-le : votre mot de passe n’a pas changé.
email-connect-subject = Confirmez votre compte Greenroom
email-connect-text = Vous avez utilisé la connexion de votre organisation et vous avez déjà un compte chez { $organisation }. Confirmez qu’il vous appartient pour associer les deux.
email-connect-button = Confirmer le compte
email-connect-note = Ce lien à usage unique est valable une heure. Ne le transmettez pas. Si vous ne l’avez pas demandé, ignorez cet e-mail : rien n’a changé.
email-method-moved-subject = Vos méthodes de connexion ont changé
email-method-moved-text = Un administrateur de { $organisation } a déplacé une méthode de connexion entre votre compte et un second compte qui semble vous appartenir. Si vous ne vous y attendiez pas, contactez votre organisation sans attendre : une autre personne peut peut-être ouvrir votre compte.
email-factor-removed-subject = Votre second facteur a été supprimé
email-factor-removed-text = Un administrateur de { $organisation } a supprimé le second facteur de votre compte et fermé toutes vos sessions. Connectez-vous et configurez-en un nouveau. Si vous ne l’avez pas demandé, contactez votre organisation sans attendre.
email-method-moved-button = Vérifier les méthodes
email-test-subject = E-mail de test de Greenroom
email-test-body = Greenroom peut envoyer des e-mails. Vous avez demandé ce test sur la page « Intégrations ».
email-test-note = Les candidats doivent pouvoir accéder à { $base_url } pour utiliser leurs liens.

## Groups

email-group-subject = Rejoignez le groupe « { $group } »
email-group-text = { $coach } ({ $organisation }) vous invite à vous entraîner aux entretiens d’embauche dans le groupe « { $group } ». Vos réponses restent privées tant que vous ne les avez pas rendues.
email-group-button = Rejoindre le groupe
email-group-note = Ce lien vous est réservé, merci de ne pas le transférer. Si vous ne souhaitez pas rejoindre ce groupe, ignorez cet e-mail.
email-address-subject = Confirmez votre adresse e-mail
email-address-body =
    Bonjour,

    Cette adresse a servi à rejoindre un groupe d’entraînement chez { $organisation }. Confirmez-la pour recevoir les rappels et les avis de nouveaux commentaires.
email-address-second-account = Deux comptes ont cette adresse. Si vous avez créé les deux, ouvrez le lien pour les réunir.
email-address-button = Confirmer l’adresse
email-address-note = Ce lien est valable { $days } jours. Si vous n’avez pas rejoint ce groupe, ignorez cet e-mail et ne le transférez pas.
email-your-coach = Votre coach
email-assignment-new-subject = Nouvel exercice : { $title }
email-assignment-new-text = { $sender } vous demande de faire l’exercice « { $title } » et de le rendre.
email-assignment-text = { $sender } vous rappelle de rendre « { $title } ».
email-assignment-rest = { $sender } vous rappelle de rendre le reste de « { $title } ». Certaines questions n’ont pas encore de réponse.
email-assignment-private = Vous avez déjà répondu, mais vos réponses restent privées tant que vous ne les avez pas rendues.
email-assignment-late = L’échéance est passée, mais vous pouvez encore le faire.
email-assignment-button = Ouvrir l’exercice
email-redo-subject = À refaire : { $title }
email-redo-text = { $sender } vous demande de refaire « { $title } ». L’exercice comptera une fois rendu à nouveau et accepté par un coach.
email-accepted-subject = Accepté : { $title }
email-accepted-text = { $sender } a accepté vos réponses pour « { $title } ».
email-comments-subject = Commentaires : { $title }
email-comments-text = { $sender } a commenté vos réponses pour « { $title } ». La relecture n’est pas encore terminée.
email-review-subject = Relecture de votre coach : { $title }
email-review-text = { $sender } a relu vos réponses pour « { $title } ».
email-review-button = Voir la relecture

## Screening

email-mention-subject = { $author } demande votre avis sur { $candidate }
email-mention-text = { $author } demande votre avis sur { $candidate } pour le poste « { $title } ». Lisez le commentaire et le CV, puis répondez par oui ou par non.
email-mention-button = Lire et répondre
email-answered-subject = { $author } a répondu au sujet de { $candidate }
email-answered-text = { $author } a répondu à votre question sur { $candidate } pour le poste « { $title } ».
email-answered-button = Lire la réponse
email-applicants-subject = Nouvelles candidatures : { $title }
email-applicants-text =
    { $count ->
        [one] Vous avez une nouvelle candidature à examiner pour le poste « { $title } ».
       *[other] Vous avez { $count } nouvelles candidatures à examiner pour le poste « { $title } ».
    }
email-applicants-button = Trier les candidatures
email-applicants-note = Tant que des candidatures sont en attente, vous recevez au plus un e-mail de ce type par jour.

## Urgent tasks

task-open = Ouvrir mes tâches
task-adjustment-subject = { $name } a demandé un aménagement
task-adjustment-text = Merci de lire la demande et de faire le nécessaire avant l’entretien. Par souci de confidentialité, les détails ne figurent pas dans cet e-mail.
task-bounce-subject = Un e-mail à { $name } n’a pas été distribué
task-bounce-text = Cette personne n’a pas reçu l’e-mail. Merci de vérifier son adresse ou de la contacter autrement.
task-changed-subject = Prévenez { $name } d’un changement concernant son entretien
task-changed-text = L’envoi d’e-mails était désactivé : ni cette personne ni les évaluateurs n’ont été prévenus.
task-no-time-subject = Aucun créneau ne convient à { $name }
task-no-time-text = Cette personne attend que vous lui proposiez d’autres créneaux.
task-reapplied-subject = { $name } a postulé de nouveau
task-reapplied-text = Sa précédente candidature à ce poste était terminée. Elle figure maintenant parmi les nouvelles, avec son historique.
task-withdrawal-subject = { $name } a retiré sa candidature
task-withdrawal-text = Ses éventuels entretiens à venir pour ce poste sont annulés.
task-message-subject = { $name } a envoyé un message avant son entretien
task-message-text = Cette personne a écrit dans le chat de l’entretien et attend peut-être une réponse. Par souci de confidentialité, son message ne figure pas dans cet e-mail.
task-message-button = Lire le message
task-declined-subject = { $name } a décliné un entretien
task-declined-text = Merci de choisir quelqu’un pour prendre sa place. Vos tâches indiquent qui est disponible. La personne qui postule n’a pas été prévenue et conserve son créneau et son lien.
task-replace-button = Choisir un remplaçant
task-vacancy-subject = Un évaluateur est à remplacer pour un entretien
task-vacancy-text = L’un des évaluateurs n’est plus disponible. Vos tâches indiquent les entretiens concernés et les personnes disponibles. Les candidats conservent leur créneau et leur lien.
task-unstaffed-subject = Réservation impossible : il ne reste aucun évaluateur
task-unstaffed-text = Merci d’ajouter un évaluateur à cette étape. Les liens de réservation déjà envoyés proposeront alors de nouveau des créneaux.
task-calendar-subject = Impossible de lire votre calendrier
task-calendar-text = Les candidats risquent de se voir proposer des créneaux où vous n’êtes pas disponible. Au bout d’un jour, aucun créneau avec vous ne sera plus proposé. Merci de vérifier le lien de votre calendrier.
task-calendar-button = Vérifier mon calendrier
task-hours-subject = Indiquez vos disponibilités pour les entretiens
task-hours-text = Une personne a été invitée à choisir un créneau d’entretien. Elle ne pourra pas réserver avec vous tant que vous n’aurez pas indiqué vos disponibilités hebdomadaires.
task-hours-button = Indiquer mes disponibilités

## The daily reminder to practise. It names no employer, job, question or answer.

email-practice-subject = Votre entraînement du jour
email-practice-today = Votre entraînement du jour vous attend.
email-practice-days = Votre entretien a lieu dans { $days } jours. Votre entraînement du jour vous attend.
email-practice-tomorrow = Votre entretien a lieu demain. Un court entraînement aujourd’hui vous aidera à garder vos réponses en tête.
email-practice-last = Ceci est le dernier rappel. Bonne chance !
email-practice-idle = Vous n’avez fait aucun entraînement ces { $days } derniers jours. Ce rappel est donc le dernier, sauf si vous vous entraînez aujourd’hui.
email-practice-button = Ouvrir l’entraînement du jour
email-practice-stop = Ne plus recevoir ces rappels
email-practice-note = Vous avez demandé ce rappel quotidien.

email-offer-to-send-subject = Envoyez l’offre à { $name }
email-offer-to-send-text = Il a été décidé de faire une offre. Merci d’envoyer la lettre. Elle reste dans vos tâches jusqu’à ce que vous enregistriez la réponse.
email-offer-accepted-subject = { $name } a accepté l’offre
email-offer-accepted-text = Si le poste est ainsi pourvu, clôturez-le. Vous pourrez alors prévenir les autres personnes.
email-offer-declined-subject = { $name } a refusé l’offre
email-offer-declined-text = Vous pouvez maintenant faire une offre à une autre personne, même si sa candidature est en attente ou a été refusée.
email-offer-reopened-subject = L’offre à { $name } est de nouveau ouverte
email-offer-reopened-text = La réponse enregistrée a été annulée. L’offre n’a pas encore de réponse.
email-offer-retracted-subject = L’offre à { $name } n’est plus valable
email-offer-retracted-text = La décision a changé. Merci de ne pas envoyer l’offre. Si elle est déjà partie, vérifiez que la personne est prévenue : une nouvelle décision n’envoie aucun e-mail.
email-offer-decided-by = Décision de
email-offer-button = Ouvrir l’offre
email-offer-answer-by = Date limite
