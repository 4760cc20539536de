import Foundation
import Testing

/// What the files of `tandemctl backup` yield.
extension ProcessCluster {
    /// With what a customer's journey is sealed.
    func key(of customer: String, in path: String) throws -> Data {
        let line = try JSON.lines(of: contents(of: path)).first { $0["customer"]?.text == customer }
        let keys = try #require(line?["keys"]?.bytes)
        // The lasting key comes first, behind its length.
        try #require(keys.first == 32)
        return Data(keys.dropFirst().prefix(32))
    }

    /// As it stands there, or within base64.
    func backup(_ path: String, holdsAnyOf sought: [Data]) throws -> Bool {
        let text = try contents(of: path)
        let parts = try [text] + JSON.lines(of: text).compactMap { ($0["content"] ?? $0["keys"])?.bytes }
        return parts.contains { part in sought.contains { part.range(of: $0) != nil } }
    }
}
