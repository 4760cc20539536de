import Cryptography
import Foundation
import HTTPAPI
public import Logging
public import NodeIO
import Primitives
import ServerRuntime

/// The certificates and keys that the configuration names, loaded and verified. ``watcher`` keeps them current.
public struct Credentials: Sendable {
    let links: Reloadable<VerifiedContext>
    let https: HTTPSCertificate?
    let verifier: TokenVerifier
    let watcher: CredentialWatcher
    /// Present only in development: signs the tokens that are printed at the start.
    let developmentKey: TokenKey?

    /// The current context for connections to other nodes.
    var cluster: TLSContext { links.current.context }

    /// Reads files only: an identity provider that is down must not keep a node from starting.
    /// - Throws: ``Failure``.
    public init(_ configuration: NodeConfiguration, logger: Logger) throws {
        let (http, tokens) = (configuration.http, configuration.tokens)
        do {
            links = try Self.links(configuration, logger: logger)
            if let certificate = http.certificate, let key = http.key {
                https = try HTTPSCertificate(
                    section: "http", certificate: certificate, key: key, minimum: http.minimumTLS, logger: logger)
            } else {
                https = nil
            }
            let ownKeys = try tokens.jwks.map { try Reloadable("tokens.jwks", keySetFile: $0, logger: logger) }
            var watched: [(any WatchedCredential)?] = [links, https?.files, ownKeys]
            var providers: [TokenVerifier.Provider] = []
            for provider in tokens.providers {
                try Self.check(provider)
                let keys = try Self.keys(of: provider, logger: logger)
                providers.append((provider.issuer, keys))
                watched.append(keys)
            }
            verifier = TokenVerifier(ownKeys: ownKeys, providers: providers, leeway: tokens.leeway)
            watcher = CredentialWatcher(watched.compactMap(\.self), logger: logger)
            developmentKey = try tokens.developmentKey.map { try TokenKey(file: $0) }
        } catch {
            throw Failure(
                "\(error)\nThe node did not start; nothing was changed. `tandemctl certs` makes certificates and keys.",
                code: 2)
        }
    }

    private static func links(_ configuration: NodeConfiguration, logger: Logger) throws -> Reloadable<VerifiedContext>
    {
        let (tls, node) = (configuration.tls, configuration.node)
        return try Reloadable("tls", files: [tls.authority, tls.certificate, tls.key], logger: logger) {
            let context = try TLSContext.cluster(
                configuration.cluster, authorityFile: tls.authority, certificateFile: tls.certificate, keyFile: tls.key)
            guard context.identity?.node == node else {
                throw TLSError.configuration("the certificate '\(tls.certificate)' is not for node '\(node)'")
            }
            return try VerifiedContext(context, file: tls.certificate)
        }
    }

    private static func check(_ provider: NodeConfiguration.IdentityProvider) throws {
        let roles = APIServer.roleNames
        if let unknown = provider.issuer.mapping.roles?.keys.filter({ !roles.contains($0) }).min() {
            let known = roles.joined(separator: ", ")
            throw Failure("\(provider.setting).roles: '\(unknown)' is not a role; the roles are \(known)", code: 2)
        }
        guard let authority = provider.authority else { return }
        do { _ = try TLSContext.client(authorityFile: authority) } catch {
            throw Failure("\(provider.setting).authority: \(error)", code: 2)
        }
    }

    private static func keys(
        of provider: NodeConfiguration.IdentityProvider, logger: Logger
    ) throws -> any KeySource & WatchedCredential {
        switch provider.keys {
        case .file(let file): try Reloadable("\(provider.setting).jwks", keySetFile: file, logger: logger)
        case .url(let url), .discovery(let url): RemoteKeySet(url, of: provider, logger: logger)
        }
    }

    /// Returns a token of each role for trying out the API, with an expiry time.
    func developmentTokens(now: Instant) throws -> [(role: String, token: String)] {
        guard let developmentKey else { return [] }
        return try ["admin", "supervisor", "integration", "reporting", "compliance", "rulesAuthor", "channel"].map {
            role in
            let claims = TokenClaims(
                subject: role, roles: [role], divisions: ["*"], expires: now + .seconds(30 * 86_400))
            return (role, try developmentKey.sign(claims))
        }
    }
}

/// The reason why the program exits, with its exit code.
public struct Failure: Error, CustomStringConvertible {
    public let description: String
    public let code: Int32

    public init(_ description: String, code: Int32) {
        self.description = description
        self.code = code
    }
}

/// The text of a file, or nil when it cannot be read.
func readText(_ path: String) -> String? {
    guard let data = FileManager.default.contents(atPath: path) else { return nil }
    return String(data: data, encoding: .utf8)
}
