import JSONDocuments

/// A field that turns on encryption, with the default true.
///
/// Both ends of a connection must agree on it, so a document that is saved again without the field keeps its value.
package struct EncryptionFlag: Sendable {
    private let name: String
    private let isAvailable: @Sendable (JSONValue) -> Bool

    /// - Parameter isAvailable: whether a document's other fields allow encryption.
    package init(_ name: String, isAvailable: @escaping @Sendable (JSONValue) -> Bool = { _ in true }) {
        self.name = name
        self.isAvailable = isAvailable
    }

    /// Returns the document with a value for the flag.
    func completing(_ given: JSONValue, stored: () async throws -> JSONValue?) async rethrows -> JSONValue {
        guard given.members != nil, given[name] == nil else { return given }
        guard isAvailable(given) else { return given.setting(name, to: .flag(false)) }
        let kept = try await stored().flatMap { isAvailable($0) ? $0[name] : nil }
        return given.setting(name, to: kept ?? .flag(true))
    }
}
