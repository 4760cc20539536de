import Foundation
import Testing

/// What the files of `tandemctl backup` yield.
extension ProcessCluster {
    /// With what a customer's journey is sealed, or an anonymous conversation in a backup.
    func key(of holder: String, in path: String) throws -> Data {
        let line = try JSON.lines(of: contents(of: path)).first {
            ($0["customer"] ?? $0["conversation"])?.text == holder
        }
        let keys = try #require(line?["keys"]?.bytes)
        // The lasting key comes first, behind its length.
        try #require(keys.first == 32)
        return Data(keys.dropFirst().prefix(32))
    }

    /// With what the one message of an anonymous conversation is sealed.
    func transcriptKey(of conversation: String, in path: String, openedBy key: Data) throws -> Data {
        let lines = try JSON.lines(of: contents(of: path))
        let line = lines.first { $0["kind"] == "conversation" && $0["id"]?.text == conversation }
        let state = try Self.open(try #require(line?["content"]?.bytes), with: key)
        // Three parts that it does not have, the one that it has, the length of the key; behind that the count.
        let rest = state[try #require(state.range(of: Data([0, 0, 0, 1, 32]))).upperBound...]
        try #require(rest.dropFirst(32).first == 1)
        return Data(rest.prefix(32))
    }

    /// AES-GCM without a look at its proof: a counter that begins at 2, behind the nonce (NIST SP 800-38D, 7.1).
    private static func open(_ sealed: Data, with key: Data) throws -> Data {
        func hex(_ bytes: Data) -> String { bytes.map { String(format: "%02x", $0) }.joined() }
        let (process, input, output) = (Process(), Pipe(), Pipe())
        process.executableURL = URL(filePath: "/usr/bin/openssl")
        process.arguments = ["enc", "-d", "-aes-256-ctr", "-K", hex(key), "-iv", hex(sealed.prefix(12)) + "00000002"]
        (process.standardInput, process.standardOutput) = (input, output)
        try process.run()
        try input.fileHandleForWriting.write(contentsOf: sealed.dropFirst(12).dropLast(16))
        try input.fileHandleForWriting.close()
        return try #require(try output.fileHandleForReading.readToEnd())
    }

    /// As it stands there, or within base64.
    func backup(_ path: String, holdsAnyOf sought: [Data]) throws -> Bool {
        let text = try contents(of: path)
        let parts = try [text] + JSON.lines(of: text).compactMap { ($0["content"] ?? $0["keys"])?.bytes }
        return parts.contains { part in sought.contains { part.range(of: $0) != nil } }
    }
}
