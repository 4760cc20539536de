import Foundation

/// Content that a rebuilt mail lacks, because it could not be checked for card numbers.
/// The mail names it in a header field, which lasts through the spool and the folder of filtered mail.
package enum WithheldPart: Sendable, Hashable {
    /// The end of the body, or whatever the parser has not reached.
    case remainder
    case file(name: String)

    fileprivate static let field = "X-Tandem-Withheld"
    fileprivate static let limit = 20
    fileprivate static let nameLimit = 60
    fileprivate static let filePrefix = "file="

    static func fields(naming parts: [WithheldPart]) -> String {
        parts.prefix(limit).map { part in
            guard case .file(let name) = part else { return "\(field): remainder\r\n" }
            let end = String(name.unicodeScalars.suffix(nameLimit))
            return
                "\(field): \(filePrefix)\(end.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")\r\n"
        }.joined()
    }
}

extension ParsedMail {
    /// Without repeats.
    package var withheld: [WithheldPart] {
        var seen: Set<WithheldPart> = []
        return fields.values(WithheldPart.field.lowercased()).prefix(WithheldPart.limit).map { value in
            guard value.trimmed.hasPrefix(WithheldPart.filePrefix) else { return .remainder }
            let name = value.trimmed.dropFirst(WithheldPart.filePrefix.count).removingPercentEncoding ?? ""
            return .file(name: String(name.singleLine.unicodeScalars.suffix(WithheldPart.nameLimit)))
        }.filter { seen.insert($0).inserted }
    }
}
