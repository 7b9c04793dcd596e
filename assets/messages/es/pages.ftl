### What the server writes into pages, and the texts that candidates agree to.

page-description = Programe, realice y practique entrevistas.
page-needs-javascript = Greenroom necesita JavaScript, que está desactivado en este navegador.
page-careers-title = Ofertas de empleo
page-careers-description = Ofertas de empleo en { $organisation }
page-drill-title = Simulacro de restauración
page-drill-text = Esta es una copia de prueba: no envía correos ni contacta con nadie.

default-interview-title = Entrevista
default-phone-screen-title = Entrevista telefónica

consent-text = Doy mi consentimiento para que lo que diga y escriba en esta entrevista se conserve como texto y se analice en el servidor propio de esta organización, de modo que los entrevistadores puedan evaluar mis respuestas. Si no acepto, solo se conservarán las notas de los entrevistadores, los mensajes del chat y el código. Puedo cambiar mi decisión en cualquier momento.

notice-stores = { $organisation } conserva su nombre, su correo electrónico, su teléfono, su CV y sus respuestas para valorar su candidatura. No se guarda nada hasta que usted la envíe, y no se descarta a nadie de forma automática.
notice-retention = { $days ->
    [one] Su candidatura se elimina un día después del cierre del proceso de selección.
   *[other] Su candidatura se elimina { $days } días después del cierre del proceso de selección.
}
notice-rights = Puede solicitar a { $organisation } una copia de sus datos, su rectificación o su supresión.
notice-other-positions = Acepto que se me tenga en cuenta para otros puestos
notice-other-positions-about = Si se le incluye en otro proceso, su CV y sus datos de contacto se conservarán tanto tiempo como las candidaturas a ese puesto.
