/// The lowercase words that say what a nearby number is.
enum Vocabulary {
    static let payment = words(
        """
        card cards cc pan visa mastercard amex maestro discover jcb diners unionpay credit debit creditcard cardnumber \
        pay payment charge exp expiry expires expiration cvv cvc karte kreditkarte kartennummer carte tarjeta cartão \
        carta kaart карта карты
        """)

    /// Words that follow only a card's number.
    static let details = words("exp expiry cvv cvc ccv kartenprüfnummer cryptogramme")

    /// Names of numbers that are no cards.
    static let otherNumbers = tracking.union(
        words(
            """
            order invoice reference ref ticket case booking serial imei ean gtin isbn sku barcode iban phone tel \
            telephone mobile fax id transaction bestellung bestellnummer rechnung rechnungsnummer telefon commande \
            facture pedido factura
            """))

    /// Further words before numbers that are too short for a whole card, but not for a piece of one.
    static let shortNumbers = words(
        "call ring reach text sms whatsapp cell landline extension account customer member room zip postcode")

    /// Words that can precede a later piece of a card number.
    static let continuing = words(
        """
        hi hello then next last second third fourth other remaining rest half part ends ending with in continued card \
        eight dann zweite letzten teil
        """)

    static let tracking = words(
        "tracking parcel shipment consignment waybill usps fedex dhl ups sendung sendungsnummer suivi seguimiento")

    /// Words that can stand between a name and its number.
    static let fillers = words(
        """
        is are was it its s the my a and on of number numbers no nr num digit digits three four ist lautet der die das \
        und nummer est le de es el
        """)

    static let codeNames = words(
        """
        cvv cvc cvn cvd csc cid ccv cv cav security back sicherheitscode prüfnummer prüfziffer kartenprüfnummer \
        cryptogramme sécurité seguridad segurança sicurezza
        """)

    /// These name a security code, unless one of ``otherCodes`` precedes them.
    static let codes = words("code código codigo codice код")

    static let otherCodes = words(
        """
        zip post postal area error status promo discount voucher coupon gift order sort country product item door \
        dialling dialing
        """)

    static let expiry = words(
        """
        exp expiry expires expiring expiration date valid thru until bis gültig jan feb mar apr may jun jul aug sep \
        oct nov dec
        """)

    /// Words of a reply that holds nothing but a code.
    static let courtesy = words("yes ok okay sure sorry oh that here please thanks thank you ja danke")

    static let amounts = words("eur euro euros usd dollar dollars gbp pound pounds chf kr items pieces")

    private static func words(_ text: String) -> Set<String> { Set(text.split(separator: " ").map(String.init)) }
}
