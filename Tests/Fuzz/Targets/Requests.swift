import ContactCentre
import HTTPAPI
import Primitives

/// Requests of clients, up to their route: a line with method and target, a line with the value of a header field, and the body.
enum Requests {
    static func read(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        let lines = bytes.split(separator: UInt8(ascii: "\n"), maxSplits: 2, omittingEmptySubsequences: false)
        guard lines.count == 3 else { return }
        let words = String(decoding: lines[0], as: UTF8.self).split(separator: " ", maxSplits: 1)
        guard words.count == 2 else { return }
        RequestForm.read(
            method: String(words[0]), target: String(words[1]), header: String(decoding: lines[1], as: UTF8.self),
            body: Array(lines[2]))
        try expectStable("place in a backup", Array(lines[2])) { try BackupPlace(decoding: $0).encoded }
    }
}
