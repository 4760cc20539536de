import AppCore
import Channels
import Database
import Foundation

/// Reads what the gate needs from the database and from providers.
extension Gate {
    /// A number is looked at again this long after it was found in another call.
    private static let busyPause: TimeInterval = 10
    private static let reviewPause: TimeInterval = 20
    private static let aheadLimit = 100
    /// Meta asks for this pause after it has dropped a message for a contact's limit.
    static let limitPause: TimeInterval = 86_400

    /// Decides on candidates in order, until `wanted` of them may be tried. Providers are asked about those, and about
    /// some more once they have refused one.
    /// - Parameter attempt: is left out when other attempts are counted.
    /// - Throws: ``ProviderFailure``.
    func decide(
        _ candidates: [Candidate], wanted: Int, except attempt: String = "", _ stores: CampaignStores
    ) async throws -> [Verdict] {
        let known = try await blocks(of: candidates, except: attempt, stores.services, in: nil)
        return try await decide(candidates, wanted: wanted, known: known, stores)
    }

    /// - Parameter known: the result of `blocks`.
    func decide(
        _ candidates: [Candidate], wanted: Int, known: [String: Verdict], _ stores: CampaignStores
    ) async throws -> [Verdict] {
        let question = DoNotContactProviders.Question(
            channel: channel, asker: campaign.map { "campaign:\($0)" } ?? "api")
        let provided = try await lists?.lists(stores.services, in: stores.services.database).filter {
            lists?.asksProvider(of: $1, id: $0) == true
        }
        var refused: [String: Verdict] = [:]
        var asked: Set<String> = []
        var ahead = 0
        while true {
            let now = stores.services.now
            var blocks: [String: Verdict] = known
            var verdicts: [Verdict] = []
            var chosen: [String] = []
            var people: Set<String> = []
            for candidate in candidates where chosen.count < wanted + ahead {
                if duplicates != .allowed, candidate.history.isEmpty, !people.isDisjoint(with: candidate.personKeys) {
                    blocks[Candidate.blockKey(of: candidate.contact)] = Self.waitingForTwin(now)
                }
                let verdict = decide(candidate, blocks: blocks, refusals: refused, now: now)
                if chosen.count < wanted { verdicts.append(verdict) }
                guard case .attempt(let address) = verdict else { continue }
                chosen.append(address)
                people.formUnion(candidate.personKeys)
                if channel == .voice { blocks[address] = Self.busy(now) }
            }
            let unknown = chosen.filter { asked.insert($0).inserted }
            var refusals: [String: Verdict] = [:]
            for (id, list) in provided ?? [:] {
                refusals.merge(try await stores.providers.blocks(of: unknown, question, by: list, id: id)) { $1 }
            }
            if refusals.isEmpty { return verdicts }
            refused.merge(refusals) { $1 }
            ahead = min(2 * ahead + refusals.count, Self.aheadLimit)
        }
    }

    func blocks(
        of candidates: [Candidate], except attempt: String, _ services: Services, in transaction: Transaction?
    ) async throws -> [String: Verdict] {
        let database: any SQLExecutor = transaction ?? services.database
        let addresses = candidates.flatMap(\.addresses)
        let now: Date = services.now
        var blocks = try await duplicates(among: candidates, isLastCheck: !attempt.isEmpty, now: now, in: database)
        if channel == .voice || limits?.perDay != nil {
            let rows = try await database.query(
                """
                SELECT address, bool_or(ended_at IS NULL) AS is_open,
                    (array_agg(began ORDER BY began DESC) FILTER (WHERE is_placed
                    AND began > \(now - 86_400)))[\(limits?.perDay ?? 0)] AS oldest
                FROM campaign_attempts WHERE address = ANY(\(addresses)) AND channel = \(channel.rawValue)
                    AND id <> \(attempt) GROUP BY address
                """)
            for row in rows {
                if let oldest: Date = try row.optional("oldest") {
                    blocks[try row.get("address")] = .wait(
                        until: oldest + 86_400, .dailyLimit, "The contact has had all its attempts for 24 hours.")
                } else if channel == .voice, try row.get("is_open") {
                    blocks[try row.get("address")] = Self.busy(now)
                }
            }
        }
        if let limits, limits.weekly != [nil, nil] {
            let window = try await AttemptWindow(of: candidates, on: channel, except: attempt, now: now, in: database)
            for candidate in candidates {
                for address in candidate.addresses {
                    blocks[address] =
                        window.verdict(on: address, of: candidate, within: limits, now: now) ?? blocks[address]
                }
            }
        }
        blocks.merge(try await missingConsents(among: addresses, services, in: database)) { $1 }
        if campaign != nil {
            let reviews = ConsentReviews(services, in: transaction)
            for address in try await reviews.undecided(among: candidates.flatMap(\.allAddresses)) {
                blocks[address] = .wait(
                    until: now + Self.reviewPause, .possibleOptOut, "A possible opt-out waits for an agent's decision.")
            }
        }
        let consents = Consents(services, in: transaction)
        if isMarketing {
            let rows = try await database.query(
                """
                SELECT address, max(ended_at) AS last FROM campaign_attempts
                WHERE address = ANY(\(addresses)) AND result = 'limited' AND ended_at > \(now - Self.limitPause)
                GROUP BY address
                """)
            for row in rows {
                blocks[try row.get("address")] = .wait(
                    until: try row.get("last", as: Date.self) + Self.limitPause, .limited,
                    NoticeRefusal.recipientLimit.rawValue)
            }
            for address in try await consents.optedOut(among: addresses, on: Consents.whatsAppMarketing) {
                blocks[address] = .skip(.optedOut, "The contact has turned off marketing messages in WhatsApp.")
            }
        }
        for address in try await consents.optedOut(among: addresses, on: channel.rawValue) {
            blocks[address] = .skip(.optedOut, "The contact is on the suppression list.")
        }
        return blocks.merging(try await listed(among: addresses, services, in: database)) { $1 }
    }

    private func listed(
        among addresses: [String], _ services: Services, in database: any SQLExecutor
    ) async throws -> [String: Verdict] {
        let listings = try await DoNotContactStore.listings(of: addresses, now: services.now, in: database)
        guard !listings.isEmpty, let applying = try await lists?.lists(services, in: database) else { return [:] }
        var blocks: [String: Verdict] = [:]
        for (address, id) in listings {
            guard let list = applying[id] else { continue }
            blocks[address] = .skip(.doNotContact, "The contact is on the do-not-contact list \"\(list.name)\".")
        }
        return blocks
    }

    private static func busy(_ now: Date) -> Verdict {
        .wait(until: now + busyPause, .inProgress, "The number is in another call.")
    }
}
