/// The facts about a mailbox that decide who has written its mail.
package struct ReceivingMailbox: Sendable {
    /// Anyone can have an address there, so a mailbox at such a provider has no staff domain.
    static let publicDomains: Set = [
        "gmail.com", "googlemail.com", "outlook.com", "hotmail.com", "live.com", "yahoo.com", "aol.com", "icloud.com",
        "proton.me", "protonmail.com", "fastmail.com", "gmx.de", "gmx.net", "gmx.com", "web.de", "t-online.de",
        "orange.fr", "mail.ru", "yandex.ru", "qq.com", "163.com",
    ]

    /// Stands for a mailbox that was deleted.
    package static let unknown = ReceivingMailbox(addresses: []) { _ in false }

    /// Whether mail to a normalized address reaches the mailbox.
    let owns: @Sendable (String) -> Bool
    private let staffDomains: [String]

    /// - Parameter staffDomains: replace the domains of the addresses.
    package init(addresses: [String], staffDomains: [String] = [], owns: @escaping @Sendable (String) -> Bool) {
        self.owns = owns
        let usual = addresses.map(\.mailDomain).filter { !Self.publicDomains.contains($0) }
        self.staffDomains =
            staffDomains.isEmpty ? usual : staffDomains.compactMap { MailParty.normalized("a@\($0)")?.mailDomain }
    }

    /// Whether the address is the mailbox's, or that of a colleague or a system of the same organization.
    func isInternal(_ address: String) -> Bool {
        owns(address) || staffDomains.contains { $0.isRelatedDomain(address.mailDomain) }
    }

    /// Whether the address belongs neither to the mailbox's organization nor to that of a mail's writer.
    package func isOutsider(_ address: String, to writer: String) -> Bool {
        let domain = writer.mailDomain
        return !isInternal(address) && (Self.publicDomains.contains(domain) || domain != address.mailDomain)
    }
}

extension String {
    /// The part of an address after its last `@`.
    var mailDomain: String { String(split(separator: "@").last ?? "") }

    /// Whether the domains are equal, or one is below the other.
    func isRelatedDomain(_ other: String) -> Bool {
        self == other || (other.contains(".") && hasSuffix(".\(other)"))
            || (contains(".") && other.hasSuffix(".\(self)"))
    }
}
