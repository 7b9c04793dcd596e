## Headings of a group's spreadsheet

completion-file-name = rendus
completion-of-assignment = { $title } : { $heading }
completion-membership = Inscription
completion-unconfirmed = E-mail non confirmé
completion-invited-at = Invitation ({ $zone })
completion-joined-at = Arrivée ({ $zone })
completion-left-at = Départ ou retrait ({ $zone })
completion-complete = Exercices complets
completion-complete-reviewed = Dont relus
completion-assignments = Exercices au total
completion-assignment = Exercice
completion-status = État
completion-answered = Questions traitées
completion-questions = Questions au total
completion-due-at = Échéance ({ $zone })
completion-extended-to = Échéance prolongée ({ $zone })
completion-handed-in-at = Premier rendu ({ $zone })
completion-completed-at = Complet depuis ({ $zone })
completion-late = En retard
completion-reviewed-at = Dernière relecture ({ $zone })
completion-rounds = Entraînements rendus
completion-notes = Remarques

## Membership

completion-member = Membre
completion-invited = Invitation sans inscription
completion-invited-twin = Invitation non utilisée ; voir l’autre ligne avec cette adresse
completion-left = A quitté le groupe
completion-removed = Inscription retirée

## Status

completion-not-started = Non commencé
completion-started = Commencé
completion-not-handed-in = Non rendu
completion-handed-in = Rendu
completion-to-review = Rendu, à relire
completion-never-reviewed = Rendu, retiré avant relecture
completion-partly-handed-in = Rendu en partie
completion-reviewed = Relu
completion-partly-reviewed = Rendu en partie, relu
completion-partly-accepted = Rendu en partie, accepté
completion-taken-back = Retiré

## Notes

completion-answers-deleted = Les réponses ont été supprimées.
completion-answers-taken-back = Les réponses ont été retirées.
completion-answers-left = L’accès aux réponses a pris fin avec l’inscription.
completion-answers-missing = Réponses supprimées ou retirées : { $count }.
completion-changed = Modifié depuis la dernière relecture.
completion-completed-late = Complété après l’échéance.
completion-joined-late = Inscription après l’échéance.
completion-excused = Dispense accordée.
completion-redo = À refaire, donc non validé.

## The sheets for credit

credit-sheet = Validation
credit-details-sheet = Détails
credit-surname = Nom de famille
credit-student-number = Numéro d’étudiant
credit-section = Section
credit-total = Total
credit-out-of = Sur
credit-not-joined = N’a pas rejoint le groupe.
credit-left = A quitté le groupe.
credit-removed = Inscription retirée.
credit-to-review = À relire : { $titles }.
credit-redo = À refaire : { $titles }.
credit-excused = Dispense : { $titles }.
credit-joined-late = Inscription après l’échéance : { $titles }.
credit-unreviewed = Rendu, retiré avant relecture : { $titles }.
credit-extended = Délai prolongé : { $titles }.
credit-status-earned = Validé
credit-status-excused = Dispense
credit-status-not-open = Pas encore ouvert
credit-status-redo = À refaire
