import JSONDocuments

/// A place where one configuration document names another.
package struct Reference: Sendable {
    /// The effect of deleting the target on the document that names it.
    package enum Strength: Sendable {
        /// The document breaks, and a kind that refuses deletions in use always counts it.
        case enforced
        /// The document breaks, but a forced deletion of the target always succeeds.
        case needed
        /// As `needed`, but only the field's name suggests that its value is an id.
        case guessed
        /// The document only loses the target, as a group loses a member.
        case membership
    }

    /// The conversations or tasks that reach the target through the reference.
    package enum Work: Sendable, Equatable {
        case none
        case sends(mediaType: String)
        /// Whatever reaches the document itself.
        case passes
        case passesCalls
    }

    package let kind: String
    package let id: String
    package let pointer: String
    package let strength: Strength
    package var work = Work.none
    /// Whether it names a fixed version, which later versions of the target do not affect.
    package var isPinned = false

    package init(_ kind: String, _ id: String, at pointer: String, strength: Strength) {
        self.kind = kind
        self.id = id
        self.pointer = pointer
        self.strength = strength
    }

    /// As in `queues/sales`.
    package var name: String { "\(kind)/\(id)" }

    /// Whether a problem is about this reference, or about the list of ids that has it.
    package func isSubject(of problem: FieldProblem) -> Bool {
        pointer == problem.pointer
            || pointer.hasPrefix(problem.pointer + "/") && Int(pointer.dropFirst(problem.pointer.count + 1)) != nil
    }
}
