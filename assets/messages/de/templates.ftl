## The default email templates. Each variable becomes a placeholder in the template editor.

template-application-confirmation-subject = Bitte schließen Sie Ihre Bewerbung ab: { $position }
template-application-confirmation-text =
    Guten Tag,

    um Ihre Bewerbung abzusenden, öffnen Sie diesen Link und fügen Sie Ihren Lebenslauf hinzu.
template-application-receipt-subject = Ihre Bewerbung ist eingegangen: { $position }
template-application-receipt-text =
    Guten Tag { $name },

    vielen Dank für Ihre Bewerbung. Wir prüfen Ihre Unterlagen sorgfältig und melden uns anschließend bei Ihnen.
template-booking-link-subject = Wählen Sie Ihren Gesprächstermin bei { $organisation }: { $interview }
template-booking-link-text =
    Guten Tag { $name },

    wir laden Sie herzlich zu einem Vorstellungsgespräch ein. Bitte wählen Sie einen Termin, der Ihnen passt.
template-invitation-subject = Vorstellungsgespräch bei { $organisation }: { $interview }
template-invitation-text =
    Guten Tag { $name },

    gern laden wir Sie zum folgenden Vorstellungsgespräch ein. Wir freuen uns auf Sie.
template-update-subject = Änderung zu Ihrem Gespräch bei { $organisation }: { $interview }
template-update-text =
    Guten Tag { $name },

    zu Ihrem Vorstellungsgespräch gibt es eine Änderung. Die folgenden Angaben ersetzen alle früheren Einladungen.
template-reminder-subject = Erinnerung an Ihr Gespräch bei { $organisation }: { $interview }
template-reminder-text =
    Guten Tag { $name },

    gern erinnern wir Sie an Ihr bevorstehendes Vorstellungsgespräch.
template-cancellation-subject = Ihr Termin bei { $organisation } entfällt: { $interview }
template-cancellation-text =
    Guten Tag { $name },

    der folgende Gesprächstermin entfällt. Bei Fragen antworten Sie gern auf diese E-Mail.
template-next-round-subject = Ihre nächste Runde bei { $organisation }: { $position }
template-next-round-text =
    Guten Tag { $name },

    wir haben gute Nachrichten: Gern laden wir Sie zur nächsten Runde für die Stelle „{ $position }“ ein. Wir melden uns bei Ihnen, um einen Termin zu vereinbaren.

    Mit freundlichen Grüßen
    { $sender }
    { $organisation }
template-on-hold-subject = Zwischenstand zu Ihrer Bewerbung bei { $organisation }: { $position }
template-on-hold-text =
    Guten Tag { $name },

    die Prüfung Ihrer Bewerbung auf die Stelle „{ $position }“ nimmt noch etwas Zeit in Anspruch. Wir melden uns, sobald wir eine Entscheidung getroffen haben. Vielen Dank für Ihre Geduld.

    Mit freundlichen Grüßen
    { $sender }
    { $organisation }
template-offer-subject = Ihr Angebot von { $organisation }: { $position }
template-offer-text =
    Guten Tag { $name },

    herzlichen Glückwunsch! Wir möchten Ihnen die Stelle „{ $position }“ anbieten.

    Wir hoffen, Sie bald in unserem Team zu begrüßen. Bitte antworten Sie auf diese E-Mail, wenn Sie sich entschieden oder noch Fragen haben.

    Mit freundlichen Grüßen
    { $sender }
    { $organisation }
template-rejection-subject = Ihre Bewerbung bei { $organisation }: { $position }
template-rejection-text =
    Guten Tag { $name },

    vielen Dank für Ihr Interesse an der Stelle „{ $position }“.

    Nach sorgfältiger Prüfung müssen wir Ihnen leider mitteilen, dass wir Ihre Bewerbung nicht weiter berücksichtigen können. Wir wissen Ihre Zeit und Mühe zu schätzen und wünschen Ihnen für Ihren weiteren Berufsweg alles Gute.

    Mit freundlichen Grüßen
    { $sender }
    { $organisation }
template-account-invitation-subject = Ihre Einladung zu Greenroom von { $organisation }
template-account-invitation-text =
    Guten Tag { $name },

    { $sender } hat Sie zu Greenroom eingeladen, unserer Plattform für Vorstellungsgespräche. Bitte legen Sie zunächst ein Passwort fest.
template-password-reset-subject = Ihr Greenroom-Passwort zurücksetzen
template-password-reset-text =
    Guten Tag { $name },

    wir haben die Anfrage erhalten, das Passwort Ihres Greenroom-Kontos zurückzusetzen.

## Where staff start when they use no template, and when they close a position

template-blank-subject = { $position } bei { $organisation }
template-blank-text =
    Guten Tag { $name },

    { "" }

    Mit freundlichen Grüßen
    { $sender }
    { $organisation }
template-closing-subject = Ihre Bewerbung: { $position }
template-closing-text =
    Guten Tag { $name },

    vielen Dank für Ihr Interesse an der Stelle „{ $position }“. Wir haben das Auswahlverfahren inzwischen beendet und können Ihre Bewerbung daher leider nicht weiter berücksichtigen. Es finden keine Gespräche mehr statt.

    Wir wissen Ihre Zeit und Mühe zu schätzen und freuen uns, wenn Sie sich wieder bei uns bewerben.

    Mit freundlichen Grüßen
    { $sender }
    { $organisation }

## The editor's preview

sample-position = Pflegefachkraft (m/w/d)
sample-round = Erstgespräch
