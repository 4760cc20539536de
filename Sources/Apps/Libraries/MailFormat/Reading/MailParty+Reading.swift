import CGMime
import Foundation
import MailAddresses

extension MailParty {
    /// The longest path that SMTP allows.
    private static let addressLimit = 254

    /// The address as people read it, with its domain in Unicode.
    package var unicodeAddress: String { MailAddress(address)?.canonical ?? address }

    /// Whether it is an address such as `no-reply@example.com`.
    package var isUnattended: Bool {
        let local = address.prefix { $0 != "@" }.filter(\.isLetter)
        return local.contains("noreply") || local.contains("donotreply")
    }

    /// Returns the bare address in lower case with its domain in ASCII, or nil if mail cannot be sent to it.
    package static func normalized(_ text: String) -> String? {
        guard let address = MailAddress(text), address.canonical.utf8.count <= addressLimit else { return nil }
        func hasASCIIDomain(_ spelling: String) -> Bool { spelling.utf8.drop { $0 != 64 }.allSatisfy { $0 < 128 } }
        return hasASCIIDomain(address.canonical)
            ? address.canonical : address.otherSpellings.first(where: hasASCIIDomain)
    }

    /// Returns the usable addresses of a field, with the members of its groups.
    static func list(in value: String) -> [MailParty] {
        let colons = value.utf8.count { $0 == 58 }
        if colons <= ParserBudget.groupLimit, let list = internet_address_list_parse(nil, EncodedWords.repaired(value))
        {
            defer { g_object_unref(list) }
            let parties = members(of: list)
            if !parties.isEmpty { return parties }
        }
        // The syntax is broken, or the address is inside an encoded word.
        let text = EncodedWords.decode(value)
        let addresses = text.split { " <>,;:\"()".contains($0) }.filter { $0.contains("@") }
            .compactMap { normalized(String($0)) }
        let name = text.prefix { $0 != "<" }.filter { $0 != "\"" }.trimmed
        let hasName = addresses.count == 1 && !name.isEmpty && !name.contains("@")
        return addresses.map { MailParty(name: hasName ? name : nil, address: $0) }
    }

    private static func members(of list: UnsafeMutablePointer<InternetAddressList>) -> [MailParty] {
        (0..<internet_address_list_length(list)).flatMap { index -> [MailParty] in
            let entry = internet_address_list_get_address(list, index)
            if let group = as_group(entry) { return members(of: internet_address_group_get_members(group)) }
            guard let raw = internet_address_mailbox_get_addr(as_mailbox(entry)),
                let address = normalized(String(cString: raw))
            else { return [] }
            let name = internet_address_get_name(entry).map { String(cString: $0).singleLine }
            return [MailParty(name: name == "" ? nil : name, address: address)]
        }
    }
}
