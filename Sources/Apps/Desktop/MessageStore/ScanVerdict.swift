import AppCore

/// The virus scanner's judgement of a file.
package enum ScanVerdict: Sendable, Equatable {
    case clean
    case infected(signature: String)
    /// It exceeds one of the scanner's limits, so it was not scanned to its end.
    case tooLarge

    private static let signatureLimit = 100

    /// Reads clamd's reply to `INSTREAM`. Returns nil for an error, and for anything else that is no verdict.
    package init?(reply: String) {
        let found = reply.wholeMatch(of: #/stream: ([!-~]+) FOUND/#).map { String($0.1.prefix(Self.signatureLimit)) }
        if reply == "stream: OK" {
            self = .clean
        } else if reply.hasPrefix("INSTREAM size limit exceeded") || found?.hasPrefix("Heuristics.Limits") == true {
            self = .tooLarge
        } else if let found {
            self = .infected(signature: found)
        } else {
            return nil
        }
    }

    /// Completes "The file …". Nil if it may pass.
    package var objection: String? {
        switch self {
        case .clean: nil
        case .infected(let signature): "contains malware (\(signature))"
        case .tooLarge: "is too large for the virus scanner"
        }
    }

    /// Returns the line that replaces a refused file in a customer's message.
    package func note(onFile name: String) -> String? {
        objection.map { "[The file \(name.prefix(200)) was removed, because it \($0).]" }
    }
}
