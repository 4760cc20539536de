import CGMime
import Foundation

/// The fields of a mail's outermost header. Values are decoded on demand.
struct MailHeader: Codable, Sendable {
    /// A longer value keeps its start and its end, where `References` has the parent.
    private static let valueLimit = 16 << 10
    private static let repeatLimit = 100

    private var fields: [String: [Data]] = [:]
    /// The charset of the body, which raw 8-bit values usually share.
    var charset: String?

    init() {}

    init(of object: UnsafeMutablePointer<GMimeObject>) {
        let list = g_mime_object_get_header_list(object)
        for index in 0..<g_mime_header_list_get_count(list) {
            let field = g_mime_header_list_get_header_at(list, index)
            let name = String(cString: g_mime_header_get_name(field)).lowercased()
            guard count(of: name) < Self.repeatLimit, let raw = g_mime_header_get_raw_value(field) else { continue }
            let value = UnsafeRawBufferPointer(start: raw, count: strlen(raw))
            let half = Self.valueLimit / 2
            let isLong = value.count > Self.valueLimit
            var kept = isLong ? Array(value.prefix(half)) : Array(value)
            if isLong {
                while let last = kept.last, last > 127 { kept.removeLast() }
                kept += value.suffix(half).drop { $0 > 32 }
            }
            fields[name, default: []].append(Data(kept))
        }
    }

    func count(of name: String) -> Int { fields[name]?.count ?? 0 }

    /// Returns the unfolded values of a name in lower case, with their encoded words intact.
    func values(_ name: String) -> [String] {
        (fields[name] ?? []).map { decode(Array($0)) }
    }

    func decode(_ bytes: [UInt8]) -> String {
        let decoded = Charset.decode(bytes, as: charset?.lowercased().hasPrefix("utf") == true ? nil : charset)
        return (decoded.hasProblem ? Charset.decode(bytes, as: nil) : decoded).text.singleLine
    }

    func text(_ name: String) -> String? { values(name).first.map(EncodedWords.decode) }

    /// Returns the ids without angle brackets. A value that is one bare word counts as an id.
    static func ids(in value: String) -> [String] {
        guard value.contains("<") else { return value.isEmpty || value.contains(" ") ? [] : [value] }
        return value.split(separator: "<", omittingEmptySubsequences: false).dropFirst()
            .map { String($0.prefix { $0 != ">" }.filter { $0 != " " }) }.filter { !$0.isEmpty }
    }
}
