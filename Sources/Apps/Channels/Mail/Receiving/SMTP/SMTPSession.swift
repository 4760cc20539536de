import Foundation
import MailFormat

/// The server's side of one SMTP (RFC 5321) or LMTP (RFC 2033) connection, without input, output or a clock.
package struct SMTPSession {
    package struct Options: Sendable {
        let hostname: String
        let sizeLimit: Int
        let isLMTP: Bool
        let offersTLS: Bool

        package init(hostname: String, sizeLimit: Int, isLMTP: Bool, offersTLS: Bool) {
            self.hostname = hostname
            self.sizeLimit = sizeLimit
            self.isLMTP = isLMTP
            self.offersTLS = offersTLS
        }
    }

    package struct Envelope: Sendable {
        package let sender: String
        /// One for each accepted recipient.
        package let mailboxes: [String]
        package let content: [UInt8]
    }

    package enum Step {
        case reply(String)
        /// Call ``didLookUp(_:)`` before the next step.
        case lookUp(String)
        /// Call ``didDeliver(to:)`` before the next step.
        case deliver(Envelope)
        case startTLS(after: String)
        case close(after: String)
    }

    private static let lineLimit = 2_048
    private static let recipientLimit = 100
    /// The commands, and the malformed ones among them, that a client may send for each mail.
    private static let commandLimit = 1_000
    private static let errorLimit = 20
    private static let deferral = "451 4.3.0 The mail cannot be stored now; try again later"

    private let options: Options
    private let client: String
    private var input: [UInt8] = []
    private var offset = 0
    private var clientName: String?
    private var sender: String?
    private var mailboxes: [String] = []
    private var data: DataDecoder?
    private var isEncrypted = false
    private var commands = 0
    private var errors = 0

    /// - Parameter client: its IP address.
    package init(_ options: Options, client: String) {
        self.options = options
        self.client = client
    }

    var greeting: String { "220 \(options.hostname) \(options.isLMTP ? "LMTP" : "ESMTP") Tandem" }
    var contentSize: Int { data?.content.count ?? 0 }

    package mutating func receive(_ bytes: [UInt8]) {
        input = offset == input.count ? bytes : Array(input[offset...]) + bytes
        offset = 0
    }

    /// Returns nil if it needs more input.
    package mutating func next(now: Date) -> Step? {
        if data != nil { return readContent() }
        let feed = input.offset(of: "\n", from: offset)
        guard (feed ?? input.count) - offset <= Self.lineLimit else {
            return .close(after: "500 5.5.2 The line is too long")
        }
        guard let feed else { return nil }
        let line = input[offset..<feed].dropLast(feed > offset && input[feed - 1] == 13 ? 1 : 0)
        offset = feed + 1
        commands += 1
        guard commands <= Self.commandLimit, errors < Self.errorLimit else {
            return .close(after: "421 4.7.0 Too many commands without a mail")
        }
        guard line.allSatisfy({ $0 >= 32 || $0 == 9 }) else {
            return fail("500 5.5.2 The line has a control character")
        }
        let text = String(decoding: line, as: UTF8.self)
        let verb = text.prefix { $0 != " " }
        return perform(verb.uppercased(), text[verb.endIndex...].drop { $0 == " " }, now: now)
    }

    /// Takes the recipient's mailbox, if it has one, and returns the reply.
    package mutating func didLookUp(_ result: Result<String?, any Error>) -> String {
        guard case .success(let found) = result else { return Self.deferral }
        guard let found else { return "550 5.1.1 There is no such mailbox here, and this server does not relay" }
        mailboxes.append(found)
        return "250 2.1.5 OK"
    }

    /// Takes the mailboxes for which the mail is committed, and returns the reply.
    package mutating func didDeliver(to committed: Set<String>) -> String {
        commands = 0
        errors = 0
        return finish(mailboxes.map { committed.contains($0) ? "250 2.0.0 Accepted" : Self.deferral })
    }

    /// Discards the mail that is arriving, and defers it at its end.
    mutating func didRunOutOfMemory() { data?.refuse("452 4.3.1 Too much mail is arriving; try again later") }

    private mutating func readContent() -> Step? {
        guard data?.read(input, from: &offset) == true, let ended = data.take() else { return nil }
        if let refusal = ended.refusal { return .reply(finish(mailboxes.map { _ in refusal })) }
        return .deliver(Envelope(sender: sender ?? "", mailboxes: mailboxes, content: ended.content))
    }

    /// LMTP replies for each recipient, and SMTP with the worst result.
    private mutating func finish(_ replies: [String]) -> String {
        reset()
        return options.isLMTP ? replies.joined(separator: "\r\n") : replies.max() ?? Self.deferral
    }

    private mutating func reset() {
        sender = nil
        mailboxes = []
    }

    private mutating func fail(_ reply: String) -> Step {
        errors += 1
        return .reply(reply)
    }

    private mutating func perform(_ verb: String, _ argument: Substring, now: Date) -> Step {
        switch verb {
        case "EHLO", "HELO", "LHLO": return greet(verb, argument)
        case "MAIL": return begin(argument)
        case "RCPT":
            guard sender != nil else { return .reply("503 5.5.1 Send MAIL first") }
            guard let path = Self.path(after: "TO:", in: argument) else {
                return fail("501 5.5.4 Use RCPT TO:<address>")
            }
            guard path.parameters.isEmpty else { return fail("555 5.5.4 RCPT takes no parameters") }
            return mailboxes.count < Self.recipientLimit
                ? .lookUp(path.address) : .reply("452 4.5.3 Too many recipients")
        case "DATA":
            guard !mailboxes.isEmpty else { return .reply("503 5.5.1 There is no valid recipient") }
            data = DataDecoder(trace: trace(now: now), sizeLimit: options.sizeLimit)
            return .reply("354 End the mail with <CRLF>.<CRLF>")
        case "STARTTLS" where options.offersTLS && !isEncrypted:
            // Commands that came in clear must not count as encrypted (RFC 3207, 4.2).
            input = []
            offset = 0
            clientName = nil
            isEncrypted = true
            reset()
            return .startTLS(after: "220 2.0.0 Ready for TLS")
        case "RSET":
            reset()
            return .reply("250 2.0.0 OK")
        case "NOOP": return .reply("250 2.0.0 OK")
        case "VRFY": return .reply("252 2.5.0 Use RCPT to try an address")
        case "QUIT": return .close(after: "221 2.0.0 Bye")
        // A web page could otherwise post commands to a listener on the visitor's network.
        case "GET", "POST", "CONNECT": return .close(after: "421 4.7.0 This is a mail server")
        case "STARTTLS", "AUTH", "BDAT", "EXPN", "HELP": return fail("502 5.5.1 The command is not available")
        default: return fail("500 5.5.2 Unknown command")
        }
    }

    private mutating func greet(_ verb: String, _ name: Substring) -> Step {
        guard (verb == "LHLO") == options.isLMTP else {
            return fail("500 5.5.1 This port is for \(options.isLMTP ? "LMTP" : "SMTP")")
        }
        guard !name.isEmpty else { return fail("501 5.5.4 Name your host") }
        reset()
        clientName = String(
            name.prefix(255).filter { $0.isASCII && ($0.isLetter || $0.isNumber || ".-_:[]".contains($0)) })
        guard verb != "HELO" else { return .reply("250 \(options.hostname)") }
        var lines = [options.hostname, "PIPELINING", "SIZE \(options.sizeLimit)", "8BITMIME", "SMTPUTF8"]
        if options.offersTLS, !isEncrypted { lines.append("STARTTLS") }
        return .reply(lines.map { "250-\($0)\r\n" }.joined() + "250 ENHANCEDSTATUSCODES")
    }

    private mutating func begin(_ argument: Substring) -> Step {
        guard clientName != nil else { return fail("503 5.5.1 Send \(options.isLMTP ? "LHLO" : "EHLO") first") }
        guard sender == nil else { return fail("503 5.5.1 A mail is in progress") }
        guard let path = Self.path(after: "FROM:", in: argument) else {
            return fail("501 5.5.4 Use MAIL FROM:<address>")
        }
        for parameter in path.parameters
        where !["BODY=7BIT", "BODY=8BITMIME", "SMTPUTF8", "AUTH=<>"].contains(parameter) {
            guard parameter.hasPrefix("SIZE=") else { return fail("555 5.5.4 Unknown parameter") }
            guard let size = UInt128(parameter.dropFirst(5)) else { return fail("501 5.5.4 SIZE is not a number") }
            guard size <= options.sizeLimit else { return .reply(DataDecoder.tooLarge(options.sizeLimit)) }
        }
        sender = path.address
        return .reply("250 2.1.0 OK")
    }

    /// Accepts a space after the colon and a path without brackets, as other servers do, and ignores a source route.
    private static func path(after keyword: String, in argument: Substring) -> (address: String, parameters: [String])?
    {
        guard argument.prefix(keyword.count).uppercased() == keyword else { return nil }
        let rest = argument.dropFirst(keyword.count).drop { $0 == " " }
        let hasBrackets = rest.first == "<"
        guard !rest.isEmpty,
            let end = hasBrackets ? rest.firstIndex(of: ">") : rest.prefix(while: { $0 != " " }).endIndex
        else { return nil }
        var address = rest[..<end].dropFirst(hasBrackets ? 1 : 0)
        if address.first == "@" { address = address.drop { $0 != ":" }.dropFirst() }
        return (String(address), rest[end...].dropFirst().split(separator: " ").map { $0.uppercased() })
    }

    private func trace(now: Date) -> String {
        let transport = "\(options.isLMTP ? "LMTP" : "ESMTP")\(isEncrypted ? "S" : "")"
        return """
            Return-Path: <\(sender ?? "")>\r
            Received: from \(clientName ?? "") ([\(client)])\r
            \tby \(options.hostname) (Tandem) with \(transport); \(MailDate.text(of: now))\r

            """
    }
}
