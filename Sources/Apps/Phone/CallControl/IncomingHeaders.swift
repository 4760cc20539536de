import Foundation

/// The SIP headers of an incoming call that become attributes of its conversation.
package struct IncomingHeaders: Equatable, Sendable {
    package static let customLimit = 20
    package static let valueLimit = 256
    private static let standard = ["privacy", "diversion", "user-to-user"]

    package private(set) var attributes: [String: String] = [:]
    /// Whether the caller has asked to withhold the number, which the carrier may still assert (RFC 3323 and 3325).
    package private(set) var isWithheld = false

    /// Returns the names, in lower case, of the headers to read.
    package static func wanted(among names: [String]) -> [String] {
        var seen: Set<String> = []
        let names = names.map { $0.lowercased() }.filter { seen.insert($0).inserted }
        return standard.filter(names.contains)
            + names.filter { $0.wholeMatch(of: /x-[a-z0-9_-]{1,50}/) != nil }.prefix(customLimit)
    }

    /// - Parameter values: by the names from ``wanted(among:)``.
    /// - Parameter number: puts a number into international form.
    package init(_ values: [String: String], number: (String) -> String?) {
        for (name, value) in values {
            switch name {
            case "privacy":
                let kinds = value.lowercased().split { $0 == ";" || $0 == "," || $0 == " " }
                isWithheld = kinds.contains { ["id", "user", "header"].contains($0) }
                if isWithheld { attributes["callerWithheld"] = "true" }
            case "diversion": read(diversion: value, number: number)
            case "user-to-user": set("userToUser", Self.userToUser(value))
            default:
                let words = name.split { $0 == "-" || $0 == "_" }
                set("sip" + words.map { $0.prefix(1).uppercased() + $0.dropFirst() }.joined(), value)
            }
        }
    }

    private mutating func set(_ name: String, _ value: String?) {
        let scalars = (value ?? "").unicodeScalars.filter { $0.properties.generalCategory != .control }
        if !scalars.isEmpty { attributes[name] = String(String.UnicodeScalarView(scalars.prefix(Self.valueLimit))) }
    }

    /// The first entry is the latest diversion (RFC 5806).
    private mutating func read(diversion: String, number: (String) -> String?) {
        guard let entry = diversion.firstMatch(of: /(?i)(?:sips?|tel):([^@>;,]*)[^>,]*>?([^,]*)/) else { return }
        let parameters = diversion[entry.range].lowercased()
        set("diversionReason", parameters.firstMatch(of: /;\s*reason="?([a-z-]+)/).map { String($0.1) })
        guard parameters.firstMatch(of: /;\s*privacy="?(?:full|uri)/) == nil else { return }
        set("divertedFrom", number(String(entry.1).replacing(/%2[Bb]/, with: "+")))
    }

    /// Decodes hexadecimal data (RFC 7433) that is text, apart from the protocol discriminator of ISDN (RFC 7434).
    private static func userToUser(_ value: String) -> String {
        let parts = value.split(separator: ";").map { $0.trimmingCharacters(in: CharacterSet(charactersIn: " \"")) }
        let data = parts.first ?? ""
        let digits = data.compactMap(\.hexDigitValue)
        guard parts.contains(where: { $0.lowercased() == "encoding=hex" }), digits.count == data.count,
            digits.count.isMultiple(of: 2)
        else { return data }
        var bytes = stride(from: 0, to: digits.count, by: 2).map { UInt8(16 * digits[$0] + digits[$0 + 1]) }
        if bytes.first == 0 || bytes.first == 4 { bytes.removeFirst() }
        guard bytes.allSatisfy({ $0 >= 32 && $0 != 127 }) else { return data }
        return String(validating: bytes, as: UTF8.self) ?? data
    }
}
