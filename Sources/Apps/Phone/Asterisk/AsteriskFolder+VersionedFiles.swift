import AppCore
import Foundation
import TandemSDK

/// A JSON file in Asterisk's folder, which another release may have to read.
package protocol VersionedFile: Codable {
    /// Raise it for a change that an older release would misread. The decoder must still read all older versions.
    static var version: Int { get }
}

/// Versioned files, and the place for those that cannot be read.
extension AsteriskFolder {
    private struct Header: Codable {
        /// A file without one has version 1.
        let version: Int?
    }

    /// Adds the version to the content's own fields, so that a release that knows no versions reads the file too.
    private struct Labelled<Content: VersionedFile>: Encodable {
        let content: Content

        func encode(to encoder: any Encoder) throws {
            try content.encode(to: encoder)
            try Header(version: Content.version).encode(to: encoder)
        }
    }

    package func save(_ content: some VersionedFile, to part: Part, _ name: String) throws {
        try write(TandemJSON.encode(Labelled(content: content)), to: part, name)
    }

    package func load<Content: VersionedFile>(
        _ type: Content.Type, from part: Part, _ name: String
    ) -> Result<Content, UnreadableData> {
        Result {
            guard let bytes = read(part, name) else { throw UnreadableData(reason: "It cannot be opened.") }
            if let version = try TandemJSON.decode(Header.self, from: bytes).version, version > Content.version {
                throw UnreadableData(
                    reason: "It has version \(version), and this release reads nothing newer than \(Content.version).")
            }
            return try TandemJSON.decode(type, from: bytes)
        }.mapError { UnreadableData($0) }
    }

    /// Moves a file, and the audio files that belong to it, into a new folder under `unreadable`, and logs the cause.
    package func setAside(
        _ part: Part, _ name: String, withAudio audio: [String] = [], because cause: UnreadableData, log: FailureLog
    ) {
        let target = path(.unreadable, "\(name.prefix(60))-\(Signer.randomID().prefix(8))")
        do {
            try FileManager.default.createDirectory(atPath: target, withIntermediateDirectories: true)
            for (part, name) in [(part, name)] + audio.map({ (Part.recordings, $0) }) {
                try FileManager.default.moveItem(atPath: path(part, name), toPath: "\(target)/\(name)")
            }
            log.logger.error(
                "a file cannot be read and was set aside", metadata: ["file": "\(target)/\(name)", "error": "\(cause)"])
        } catch {
            // This removes the folder only if it is empty.
            rmdir(target)
            log.report("an unreadable file cannot be set aside", error, ["file": "\(path(part, name))"])
        }
    }
}
