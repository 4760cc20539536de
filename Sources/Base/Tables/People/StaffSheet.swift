/// The headings and cells of a list with one member of staff in each row.
public enum StaffSheet {
    public static let fields: [TableField] = [
        TableField(
            "id",
            [
                "agent id", "staff id", "employee id", "user id", "staff number", "employee number", "personnel number",
                "staff no", "employee no", "Personalnummer", "matricule",
            ]),
        .name, .firstName, .lastName,
        // Whole headings only: “Manager email” is another person's.
        TableField(
            "email",
            [
                "email address", "work email", "business email", "primary email", "agent email", "employee email",
                "mail", "mail address", "E-Mail-Adresse", "adresse e-mail", "courriel", "correo", "correo electrónico",
            ]),
        TableField("username", ["login", "login name", "Benutzername"]),
        TableField("role", ["roles", "Rolle", "Rollen", "rol"]), TableField("division", ["divisions"]),
        TableField("skills", ["skill", "Fähigkeiten", "compétences"]),
        TableField("queues", ["queue", "Warteschlangen"]), TableField("groups", ["group", "Gruppen", "groupes"]),
    ]

    /// Returns the id of a person in a sheet without ids: the address before the `@`, in the characters of an id.
    public static func id(fromEmail email: String) -> String {
        let address = email.split(separator: "<").last ?? ""
        let local = Folding.fold(String(address.prefix { $0 != "@" })).trimmingPrefix("mailto:").filter { $0 != "'" }
        return String(
            local.prefix(64).map { $0.isASCII && ($0.isLetter || $0.isNumber || "._".contains($0)) ? $0 : "-" })
    }

    /// Whether the cell asks to remove the stored value.
    public static func clears(_ cell: String) -> Bool { cell.lowercased() == "(none)" }

    /// Splits a cell at semicolons, commas, bars and line breaks.
    /// Returns nil for an empty cell or a placeholder, which change nothing, and no items for `(none)`.
    public static func items(_ cell: String) -> [String]? {
        if clears(cell) { return [] }
        let items = cell.split { ";,|".contains($0) || $0.isNewline }.map { Folding.trim(String($0)) }.filter {
            !$0.isEmpty
        }
        // A word such as “unknown” can be the name of a queue.
        return items.isEmpty || (TableCell(cell).isPlaceholder && !cell.allSatisfy(\.isLetter)) ? nil : items
    }

    /// Reads a list such as `german:4; billing:2,5`. Proficiencies get a decimal point, and are not validated.
    public static func skills(_ cell: String) -> [(name: String, proficiency: String?)]? {
        var text = cell
        if text.contains(",") { text.replace(/([:=]\s*\d),(?=\d+\s*(?:[;,|\n]|$))/) { "\($0.1)." } }
        return items(text)?.map { item in
            guard let colon = item.lastIndex(where: { $0 == ":" || $0 == "=" }) else { return (item, nil) }
            return (Folding.trim(String(item[..<colon])), Folding.trim(String(item[colon...].dropFirst())))
        }
    }

    /// Finds a skill, queue or group by its id, or else by its id or name in any ``CellLabel`` spelling.
    public struct References: Sendable {
        private var ids: [String: Set<String>] = [:]
        private var similar: [String: Set<String>] = [:]

        public init() {}

        public mutating func add(id: String, name: String?) {
            for key in [id, name ?? id] {
                ids[key.lowercased(), default: []].insert(id)
                for key in CellLabel.keys(of: key) { similar[key, default: []].insert(id) }
            }
        }

        public func id(of name: String) throws(CellProblem) -> String {
            let found = ids[name.lowercased()] ?? Set(CellLabel.keys(of: name).flatMap { similar[$0] ?? [] })
            if found.contains(name) { return name }
            if let id = found.only { return id }
            let choices = found.sorted().joined(separator: " or ")
            throw CellProblem(.invalid, found.isEmpty ? "does not exist" : "could be \(choices); write the id")
        }
    }
}
