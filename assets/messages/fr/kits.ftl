kit-default-competency = Général
# Five lines, for the ratings from 1 to 5.
kit-default-levels =
    Ne donne aucun exemple pertinent, ou un exemple préoccupant.
    Répond en termes généraux, sans préciser son propre rôle.
    Donne un exemple pertinent et explique sa démarche.
    Gère bien un cas difficile, avec des choix motivés et un résultat clair.
    Montre en plus une amélioration durable, ou aide les autres à faire de même.
