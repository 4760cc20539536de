import Foundation

/// The receiving server's verdict on a mail's `From`, from its `Authentication-Results` (RFC 8601).
package struct SenderVerdict: Sendable {
    package enum Result: String, Sendable {
        /// The domain of `From` has sent or signed the mail.
        case pass
        /// The domain's DMARC policy disowns the mail.
        case fail
        case unconfirmed
    }

    private struct Check {
        let method: String
        let result: String
        let properties: [String: String]
    }

    package static let google = "mx.google.com"
    /// Exchange Online writes this id, or none at all.
    package static let microsoft = "mx.microsoft.com"
    private static let methods = ["spf", "dkim", "dmarc"]
    private static let checkLimit = 10

    package let result: Result
    /// The server's results, as `spf=pass dkim=none dmarc=pass`.
    package let checks: String

    /// Returns nil if the server has given no verdict.
    /// Servers add their fields at the top, so a later field with the same id can be the sender's.
    package init?(_ mail: ParsedMail, by server: String?) {
        guard let server = server?.lowercased() else { return nil }
        let fields = mail.fields.values("authentication-results")
        // A sender's own Exchange writes the same field, so only the topmost is the receiver's.
        let isMicrosoft = server == Self.microsoft
        let field = fields.prefix(isMicrosoft ? 1 : fields.count).first { value in
            let id = Self.clauses(of: value, quotesInComments: false).first?.first ?? ""
            return id == server || (isMicrosoft && id.contains("="))
        }
        guard let field else { return nil }
        let senders = mail.fields.values("from").flatMap(MailParty.list)
        let domain: String? = senders.count == 1 ? senders[0].address.mailDomain : nil
        // Servers repeat the envelope sender in a comment, where a bracket in its quoted part can end the comment.
        // The field then has two readings, and the worse one counts.
        let standard = Self.readChecks(in: field, quotesInComments: false)
        let quoted = Self.readChecks(in: field, quotesInComments: true)
        let prefersQuoted =
            Self.result(of: standard, for: domain) == .pass || Self.result(of: quoted, for: domain) == .fail
        let all = prefersQuoted ? quoted : standard
        checks = all.prefix(Self.checkLimit).map { "\($0.method)=\($0.result.prefix(20))" }.joined(separator: " ")
        result = Self.result(of: all, for: domain)
    }

    private static func readChecks(in field: String, quotesInComments: Bool) -> [Check] {
        clauses(of: field, quotesInComments: quotesInComments).compactMap(Self.check).filter {
            methods.contains($0.method)
        }
    }

    private static func result(of checks: [Check], for domain: String?) -> Result {
        let dmarc = checks.filter { $0.method == "dmarc" }
        if dmarc.contains(where: { $0.result == "fail" }) { return .fail }
        guard let domain else { return .unconfirmed }
        let isConfirmed = checks.contains { check in
            let names = ["dmarc": ["header.from"], "dkim": ["header.d", "header.i"], "spf": ["smtp.mailfrom"]]
            let checked = names[check.method]?.compactMap { check.properties[$0] }.first?.mailDomain
            return check.result == "pass" && checked.map { $0.isRelatedDomain(domain) } ?? (check.method == "dmarc")
        }
        return isConfirmed ? .pass : .unconfirmed
    }

    private static func check(_ words: [String]) -> Check? {
        let pairs = words.map { $0.split(separator: "=", maxSplits: 1).map(String.init) }.filter { $0.count == 2 }
        guard let first = pairs.first else { return nil }
        let properties = Dictionary(pairs.dropFirst().map { ($0[0], $0[1]) }) { first, _ in first }
        return Check(method: first[0], result: first[1], properties: properties)
    }

    /// Returns the words of each clause. Comments and quoted text are left out, because they repeat the sender's input.
    private static func clauses(of value: String, quotesInComments: Bool) -> [[String]] {
        var bare = String.UnicodeScalarView()
        var depth = 0
        var isQuoted = false
        var isEscaped = false
        for scalar in value.lowercased().unicodeScalars {
            switch scalar {
            case _ where isEscaped: isEscaped = false
            case "\\": isEscaped = true
            case "\"" where depth == 0 || quotesInComments: isQuoted.toggle()
            case _ where isQuoted: break
            case "(": depth += 1
            case ")": depth = max(0, depth - 1)
            default: if depth == 0 { bare.append(scalar) }
            }
        }
        return String(bare).split(separator: ";").map { $0.split(separator: " ").map(String.init) }
    }
}
