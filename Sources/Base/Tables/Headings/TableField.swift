/// A field of an importer, with the headings that mean it.
public struct TableField: Codable, Sendable {
    /// The quality of a match, from worst to best.
    enum Match: Comparable {
        case words(count: Int)
        case withoutRemark
        /// Earlier synonyms have a higher priority.
        case whole(priority: Int)
    }

    /// A heading, prepared for comparison with many fields.
    struct Candidate {
        private static let byteLimit = 400

        let words: [String]
        let whole: String
        let withoutRemark: String

        init(_ heading: String) {
            let heading = heading.utf8.count <= Self.byteLimit ? heading : ""
            // “Offered %” and “Offered (%)” are not “Offered”.
            let share = heading.contains("%") ? "%" : ""
            words = Heading.words(heading)
            whole = words.joined() + share
            withoutRemark = Heading.words(String(heading.prefix { $0 != "(" && $0 != "[" })).joined() + share
        }
    }

    public private(set) var id: String
    private var names: [String]
    private let phrases: [[String]]
    private let endings: [String]

    /// - Parameters:
    ///   - synonyms: whole headings, the best first. Case, accents, punctuation and a remark in brackets are ignored.
    ///   - words: phrases that may be whole words inside a heading. After a `*`, one may also end a compound word.
    public init(_ id: String, _ synonyms: [String] = [], words: [String] = []) {
        self.id = id
        names = ([id] + synonyms + words).map { Candidate($0).whole }.filter { !$0.isEmpty }
        phrases = words.map(Heading.words).filter { !$0.isEmpty }
        endings = words.filter { $0.hasPrefix("*") }.map { Candidate($0).whole }
    }

    /// Returns a field with another id and the same headings.
    public func named(_ id: String) -> TableField {
        var field = self
        field.id = id
        field.names = TableField(id).names + names
        return field
    }

    public func matches(_ heading: String) -> Bool { match(Candidate(heading)) != nil }

    func match(_ heading: Candidate) -> Match? {
        if let index = names.firstIndex(of: heading.whole) { return .whole(priority: -index) }
        if names.contains(heading.withoutRemark) { return .withoutRemark }
        let found = phrases.filter { phrase in
            heading.words.indices.contains { heading.words[$0...].starts(with: phrase) }
        }
        if let count = found.map(\.count).max() { return .words(count: count) }
        return endings.contains { ending in heading.words.contains { $0.hasSuffix(ending) } } ? .words(count: 0) : nil
    }
}

extension TableField {
    public static let name = TableField(
        "name",
        [
            "full name", "display name", "contact name", "customer name", "agent name", "employee name",
            "vollständiger Name", "nom complet", "nombre completo", "nome completo", "nom", "nombre", "nome", "naam",
        ])
    public static let firstName = TableField(
        "firstName", ["given name", "forename", "first", "Vorname", "prénom", "voornaam", "imię", "förnamn"])
    public static let lastName = TableField(
        "lastName",
        [
            "surname", "family name", "last", "Nachname", "Familienname", "nom de famille", "apellido", "apellidos",
            "cognome", "sobrenome", "achternaam", "nazwisko", "efternamn",
        ])
    public static let email = TableField(
        "email", ["email address", "mail", "mail address", "E-Mail-Adresse", "work email", "correo electrónico"],
        words: ["email", "e-mail", "*mailadresse", "mailadres", "courriel", "correo"])
    public static let phone = TableField(
        "phone", ["phone number", "telephone number", "mobile number", "mobile phone", "cell phone", "contact number"],
        words: [
            "phone", "telephone", "tel", "mobile", "cell", "cellphone", "landline", "msisdn", "*telefon", "*rufnummer",
            "*telefonnummer", "handy", "handynummer", "mobil", "mobilnummer", "festnetz", "portable", "teléfono",
            "móvil", "celular", "cellulare", "telefone", "telefoon", "telefoonnummer",
        ])
}
