import AppCore
import ChildProcesses
import Foundation
import MailFormat
import TandemSDK

/// The parts to remove from a mail's original.
package struct OriginalChange: FileTask {
    package struct Output: Codable, Sendable {
        /// Nil if nothing changes.
        let mail: Data?
    }

    package static let limits = MailMasking.limits

    /// The text that the mail may quote; nil if its quotes need no check.
    let remaining: RemainingText?
    var removesText = false
    /// Whether a passage of the sender's own text is redacted.
    var checksOwnText = false
    var removesSubject = false
    /// Positions among the mail's attachments.
    var removedFiles: [Int] = []

    package func perform(on content: [UInt8]) -> Output {
        Output(mail: changing(content, ParsedMail(content)).map { Data($0) })
    }

    /// Returns the new original, or nil if nothing changes.
    ///
    /// The lines of a long body are checked in a child process. If that exceeds its limits, the whole text is removed.
    func applied(to original: [UInt8], _ parsed: ParsedMail) async throws -> [UInt8]? {
        try await FileWork.forSize(original.count).run {
            guard parsed.hasLongBody, remaining != nil, !removesText else { return changing(original, parsed) }
            if let output = try performInChild(on: original) { return output.mail.map { Array($0) } }
            var whole = self
            whole.removesText = true
            return whole.changing(original, parsed)
        }
    }

    private func changing(_ original: [UInt8], _ parsed: ParsedMail) -> [UInt8]? {
        var rebuilt = RebuiltMail(original, parsed)
        if removesText {
            rebuilt.replaceText(with: Redaction.placeholder)
        } else if let remaining {
            rebuilt.replaceLines(missingFrom: remaining, onlyQuoted: !checksOwnText, with: Redaction.placeholder)
        }
        if removesSubject { rebuilt.replaceSubject(with: Redaction.placeholder) }
        for index in removedFiles { rebuilt.removeAttachment(at: index) }
        return rebuilt.isChanged ? rebuilt.bytes : nil
    }
}
