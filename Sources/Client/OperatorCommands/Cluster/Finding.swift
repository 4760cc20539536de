package import JSONDocuments

/// A problem in a cluster, and what to do about it.
package struct Finding: Sendable, Equatable {
    /// The most urgent first.
    package enum Severity: String, Sendable, CaseIterable {
        /// Something is unavailable, or soon will be.
        case critical
        /// The cluster works, with less margin than it should have.
        case warning
        /// An intended state that is worth knowing about.
        case notice

        fileprivate var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
    }

    package let severity: Severity
    /// A node, shards, or an operation.
    package let subject: String
    package let text: String
    /// What to do.
    package let advice: String

    package init(_ severity: Severity, _ subject: String, _ text: String, advice: String) {
        self.severity = severity
        self.subject = subject
        self.text = text
        self.advice = advice
    }

    /// In order of severity; those of one severity stay as they were found.
    package static func ordered(_ findings: [Finding]) -> [Finding] {
        findings.enumerated()
            .sorted { ($0.element.severity.rank, $0.offset) < ($1.element.severity.rank, $1.offset) }
            .map(\.element)
    }

    package var json: JSONValue {
        .object([
            "severity": .text(severity.rawValue), "subject": .text(subject), "finding": .text(text),
            "advice": .text(advice),
        ])
    }
}
