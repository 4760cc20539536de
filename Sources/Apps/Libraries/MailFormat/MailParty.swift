/// A sender or recipient in a header.
package struct MailParty: Codable, Sendable, Hashable {
    package let name: String?
    package let address: String

    package init(name: String? = nil, address: String) {
        self.name = name
        self.address = address
    }
}
