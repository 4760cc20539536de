import Expressions
import Foundation
import JSONDocuments
import PhoneZones

/// A contact as the gate sees it.
package struct Candidate: Sendable {
    package struct Past: Codable, Sendable {
        package let address: String
        package let result: AttemptResult

        package init(address: String, result: AttemptResult) {
            self.address = address
            self.result = result
        }
    }

    package var contact = 0
    /// In the order in which they are tried.
    package var addresses: [String]
    package var values: [String: String] = [:]
    package var timeZone: String?
    package var isCallable = true
    /// The attempts of this campaign, oldest first.
    package var history: [Past] = []
    var list: ContactList?
    /// The address of an attempt that has started.
    var chosen: String?
    /// Of the newest attempt by any campaign.
    var lastResult: String?
    var lastCode: String?

    package init(addresses: [String]) { self.addresses = addresses }

    package var owner: String? { list?.names(of: .owner).first.flatMap { values[$0] } }
    /// Its addresses on every channel.
    var allAddresses: [String] {
        let columns = list?.columns.filter { $0.type == .phone || $0.type == .email } ?? []
        return addresses + columns.compactMap { values[$0.name] }
    }
    var person: String? { list?.personColumn.flatMap { values[$0] }.map { "person:\($0.lowercased())" } }
    /// The values by which the same person is found in other lists, sorted.
    var identifiers: [String] {
        // A column that has become a phone column later can hold any text, which must not join strangers.
        let own = allAddresses.filter { addresses.contains($0) || $0.hasPrefix("+") || $0.contains("@") }
        return Set(own + [person].compactMap(\.self)).sorted()
    }
    var isPreviewOnly: Bool { list?.names(of: .previewOnly).first.flatMap { values[$0] } == "yes" }

    /// An empty number is null, and any other empty value is empty text.
    func scope(now: Date) -> ExpressionScope {
        var variables: [String: JSONValue] = [:]
        for column in list?.columns ?? [] {
            let text = values[column.name] ?? ""
            variables[column.name] = column.type == .number ? Double(text).map(JSONValue.number) ?? .null : .text(text)
        }
        variables["contact"] = .object(variables.map { .init($0, $1) })
        variables["attempt"] = [
            "count": .integer(Int64(history.count)), "result": .text(lastResult ?? ""),
            "wrapUpCode": .text(lastCode ?? ""),
        ]
        return ExpressionScope(variables, now: now)
    }
}

