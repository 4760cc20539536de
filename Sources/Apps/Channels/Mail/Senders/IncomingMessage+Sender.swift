import AppCore
import Channels
import MailFormat

/// Decides how far a received mail's sender is trusted, and records that in the details for the desktop.
extension IncomingMessage {
    /// Anyone can enter strangers' addresses in a contact form.
    private static let relayedResponses = RateLimiter(100, per: 3_600, of: "responses to one form's email")
    /// A ticket system can answer each response from a new address.
    private static let repeatedResponses = RateLimiter(
        MailThreads.responsesPerDay, per: 86_400, of: "responses to one wording")

    mutating func describeSender(of mail: ParsedMail, at mailbox: Mailbox, startsThread: Bool) {
        let receiving = mailbox.receiving
        let isRelayed = mail.relayedWriter(at: receiving) != nil
        let forwarded = startsThread ? mail.forwardedWriter(at: receiving) : nil
        let verdict = SenderVerdict(mail, by: mailbox.trustedServer)
        allowsAutomaticResponse = forwarded == nil && mail.allowsAutomaticResponse(at: receiving)
        // A forwarded "unsubscribe" is not the colleague's.
        isAutomatic =
            forwarded != nil || mail.isAutoReply || mail.isBounce || mail.isList(at: receiving) || mailbox.owns(from)
        // The verdict on a relayed or forwarded mail is about another address than the writer's.
        let isPassedOn = isRelayed || forwarded != nil
        if !isPassedOn, verdict?.result == .pass {
            senderBasis = .mailVerdict
        } else if isPassedOn || verdict?.result == .fail || !otherReplyAddresses(at: mailbox).isEmpty {
            isSenderUnverified = true
            if mailbox.routeByClaim == true, verdict?.result != .fail { senderBasis = .routedClaim }
        } else if !outsideCopies(at: mailbox).isEmpty {
            // The customer gets the reply too, so the address still routes.
            isSenderUnverified = true
            senderBasis = .routedClaim
        }
        // The conversation keeps its first name, and standard responses would greet the customer with the colleague's.
        if forwarded != nil { senderName = nil }

        if isRelayed { details["relay"] = mail.from?.address ?? "" }
        details["forwardedFrom"] = forwarded?.address
        details["forwardedName"] = forwarded?.name?.storable(200)
        details["verdict"] = verdict?.result.rawValue
        details["verdictChecks"] = verdict?.checks.nonBlank
        if mail.resemblesAbsenceNotice { details["resemblesAbsenceNotice"] = "true" }
    }

    /// Returns the addresses other than the writer's to which a reply would go.
    private func otherReplyAddresses(at mailbox: Mailbox) -> [String] {
        ReceivedMessage.addresses("replyTo", in: details)
            .filter { !mailbox.owns($0) && !Mailbox.candidates(for: $0).contains(from) }
    }

    /// Returns the addresses outside both organizations to which a reply to all would send a copy.
    private func outsideCopies(at mailbox: Mailbox) -> [String] {
        let receiving = mailbox.receiving
        let copies: [String] = ["to", "cc"].flatMap { ReceivedMessage.addresses($0, in: details) }
        return copies.filter { receiving.isOutsider($0, to: from) && !Mailbox.candidates(for: $0).contains(from) }
    }

    /// Ignores a new Reply-To and new outside copies in an unverified mail of the thread's customer. A forger could
    /// otherwise open a thread in the customer's name, and then divert its replies.
    mutating func keepReplyAddress(inThread key: String, at mailbox: Mailbox, _ context: ChannelContext) async throws {
        let others = otherReplyAddresses(at: mailbox)
        let copies = outsideCopies(at: mailbox)
        guard isSenderUnverified == true, !others.isEmpty || !copies.isEmpty,
            let thread = try await context.thread(key), thread.address == from
        else { return }
        let writer = from
        let earlier = try await thread.receivedDetails(in: context.services.database).filter { $0["from"] == writer }
        var known = try await Set(Self.sentRecipients(inThread: key, context))
        for mail in earlier {
            let unused = ReceivedMessage.addresses("ignoredReplyTo", in: mail)
            known.formUnion(Set(ReceivedMessage.parties(in: mail)).subtracting(unused))
        }
        var ignored = Set(copies).subtracting(known)
        if !Set(others).isSubset(of: ReceivedMessage.addresses("replyTo", in: earlier.first ?? [:])) {
            ignored.formUnion(others)
            details["replyTo"] = nil
        }
        if !ignored.isEmpty { details["ignoredReplyTo"] = ignored.sorted().joined(separator: "\n") }
    }

    private static func sentRecipients(inThread key: String, _ context: ChannelContext) async throws -> [String] {
        guard let conversation = try await context.conversation(ofThread: key) else { return [] }
        let database = context.services.database
        let sent = try await OutgoingMail.list(in: conversation, limit: MailSender.historyLimit, database)
        return sent.flatMap(\.heading.recipients)
    }

    /// Marks a mail that is not from the thread's customer. Its writer is a stranger unless the thread's mail has
    /// named that address: knowing a Message-ID is enough to write into a thread.
    mutating func markThirdParty(inThread key: String, _ context: ChannelContext) async throws {
        guard let thread = try await context.thread(key), thread.address != from else { return }
        isFromThirdParty = true
        // An automatic response goes to the thread's customer, and can repeat the subject and text of this mail.
        allowsAutomaticResponse = false
        let database = context.services.database
        let known = try await thread.receivedDetails(in: database).filter { $0["isStranger"] == nil }
        let sent = try await Self.sentRecipients(inThread: key, context)
        let parties = known.flatMap(ReceivedMessage.parties) + sent
        if !parties.contains(from) { details["isStranger"] = "true" }
    }

    /// Limits the responses to the writers of one form or shop. The mailbox's own list carries all of its mail.
    mutating func limitResponses(toRelayOf mail: ParsedMail, _ context: ChannelContext) {
        guard allowsAutomaticResponse, let relay = details["relay"], !mail.hasListFields else { return }
        allowsAutomaticResponse =
            (try? Self.relayedResponses.take("\(context.id) \(relay)", now: context.services.now)) != nil
    }

    /// Limits the responses to new threads in which one domain repeats the same words.
    mutating func limitResponses(toWordingOf mail: ParsedMail, _ context: ChannelContext) {
        guard allowsAutomaticResponse, let wording = mail.wording(of: from) else { return }
        allowsAutomaticResponse =
            (try? Self.repeatedResponses.take("\(context.id) \(wording)", now: context.services.now)) != nil
    }
}
