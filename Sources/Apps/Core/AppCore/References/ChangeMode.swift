/// How the current request is treated if its change of configuration breaks something.
package enum ChangeMode: Sendable {
    /// It is refused. A refusal by the route itself, or of a batch's entries, comes first.
    case standard
    /// It is always refused with the list of all that would break.
    case strict
    /// It is made.
    case force

    @TaskLocal package static var current = ChangeMode.standard
    /// Whether a deleted document is coming back. Its mistakes of type have been live before.
    @TaskLocal static var isUndeleting = false

    /// Whether a document may be published with new mistakes of type.
    package static var allowsTypeMistakes: Bool { current == .force || isUndeleting }

    /// Whether the user may save a document that is broken itself. Others could reach into foreign divisions that way.
    package static func allowsBrokenDocuments(by user: Principal) -> Bool {
        current == .force && user.clusterRoles.contains(.admin)
    }
}

extension Array {
    /// Leaves out one element for each of the known ones that has the same key.
    package func subtracting<Key: Hashable>(_ known: [Element], by key: (Element) -> Key) -> [Element] {
        var counts = Dictionary(known.map { (key($0), 1) }, uniquingKeysWith: +)
        return filter { element in
            counts[key(element), default: 0] -= 1
            return counts[key(element), default: 0] < 0
        }
    }
}