/// The one decision before every attempt, on any channel.
package struct Gate: Sendable {
    package enum Verdict: Equatable, Sendable {
        case attempt(String)
        /// The contact needs a preview, by this agent or by any.
        case preview(owner: String?)
        case wait(until: Date, AttemptResult, String?)
        case skip(AttemptResult, String?)

        /// A sentence for an agent or an integrator; nil for an attempt.
        package var refusal: String? {
            switch self {
            case .attempt: nil
            case .preview: "The contact needs a preview by its agent."
            case .wait(_, let reason, let detail), .skip(let reason, let detail):
                detail ?? "The contact is held back: \(reason)."
            }
        }
    }

    /// Who makes the attempt.
    package enum Maker: Equatable, Sendable {
        case dialer, agentless, sender
        case preview(by: String)
    }

    package let channel: OutboundChannel
    package var maker = Maker.sender
    /// The channel's own objection, such as a missing route or template value.
    package var objection: @Sendable (Candidate, String) -> Verdict? = { _, _ in nil }
    /// Whether it sends a marketing template, which contacts can turn off and WhatsApp limits for each of them.
    package var isMarketing = false
    package var times: CallableTimes?
    package var limits: Campaign.Limits?
    /// Nil for a single message that a program sends, such as a sign-in code.
    var campaign: String?
    var consentPurpose: String?
    var lists: ListScope?
    var duplicates = Duplicates.allowed
    /// See ``ClusterGateway/isUpgrading()``.
    var isUpgrading: @Sendable () async throws -> Bool = { false }
    var filter: CELExpression?
    var rules: [CampaignRuleSet.Compiled] = []

    package init(channel: OutboundChannel) { self.channel = channel }

    /// - Parameters:
    ///   - blocks: the verdicts of the stored lists and of other attempts, by address.
    ///     A list's entry blocks the whole contact, and a missing consent only its address.
    ///   - refusals: those of providers, which can concern the kind of number, and so block only that.
    package func decide(
        _ candidate: Candidate, blocks: [String: Verdict], refusals: [String: Verdict] = [:], now: Date
    ) -> Verdict {
        guard candidate.isCallable else { return .skip(.uncallable, "The contact is marked as uncallable.") }
        var needsPreview = candidate.isPreviewOnly
        if let verdict = applyRules(to: candidate, needsPreview: &needsPreview, now: now) { return verdict }
        guard !isExhausted(candidate) else { return .skip(.attemptLimit, "The contact has had all its attempts.") }
        for case let block? in candidate.addresses.map({ blocks[$0] }) where !block.lacksConsent {
            if case .skip = block { return block }
        }
        if let block = blocks[Candidate.blockKey(of: candidate.contact)] { return block }
        for case let block? in candidate.allAddresses.map({ blocks[$0] }) {
            if case .wait(_, .possibleOptOut, _) = block { return block }
        }
        switch maker {
        case .agentless where needsPreview: return .skip(.previewOnly, "The contact may only be called in a preview.")
        case .dialer where needsPreview || candidate.owner != nil: return .preview(owner: candidate.owner)
        case .preview(let agent) where candidate.owner ?? agent != agent: return .preview(owner: candidate.owner)
        default: break
        }
        var (first, soonest): (Verdict?, (time: Date, verdict: Verdict)?)
        for address in remaining(candidate) where address == candidate.chosen ?? address {
            let verdict = check(address, of: candidate, block: refusals[address] ?? blocks[address], now: now)
            if case .attempt = verdict { return verdict }
            if case .wait(let time, _, _) = verdict, time < soonest?.time ?? .distantFuture {
                soonest = (time, verdict)
            }
            first = first ?? verdict
        }
        return soonest?.verdict ?? first ?? .skip(.noAddress, "The contact has no address for this channel.")
    }

    func isExhausted(_ candidate: Candidate) -> Bool {
        !candidate.history.isEmpty
            && (candidate.history.count >= limits?.perContact ?? 1 || remaining(candidate).isEmpty)
    }

    /// Returns the addresses that have attempts left, the least tried first.
    private func remaining(_ candidate: Candidate) -> [String] {
        func tries(_ address: String) -> Int { candidate.history.count { $0.address == address } }
        return candidate.addresses.filter { address in
            tries(address) < limits?.perNumber ?? .max
                && !candidate.history.contains { $0.address == address && $0.result == .badNumber }
        }.sorted { tries($0) < tries($1) }
    }

    /// A condition that cannot be evaluated skips the contact.
    private func applyRules(to candidate: Candidate, needsPreview: inout Bool, now: Date) -> Verdict? {
        guard filter != nil || !rules.isEmpty else { return nil }
        let scope = candidate.scope(now: now)
        do {
            if try filter?.isTrue(scope) == false { return .skip(.filtered, "The filter leaves the contact out.") }
        } catch {
            return .skip(.filtered, "The filter failed at \(error).")
        }
        for (rule, condition) in rules where rule.when == .beforeAttempt {
            do { guard try condition.isTrue(scope) else { continue } } catch {
                return .skip(.rule, "The rule \"\(rule.name)\" failed at \(error).")
            }
            if rule.action == .skip { return .skip(.rule, "The rule \"\(rule.name)\" skips the contact.") }
            needsPreview = true
        }
        return nil
    }

    private func check(_ address: String, of candidate: Candidate, block: Verdict?, now: Date) -> Verdict {
        if let block, case .skip = block { return block }
        if let verdict = objection(candidate, address) ?? block { return verdict }
        guard let times else { return .attempt(address) }
        let given = candidate.timeZone.map { [$0] } ?? times.zones(of: address) ?? candidate.list?.timeZone.map { [$0] }
        let names = given ?? PhoneZones.names(of: address)
        guard !names.isEmpty else {
            return .skip(.unknownTimeZone, "The contact has no time zone, so its callable times are unknown.")
        }
        var zones: [TimeZone] = []
        for name in names {
            guard let zone = TimeZone(identifier: name) else {
                return .skip(.unknownTimeZone, "The time zone \(name) is unknown, so the callable times are too.")
            }
            zones.append(zone)
        }
        let next = times.next(from: now, in: zones)
        guard next > now else { return .attempt(address) }
        if given == nil, zones.count > 1, !times.overlap(in: zones, from: now) {
            return .skip(
                .unknownTimeZone,
                "The number can be in \(zones.count) time zones, and no time is callable in all of them. "
                    + "Give the contact or its list a time zone.")
        }
        return .wait(
            until: next, .outsideHours, "It is outside the callable times in \(names.joined(separator: ", ")).")
    }
}
