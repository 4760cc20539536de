import AllFeatures
import AppCore
import Cryptography
import Foundation
import JSONDocuments
import Logging
import Primitives

/// All features in this process, with PostgreSQL and a node as children. Nothing listens for their requests.
struct Installation: Sendable {
    static let host = "tandem.test"
    /// Tokens outlast every move of the test clock.
    private static let tokenExpiry = Date() + 10 * 365 * 86_400

    let services: Services
    let dispatcher: Dispatcher
    private let key: TokenKey

    /// Starts everything, and stops it when `body` returns.
    static func run(_ body: (Installation) async throws -> Void) async throws {
        var logger = Logger(label: "tandem-apps")
        logger.logLevel = .error
        try await withTemporaryFolder { folder in
            try await TestNode.run(in: folder) { node in
                let key = try TokenKey(file: node.path("tokens.key"))
                let instance = try AppInstance(
                    settings(node), features: AllFeatures.list, hasTestClock: true, logger: logger)
                try await instance.run { registry, services in
                    let dispatcher = Dispatcher(registry, services: services)
                    try await body(Installation(services: services, dispatcher: dispatcher, key: key))
                }
            }
        }
    }

    func token(subject: String, roles: [String], divisions: [String]) throws -> String {
        let expires = Instant(microseconds: Int64(Self.tokenExpiry.timeIntervalSince1970) * 1_000_000)
        return try key.sign(TokenClaims(subject: subject, roles: roles, divisions: divisions, expires: expires))
    }

    private static func settings(_ node: TestNode) throws -> Settings {
        try Settings(json: [
            "publicUrl": .text("http://\(host)"), "cluster": ["nodes": [.text(node.url)]],
            "keys": [
                "signing": node.file("tokens.key"), "jwks": node.file("jwks.json"), "secret": node.file("secret"),
            ],
            "database": ["directory": node.file("postgres")], "files": ["directory": node.file("files")],
        ])
    }
}
