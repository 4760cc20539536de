import JSONDocuments

/// The identifiers that a person must have proved to own before learning a value, by the value's name.
struct ProofNeeds: Sendable {
    private var byName: [String: Set<String>] = [:]

    init() {}

    init(json: JSONValue?) {
        for member in json?.members ?? [] { self[member.name] = Set((member.value.list ?? []).compactMap(\.text)) }
    }

    var json: JSONValue { .object(byName.sorted { $0.key < $1.key }.map { .init($0.key, .texts($0.value.sorted())) }) }
    var all: Set<String> { Set(byName.values.joined()) }

    subscript(name: String) -> Set<String> {
        get { byName[name] ?? [] }
        set { byName[name] = newValue.isEmpty ? nil : newValue }
    }

    /// Returns the sorted names of the values for which these proofs are not enough.
    func names(withheldDespite proofs: Set<String>) -> [String] {
        byName.filter { !$0.value.isSubset(of: proofs) }.keys.sorted()
    }
}

/// The attribute that lists, one on each line, the attributes which the person in a conversation may not learn.
///
/// It carries that knowledge from a run to later runs and to the agent's standard responses.
package enum WithheldAttributes {
    package static let attribute = "withheldAttributes"
}
