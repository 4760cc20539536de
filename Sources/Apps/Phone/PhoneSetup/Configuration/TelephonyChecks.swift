import AppCore
import Database
import JSONDocuments

extension KindChecks {
    /// Asterisk's configuration files and SIP's headers cannot hold every character.
    mutating func expectPassword(_ password: String?) {
        expect(
            password?.fits(pattern: "[!-:<-\\[\\]-~]+") != false, "/password",
            "must be ASCII, without spaces, semicolons or backslashes")
    }

    mutating func expectUser(_ id: String?) async throws {
        guard let id else { return }
        expect(try await services.sessions.currentPrincipal(id) != nil, "/user", "names no enabled user")
    }

    mutating func expectNumber(_ number: String?, at pointer: String) {
        expect(
            number?.fits(pattern: "\\+[1-9][0-9]{4,14}|[0-9]{2,8}") != false, pointer,
            "must be an international number such as +442079460123, or an extension of 2 to 8 digits")
    }

}

extension ConfigurationKind {
    /// Refuses a saved document if a limit on its kind is exceeded, or another document has the same value.
    /// - Parameter isStoredField: the value is the text at `pointer`, so only documents that have it need reading.
    static func requireUnique(
        _ id: String, at pointer: String, limit: Int, _ services: Services, in transaction: Transaction,
        isStoredField: Bool = false, by value: (Self) -> String?
    ) async throws {
        try await transaction.lock(PhoneSetup.name)
        let store = ConfigurationStore<Self>(services)
        guard try await store.count(in: transaction) <= limit else {
            throw Problem.conflict("There can be at most \(limit) \(info.title.lowercased()).")
        }
        guard let own = try await store.document(id, in: transaction).flatMap(value) else { return }
        let candidates =
            try await isStoredField
            ? store.documents(where: String(pointer.dropFirst()), in: [own], transaction)
            : store.documents(in: transaction)
        guard let other = candidates.first(where: { $0.id != id && value($0.document) == own }) else { return }
        throw Problem.invalid(pointer, "is already used by the \(info.singular) \"\(other.id)\"")
    }
}

extension KindInfo {
    static func telephony(_ path: String, _ title: String, _ singular: String, _ description: String) -> KindInfo {
        KindInfo(
            path: path, title: title, singular: singular, description: description, read: .readTelephony,
            write: .manageTelephony)
    }
}
