import AppCore
import JSONDocuments

/// Reads a phone system's list of users: by SCIM if it has an address for that, and otherwise by the platform's own
/// API.
struct UserSource: Sendable {
    private struct Page {
        let items: [JSONValue]
        let next: String?
        /// Only SCIM's pages can shift, and a changed total shows that.
        var total: Int64?
    }

    private typealias Failure = PlatformClient.Failure

    private static let userLimit = 50_000
    private static let pageLimit = 5_000
    private static let pageAttempts = 3

    private let client: PlatformClient
    private let scim: String?

    init(_ client: PlatformClient) {
        self.client = client
        scim = client.system.scimUrl.map(PlatformClient.trimmed)
    }

    func user(_ item: JSONValue, of system: String, country: String?) throws(ExternalUser.Malformed) -> ExternalUser? {
        if scim != nil {
            return try ExternalUser(
                scim: item, of: system, presenceKey: client.system.presenceKey.rawValue, country: country)
        }
        if client.system.platform == .teams { return try ExternalUser(graph: item, of: system, country: country) }
        return try ExternalUser(zoom: item, of: system, country: country)
    }

    /// - Throws: unless every user was read.
    func read(_ take: (JSONValue) -> Void) async throws {
        var last: Page? = nil
        var count: Int = 0
        var ids: Set<String> = []
        for _ in 0..<Self.pageLimit where count <= Self.userLimit {
            let page = try await page(last?.next, after: count)
            let own = Set(page.items.compactMap { $0.attribute("id")?.plainText })
            guard last?.total ?? page.total == page.total, scim == nil || ids.isDisjoint(with: own) else {
                throw Failure(description: "The list changed while it was read.")
            }
            page.items.forEach(take)
            guard page.next != nil else { return }
            ids.formUnion(own)
            last = page
            count = count + page.items.count
        }
        throw Failure(description: "There are more than \(Self.userLimit) users.")
    }

    private func page(_ next: String?, after count: Int) async throws -> Page {
        let notAList = Failure(description: "The response is not a list of users. Check the address.")
        if let scim {
            let json = try await retrying {
                try await client.send("\(scim)/Users?startIndex=\(count + 1)&count=100", token: client.system.scimToken)
            }
            guard let total = json.attribute("totalResults")?.integer else { throw notAList }
            let items = json.attribute("Resources")?.list ?? []
            let isLast = count + items.count >= total
            guard isLast || !items.isEmpty else {
                throw Failure(description: "The list ended after \(count) of \(total) users.")
            }
            return Page(items: items, next: isLast ? nil : "", total: total)
        }
        if client.system.platform == .zoom {
            let token = next.map { "&next_page_token=\(FormEncoding.escape($0))" } ?? ""
            let json = try await retrying {
                try await client.api(client.base + "/v2/phone/users?page_size=100" + token)
            }
            guard let items = json["users"]?.list ?? (json["total_records"] == 0 ? [] : nil) else { throw notAList }
            return Page(items: items, next: json["next_page_token"]?.text.flatMap { $0.isEmpty ? nil : $0 })
        }
        // The token goes only to the configured host.
        guard OutboundClient.origin(of: next ?? client.base) == OutboundClient.origin(of: client.base) else {
            throw Failure(description: "The next page is on another host.")
        }
        let first =
            client.base
            + "/v1.0/users?$select=id,displayName,businessPhones,department,jobTitle,accountEnabled&$top=999"
        let json = try await retrying { try await client.api(next ?? first) }
        guard let items = json["value"]?.list else { throw notAList }
        return Page(items: items, next: json["@odata.nextLink"]?.text)
    }

    /// Waits out a rate limit of up to a minute.
    private func retrying(_ get: () async throws -> JSONValue) async throws -> JSONValue {
        for _ in 1..<Self.pageAttempts {
            do { return try await get() } catch let failure as Failure
                where failure.status == 429 && failure.retryAfter <= 60
            {
                try await Task.sleep(for: .seconds(max(1, failure.retryAfter)))
            }
        }
        return try await get()
    }
}
