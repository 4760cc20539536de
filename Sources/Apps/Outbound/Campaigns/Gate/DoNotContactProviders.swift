import AppCore
import Channels
import Foundation
import JSONDocuments
import TandemSDK

/// A provider gave no usable response, so nobody may be contacted.
package struct ProviderFailure: Error, CustomStringConvertible {
    package let description: String
    /// Longer after a timeout, which delays other campaigns too.
    var pause: TimeInterval = 5
}

/// Asks the services behind do-not-contact lists.
struct DoNotContactProviders: Sendable {
    private struct Reply: Decodable {
        struct Entry: Decodable, Sendable {
            let address: String
            let allowed: Bool
            let reason: String?
            let retryAt: Date?
        }

        let results: [Entry]
    }

    private static let timeoutSeconds = 5
    private static let batchLimit = 100
    /// The check before an attempt leaves uses the response from its selection.
    private static let recent = ExpiringCache<[String], Reply.Entry>(lifetime: 10, capacity: 10_000)

    let services: Services

    func blocks(
        of addresses: [String], on channel: OutboundChannel, by list: DoNotContactList, id: String
    ) async throws -> [String: Gate.Verdict] {
        guard let url = list.providerUrl else { return [:] }
        func key(_ address: String) -> [String] { [id, url, channel.rawValue, address] }
        var entries = addresses.compactMap { Self.recent.value(for: key($0), now: services.now) }
        var missing = Array(Set(addresses).subtracting(entries.map(\.address)))[...]
        while !missing.isEmpty {
            for entry in try await ask(url, about: Array(missing.prefix(Self.batchLimit)), on: channel, for: list) {
                Self.recent.set(entry, for: key(entry.address), now: services.now)
                entries.append(entry)
            }
            missing = missing.dropFirst(Self.batchLimit)
        }
        var blocks: [String: Gate.Verdict] = [:]
        for entry in entries where !entry.allowed {
            let detail =
                "The provider of \"\(list.name)\" blocks the contact"
                + (entry.reason.map { ": \($0.storable(200))" } ?? ".")
            blocks[entry.address] =
                entry.retryAt.map { .wait(until: max($0, services.now + 60), .doNotContact, detail) }
                ?? .skip(.doNotContact, detail)
        }
        return blocks
    }

    private func ask(
        _ url: String, about addresses: [String], on channel: OutboundChannel, for list: DoNotContactList
    ) async throws -> [Reply.Entry] {
        func failure(_ cause: String) -> ProviderFailure {
            ProviderFailure(description: "The provider of \"\(list.name)\" cannot be asked: \(cause).")
        }
        var headers = ["Content-Type": "application/json"]
        headers["Authorization"] = list.providerToken.map { "Bearer \($0)" }
        let body: JSONValue = ["channel": .text(channel.rawValue), "addresses": .list(addresses.map(JSONValue.text))]
        let response: OutboundClient.Response
        do {
            response = try await services.outbound.post(
                body.encoded, to: url, headers: headers, timeoutSeconds: Self.timeoutSeconds)
        } catch let error as OutboundClient.Failure {
            throw ProviderFailure(description: failure("\(error)").description, pause: error.isTimeout ? 30 : 5)
        }
        guard response.status == 200 else { throw failure("it responded with status \(response.status)") }
        guard let reply = try? TandemJSON.decode(Reply.self, from: response.body),
            reply.results.map(\.address).sorted() == addresses.sorted()
        else {
            throw failure("its response does not have one result for each address")
        }
        return reply.results
    }
}
