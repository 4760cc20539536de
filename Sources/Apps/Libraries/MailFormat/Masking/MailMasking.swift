import CardNumbers
import ChildProcesses
import Foundation

/// Masks the subject of a mail, both bodies, the names of files, attached mails, and every attached file of text.
/// Whatever cannot be checked is withheld.
package struct MailMasking: FileTask {
    package struct Output: Codable, Sendable {
        /// Nil if the mail needs no change.
        package let mail: Data?
        /// Whether text is withheld only for lack of budget.
        package let isOverBudget: Bool
    }

    /// What may still be spent on a mail and the mails inside it.
    private struct Budget {
        var bytes: Int
        let limitsBody: Bool
        /// Each `winmail.dat` takes a process.
        var tnefFiles = 10
        var isExceeded = false

        mutating func spend(_ count: Int) -> Bool {
            guard count <= bytes else {
                isExceeded = true
                return false
            }
            bytes -= count
            return true
        }
    }

    package static let limits = ChildLimits(memory: 1 << 30, processorSeconds: 60, output: 256 << 20)
    private static let depthLimit = 5
    /// The bytes that remain of a body that is over the budget.
    private static let cutLength = 32 << 10

    private let trail: CardTrail

    /// - Parameter trail: of the earlier mails of the thread.
    package init(after trail: CardTrail = CardTrail()) { self.trail = trail }

    /// Checks all text, however long it is.
    package func perform(on content: [UInt8]) -> Output {
        let parsed = ParsedMail(content, tnefLimit: ParsedMail.tnefLimit, limitsBody: false)
        return output(RebuiltMail(content, parsed), Budget(bytes: .max, limitsBody: false))
    }

    /// Checks up to this many bytes of text, and withholds the rest.
    package func perform(on content: [UInt8], _ parsed: ParsedMail, budget: Int) -> Output {
        output(RebuiltMail(content, parsed), Budget(bytes: budget, limitsBody: true))
    }

    private func output(_ given: RebuiltMail, _ total: Budget) -> Output {
        var mail = given
        var budget = total
        Self.mask(&mail, after: trail, depth: 0, &budget)
        return Output(mail: mail.isChanged ? Data(mail.bytes) : nil, isOverBudget: budget.isExceeded)
    }

    private static func mask(_ mail: inout RebuiltMail, after trail: CardTrail, depth: Int, _ budget: inout Budget) {
        let isWhole = maskBody(of: &mail, after: trail, &budget)
        mail.names = mail.names.map(CardMask().fileName)
        for (index, part) in mail.parsed.attachments.enumerated() {
            let isMail = part.contentType == "message/rfc822" || part.name.lowercased().hasSuffix(".eml")
            guard isMail || TextFile.mayStart(with: part.content(limit: 3 * TextFile.sampleSize)) else { continue }
            guard !isMail || depth < depthLimit, budget.spend(part.encodedSize) else {
                mail.removeAttachment(at: index)
                mail.withheld.append(.file(name: mail.names[index]))
                continue
            }
            let content = part.content()
            if isMail {
                // Its parts are paid for one by one.
                budget.bytes += part.encodedSize
                let tnefLimit = min(ParsedMail.tnefLimit, budget.tnefFiles)
                var inner = RebuiltMail(
                    content, ParsedMail(content, tnefLimit: tnefLimit, limitsBody: budget.limitsBody))
                budget.tnefFiles -= inner.parsed.tnefCount
                mask(&inner, after: CardTrail(), depth: depth + 1, &budget)
                mail.withheld += inner.withheld
                if inner.isChanged { mail.replacements[index] = inner.bytes }
            } else if let masked = CardMask().file(content, isHTML: part.contentType == "text/html") {
                mail.replacements[index] = masked
            }
        }
        // A rebuilt mail has only what the parser has read. The original stays if no card can be in it.
        if !isWhole || (mail.parsed.isIncomplete && !isClean(mail, &budget)) { mail.withheld.append(.remainder) }
    }

    private static func isClean(_ mail: RebuiltMail, _ budget: inout Budget) -> Bool {
        budget.spend(mail.original.count) && !mail.isChanged && !RawMail(mail.original).mayHaveCard
    }

    /// Returns false if it has cut the body to the budget.
    private static func maskBody(of mail: inout RebuiltMail, after trail: CardTrail, _ budget: inout Budget) -> Bool {
        let mask = CardMask()
        var newText = mail.parsed.newText
        let isWhole = budget.spend(mail.text.utf8.count + (mail.html?.utf8.count ?? 0))
        if !isWhole {
            let length = min(budget.bytes, cutLength)
            mail.text = String(decoding: mail.text.utf8.prefix(length), as: UTF8.self)
            newText = String(decoding: newText.utf8.prefix(length), as: UTF8.self)
            mail.html = nil
            budget.bytes -= length
        }
        // One pass shows that most mails need none of the further ones.
        let isPlain =
            trail == CardTrail()
            && [mail.subject, mail.text].allSatisfy {
                !$0.unicodeScalars.contains("•") && mask.findings(in: $0).isEmpty
            }
        let hasCard = !isPlain && (mask.hasCard(mail.subject) || mask.hasCard(mail.text))
        let nearby: CardMask.Neighbour = hasCard || trail.neighbour > .nothing ? .nearby : .nothing
        // The quoted history hides that the new text is only a code, or the rest of a number.
        let bodyMask = isPlain ? mask : mask.knowing(newText, after: trail)
        mail.subject = mask.text(mail.subject, beside: nearby)
        if !isPlain { mail.text = bodyMask.text(mail.text, beside: nearby) }
        mail.html = mail.html.map { bodyMask.html($0, beside: nearby) }
        return isWhole
    }
}
