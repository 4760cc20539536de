import APIClient
import Foundation
import JSONDocuments

/// Loads the sample through the public API. Every step can be repeated after an interruption.
struct SampleLoader: Sendable {
    let api: APIClient

    func apply(_ file: CentreFile) async throws {
        try await ApplyRun(client: ConfigurationClient(api: api)).run(file).requireSuccess()
    }

    /// Creates the customers that do not exist yet, with their journeys.
    func createCustomers(_ customers: [Sample.Customer], now: Date) async throws {
        for customer in customers {
            let found = try await send("GET", "customers?email=" + ApplyRun.escaped(customer.email))
            guard found["items"]?.list?.isEmpty == true else { continue }
            let created = try await send(
                "POST", "customers",
                [
                    "name": .text(customer.name), "segment": .text(customer.segment),
                    "emails": .list([.text(customer.email)]),
                    "phones": .list(customer.phone.map { [.text($0)] } ?? []),
                    "attributes": .object(customer.attributes.mapValues { .text($0) }),
                ])
            for event in customer.journey {
                let time = now.addingTimeInterval(-event.hoursAgo * 3_600)
                try await send(
                    "POST", "customers/\(ApplyRun.escaped(created["id"]?.shown ?? ""))/journey",
                    [
                        "type": .text(event.type), "time": .text(time.formatted(.iso8601)),
                        "attributes": .object(event.attributes.mapValues { .text($0) }),
                    ])
            }
        }
    }

    /// Sends tasks to a capture point. A cell such as `now+5h` becomes that time.
    func capture(_ csv: String, at point: String, now: Date) async throws {
        let dated = csv.replacing(/now([+-]\d+)h/) { match -> String in
            now.addingTimeInterval((Double(match.1) ?? 0) * 3_600).formatted(.iso8601)
        }
        try await upload(
            dated, from: "sample-tasks/\(point).csv", to: "capture-points/\(point)/batch?waitSeconds=20", key: point)
    }

    func importArticles(_ csv: String) async throws {
        let path = "knowledge-bases/shop-help/imports?state=published&name=\(Sample.articlesFile)"
        try await upload(csv, from: Sample.articlesFile, to: path, key: "articles")
    }

    /// The policy names users, so they must exist.
    func createQualityPolicy(of sample: Sample) async throws {
        try await apply(sample.quality)
        try await send("POST", "evaluation-forms/shop-service/publish")
    }

    /// Creates the campaigns, which stay off, and fills their lists.
    func createCampaigns(of sample: Sample) async throws {
        try await apply(sample.outbound)
        try await upload(
            sample.contacts, from: Sample.contactsFile, to: "contact-lists/shop-customers/imports", key: "contacts")
        try await upload(
            sample.doNotContact, from: Sample.doNotContactFile, to: "do-not-contact-lists/shop-opt-outs/imports",
            key: "do-not-contact")
    }

    func upload(_ csv: String, from file: String, to path: String, key: String) async throws {
        let response = try await api.send(
            "POST", "/api/v1/" + path, body: Array(csv.utf8),
            headers: [("Content-Type", "text/csv"), ("Idempotency-Key", key)], repeatedBy: ContinuousClock())
        guard response.status == 200 else {
            throw CommandFailure(.failed, "\(file) was refused: \(ApplyRun.reasons(response).joined(separator: "; "))")
        }
    }

    /// Creates or replaces the users with random passwords, and returns the content of `logins.json`.
    func createUsers(_ users: [Sample.User]) async throws -> JSONValue {
        var logins: [String: JSONValue] = [:]
        for user in users {
            let login: [String: JSONValue] = ["username": .text(user.id), "password": .text(Self.randomPassword())]
            let profile: [String: JSONValue] = [
                "name": .text(user.name), "roles": .list(user.roles.map { .text($0) }),
                "divisions": .list(user.divisions.map { .text($0) }),
            ]
            try await send("PUT", "users/" + ApplyRun.escaped(user.id), login.merging(profile) { first, _ in first })
            logins[user.id] = .object(login)
        }
        return .object(logins)
    }

    /// Returns 79 bits from the system's secure generator, as 16 characters that are hard to confuse.
    private static func randomPassword() -> String {
        String((0..<16).compactMap { _ in "abcdefghjkmnpqrstuvwxyz23456789".randomElement() })
    }

    @discardableResult
    func send(_ method: String, _ path: String, _ fields: [String: JSONValue]? = nil) async throws -> JSONValue {
        let response = try await api.send(
            method, "/api/v1/" + path, body: try fields.map { try JSONValue.object($0).json() },
            headers: method == "POST" ? [("Idempotency-Key", UUID().uuidString)] : [], repeatedBy: ContinuousClock())
        guard (200..<300).contains(response.status) else {
            let reasons = ApplyRun.reasons(response).joined(separator: "; ")
            throw CommandFailure(
                .failed, "The sample cannot be loaded: \(method) /api/v1/\(path) was refused: \(reasons)")
        }
        return (try? JSONValue(json: response.body)) ?? .null
    }
}
