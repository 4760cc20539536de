import ArgumentParser
import Foundation
import JSONDocuments
import MailFormat

struct MailCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mail", abstract: "Work with mail files.", subcommands: [Inspect.self])

    struct Inspect: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Print how a mail is read, as JSON.")
        /// Well above the highest value of `mail.maximumMegabytes`.
        private static let sizeLimit = 100 << 20

        @Argument(help: "One mail, as in an .eml file, or - for standard input.")
        var file: String

        @Option(help: "An address of the receiving mailbox; can be repeated. By default the first one in To.")
        var mailbox: [String] = []

        @Option(help: "The id of the server whose Authentication-Results count.")
        var authenticationServer: String?

        func run() throws {
            let mail = ParsedMail(try content())
            let given = try mailbox.map { text in
                guard let address = MailParty.normalized(text) else {
                    throw CommandFailure("--mailbox \(text) is not an email address.")
                }
                return address
            }
            let addresses = given.isEmpty ? mail.to.prefix(1).map(\.address) : given
            let receiving = ReceivingMailbox(addresses: addresses) { addresses.contains($0) }
            func text(_ value: String?) -> JSONValue { value.map(JSONValue.text) ?? .null }
            let attachments = mail.attachments.map { part -> JSONValue in
                let size = JSONValue.number(Double(part.content().count))
                return ["name": text(part.name), "contentType": text(part.contentType), "size": size]
            }
            func party(_ party: MailParty?) -> JSONValue {
                ["name": text(party?.name), "address": text(party?.unicodeAddress)]
            }
            let report: JSONValue = [
                "from": party(mail.from), "replyTo": text(mail.replyTo.first?.unicodeAddress),
                "subject": text(mail.subject),
                "text": text(mail.text), "hasHtml": .flag(mail.html != nil), "messageId": text(mail.messageId),
                "threadParent": text(mail.references.last), "isAutoReply": .flag(mail.isAutoReply),
                "isBounce": .flag(mail.isBounce), "attachments": .list(attachments),
                "replyToAll": .list(mail.replyTo.map { .text($0.unicodeAddress) }),
                "writer": party(mail.writer(at: receiving)),
                "isRelayed": .flag(mail.relayedWriter(at: receiving) != nil),
                "forwardedWriter": mail.forwardedWriter(at: receiving).map(party) ?? .null,
                "isList": .flag(mail.isList(at: receiving)),
                "resemblesAbsenceNotice": .flag(mail.resemblesAbsenceNotice),
                "allowsAutomaticResponse": .flag(mail.allowsAutomaticResponse(at: receiving)),
                "senderVerdict": text(SenderVerdict(mail, by: authenticationServer)?.result.rawValue),
            ]
            try FileHandle.standardOutput.write(contentsOf: Data("\(report.encodedText)\n".utf8))
            if mail.hasCharsetProblem { try warn("The charset is missing or wrong, so some characters may be wrong.") }
            if mail.isIncomplete { try warn("The mail is too large or complex to be read in full.") }
        }

        private func warn(_ text: String) throws {
            try FileHandle.standardError.write(contentsOf: Data("Warning: \(text)\n".utf8))
        }

        private func content() throws -> [UInt8] {
            let handle = file == "-" ? FileHandle.standardInput : FileHandle(forReadingAtPath: file)
            guard let handle else { throw CommandFailure("\(file): \(String(cString: strerror(errno)))") }
            guard let data = try? handle.read(upToCount: Self.sizeLimit + 1), !data.isEmpty else {
                throw CommandFailure("\(file) is empty, or is not a file.")
            }
            guard data.count <= Self.sizeLimit else {
                throw CommandFailure("\(file) is larger than \(Self.sizeLimit >> 20) MB.")
            }
            guard !data.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) else {
                throw CommandFailure("\(file) has the format of Outlook's .msg files. Save the mail as .eml.")
            }
            return Array(data)
        }
    }
}
