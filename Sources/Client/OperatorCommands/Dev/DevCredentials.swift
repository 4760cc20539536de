import Cryptography
import Foundation
package import Primitives

/// Creates and renews the certificates, the signing key and the bearer tokens of a development stack.
package struct DevCredentials: Sendable {
    private let layout: DevLayout
    private let certificateDays: Int
    private let tokenDays: Int

    /// - Parameter testClock: makes everything last 20 years, so that tests can move the clock.
    package init(layout: DevLayout, testClock: Bool) {
        self.layout = layout
        certificateDays = testClock ? CertificateAuthority.longestValidityDays : 730
        tokenDays = testClock ? CertificateAuthority.longestValidityDays : 30
    }

    /// Creates what is missing, and replaces certificates with less than half of their lifetime left.
    ///
    /// Never replaces the signing key, so tokens and sessions stay valid.
    package func prepare(now: Instant) throws {
        let folder = layout.certificates
        try FileManager.default.createDirectory(
            atPath: folder.path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        try prepareSigningKey()
        // A minute ago, in case the system clock is stepped back.
        let notBefore = now + .seconds(-60)
        if !isCurrent(folder.authority, key: folder.authorityKey, now: now) {
            // The nodes' certificates go first, so that an interrupted renewal leaves none from the old authority.
            for file in layout.nodeNames.map(folder.certificate) + [folder.authority, folder.authorityKey] {
                unlink(file)
            }
            _ = try CertificateAuthority.create(
                cluster: DevLayout.clusterName, certificateFile: folder.authority, keyFile: folder.authorityKey,
                notBefore: notBefore, validityDays: CertificateAuthority.longestValidityDays)
        }
        let authority = try CertificateAuthority(certificateFile: folder.authority, keyFile: folder.authorityKey)
        for name in layout.nodeNames {
            let (file, key) = (folder.certificate(of: name), folder.key(of: name))
            guard !isCurrent(file, key: key, now: now),
                let identity = NodeIdentity(cluster: DevLayout.clusterName, node: NodeID(name))
            else { continue }
            let issued = try authority.issue(
                identity, hosts: ["127.0.0.1", "localhost"], notBefore: notBefore, validityDays: certificateDays)
            unlink(file)
            unlink(key)
            try issued.write(certificateFile: file, keyFile: key)
        }
    }

    /// Replaces `tokens.json`.
    package func writeTokens(_ plan: TokenPlan, now: Instant) throws {
        try plan.write(to: layout.tokensFile, key: try signingKey(), expires: now + Self.days(tokenDays))
    }

    /// Returns the token that loads the sample and raises the version floor.
    func loaderToken(now: Instant) throws -> String {
        try signingKey().sign(
            TokenClaims(
                subject: "sample", roles: ["admin", "integration"], divisions: [TokenPlan.allDivisions],
                expires: now + Self.days(tokenDays)))
    }

    private func signingKey() throws -> TokenKey { try TokenKey(file: layout.certificates.tokenKey) }

    private func prepareSigningKey() throws {
        let folder = layout.certificates
        if !FileManager.default.fileExists(atPath: folder.tokenKey) {
            unlink(folder.publicKeys)
            _ = try TokenKey.create(file: folder.tokenKey)
        }
        if !FileManager.default.fileExists(atPath: folder.publicKeys) {
            try signingKey().publicKeySet().write(toFile: folder.publicKeys, atomically: true, encoding: .utf8)
        }
    }

    private func isCurrent(_ certificate: String, key: String, now: Instant) -> Bool {
        guard FileManager.default.fileExists(atPath: key), let details = try? CertificateDetails(file: certificate)
        else { return false }
        return details.notBefore <= now && now + Self.days(certificateDays / 2) < details.notAfter
    }

    private static func days(_ count: Int) -> TimeSpan { .seconds(Int64(count) * 86_400) }
}
