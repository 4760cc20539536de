import AppCore
import MailFormat
import TandemSDK

/// The parts to remove from a mail's original.
struct OriginalChange: Sendable {
    /// The text that the mail may quote; nil if its quotes need no check.
    let remaining: RemainingText?
    var removesText = false
    /// Whether a passage of the sender's own text is redacted.
    var checksOwnText = false
    var removesSubject = false
    /// Positions among the mail's attachments.
    var removedFiles: [Int] = []

    /// Returns the new original, or nil if nothing changes. It runs on a thread that may block.
    func applied(to original: [UInt8], _ parsed: ParsedMail) async throws -> [UInt8]? {
        try await FileWork.forSize(original.count).run {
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
}
