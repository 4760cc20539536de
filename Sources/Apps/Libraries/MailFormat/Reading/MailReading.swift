import CGMime
import ChildProcesses
import Foundation

/// Parses a large mail in a child process. Attachments keep sharing the mail's bytes where they can.
package struct MailReading: StreamingTask {
    package struct Output: Codable, Sendable {
        fileprivate let mail: ParsedMail
        fileprivate let parts: [Part]
    }

    /// An attachment, with the position of its encoded bytes in the mail, or else in the child's data.
    fileprivate struct Part: Codable, Sendable {
        let name: String
        let contentType: String
        let contentId: String?
        let isInline: Bool
        let encoding: UInt32
        let range: Range<Int>
        let isInMail: Bool
    }

    package static let limits = ChildLimits(memory: 512 << 20, processorSeconds: 60, output: 256 << 20)

    /// Reads a mail of any size, and blocks the thread. Beyond the limits, it reads the start as an incomplete mail.
    package static func mail(in bytes: [UInt8]) throws -> ParsedMail {
        guard bytes.count > ChildLimits.bytesInProcess else { return ParsedMail(bytes) }
        guard let (output, file) = try Self().performInChild(onFile: ChildProcess.unnamedFile(with: bytes)) else {
            return ParsedMail(bytes, tnefLimit: 0, length: ChildLimits.bytesInProcess)
        }
        defer { try? file.close() }
        let data = try content(at: "/proc/self/fd/\(file.fileDescriptor)")
        var mail = output.mail
        mail.attachments = output.parts.map { part in
            MailAttachment(
                name: part.name, contentType: part.contentType, contentId: part.contentId, isInline: part.isInline,
                encoded: (part.isInMail ? bytes : data)[part.range], encoding: GMimeContentEncoding(part.encoding))
        }
        return mail
    }

    package func perform(onFileAt path: String, writingTo data: FileHandle) throws -> Output {
        let bytes = try Self.content(at: path)
        let mail = ParsedMail(bytes)
        var written = 0
        let parts = try mail.attachments.map { file in
            var range = file.encoded.indices
            let isInMail = Self.has(bytes, file.encoded)
            if !isInMail {
                try data.write(contentsOf: file.encoded)
                range = written..<written + range.count
                written += range.count
            }
            return Part(
                name: file.name, contentType: file.contentType, contentId: file.contentId, isInline: file.isInline,
                encoding: file.encoding.rawValue, range: range, isInMail: isInMail)
        }
        return Output(mail: mail, parts: parts)
    }

    /// Whether the mail has these bytes at the same position. Unpacked and repaired parts come from other arrays.
    private static func has(_ mail: [UInt8], _ part: ArraySlice<UInt8>) -> Bool {
        guard part.endIndex <= mail.count else { return false }
        return part.withUnsafeBytes { own in
            mail[part.indices].withUnsafeBytes { other in
                guard let own = own.baseAddress, let other = other.baseAddress else { return true }
                return memcmp(own, other, part.count) == 0
            }
        }
    }
}
