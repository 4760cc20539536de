import Foundation

/// The meaning of a column's heading. It compares whole words, so "Candidate" is no date and "Teller" no phone.
struct ColumnHeading {
    private static let phoneWords: Set<String> = [
        "phone", "phones", "telephone", "cellphone", "mobilephone", "homephone", "workphone", "businessphone", "tel",
        "mobile", "mobil", "mobilfunk", "cell", "cellular", "landline", "msisdn", "handy", "festnetz", "telefono",
        "telefone", "telefoon", "cellulare",
    ]
    /// The last part of a German compound gives its meaning.
    private static let phoneEndings = ["telefon", "telefonnummer", "telefonnr", "rufnummer", "handynummer"]
    private static let numberWords = ["number", "nummer", "num", "no", "nr"]
    /// Values that consist of digits. Each also counts with one of ``numberWords`` after it.
    private static let otherWords: Set<String> = [
        "zip", "zipcode", "postcode", "postal", "postalcode", "plz", "postleitzahl", "street", "date", "birthdate",
        "amount", "balance", "account", "accountid", "customerid", "kundenid", "kundenkonto", "updated",
    ]
    /// These also count as the first word, as in "Date added" and "Amount due".
    private static let leadingWords: Set<String> = ["date", "datum", "amount", "balance", "street", "zip", "plz"]

    /// In lower case, without accents, digits and remarks in brackets.
    private let words: [String]
    /// Whether any word, also of a remark, names a phone.
    let namesPhone: Bool

    init(_ text: String) {
        words = Self.words(in: String(text.prefix { $0 != "(" }))
        namesPhone = Self.words(in: text).contains { word in
            Self.phoneWords.contains(word) || Self.phoneWords.contains(Self.withoutNumberWord(word))
                || Self.phoneEndings.contains(where: word.hasSuffix)
        }
    }

    var namesExpiry: Bool {
        !namesPhone
            && words.first?.wholeMatch(of: #/expir(?:es?|y|ation)?(?:at|on|after|day|date|time|stamp|utc)*/#) != nil
    }

    /// Whether it names digits that are no phone number: "Billing account", but not "Account contact".
    var namesOtherDigits: Bool {
        let whole = words.joined()
        guard !namesPhone else { return false }
        if ["id", "kundennummer", "kundennr"].contains(whole) || whole.hasSuffix("datum") { return true }
        if let first = words.first, Self.leadingWords.contains(first) { return true }
        return (1...3).contains { count in
            let ending = words.suffix(count).joined()
            let subject = Self.withoutNumberWord(ending)
            // An "updated number" is no date.
            return Self.otherWords.contains(subject == "date" || subject == "updated" ? ending : subject)
        }
    }

    /// A "customer number" can be an id or a phone number.
    var namesCustomerNumber: Bool {
        !namesPhone && Self.numberWords.contains { words.joined() == "customer" + $0 }
    }

    private static func withoutNumberWord(_ text: String) -> String {
        String(text.dropLast(numberWords.first(where: text.hasSuffix)?.count ?? 0))
    }

    private static func words(in text: String) -> [String] {
        var spaced = ""
        for character in text.folding(options: .diacriticInsensitive, locale: nil) {
            if character.isUppercase, spaced.last?.isLowercase == true { spaced.append(" ") }
            spaced.append(character)
        }
        return spaced.lowercased().split { !$0.isLetter }.map(String.init)
    }
}
