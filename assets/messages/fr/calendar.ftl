## Calendar files and the calendar feed.

calendar-interview = Entretien
calendar-file-name = entretien
calendar-title-candidate = Entretien avec { $with } : { $title }
calendar-title-staff = Entretien avec { $with } : { $title }
calendar-title-practice = Entraînement : { $title }
calendar-join-personal = Rejoignez l’entretien avec votre lien personnel, sans créer de compte. Merci de ne pas partager ce lien :
calendar-join = Pour rejoindre l’entretien :
calendar-details-personal = Consultez les détails avec votre lien personnel. Merci de ne pas le partager :
calendar-details = Pour consulter les détails :
calendar-feed = Entretiens
calendar-feed-incomplete = Entretiens (liste incomplète)
calendar-feed-omitted = Ce calendrier est incomplet. Autres entretiens dans Greenroom : { $omitted }.
calendar-practice-title = Entraînement quotidien
calendar-practice-text = Ouvrez l’entraînement du jour :
calendar-practice-file-name = entrainement
