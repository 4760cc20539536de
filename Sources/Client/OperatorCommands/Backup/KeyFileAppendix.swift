import APIClient
import Foundation
import JSONDocuments
import NodeIO

/// The part of the key file from which a restore repeats the erasures, redactions and revocations since its backup.
struct KeyFileAppendix {
    private(set) var digests = ErasureDigests()
    private(set) var redactions = KeptRedactions()
    private(set) var revocations = KeptRevocations()

    var records: [JSONValue] { digests.records + redactions.records + revocations.records }

    /// Takes a line of the key file.
    mutating func take(_ line: JSONValue) {
        digests.take(line)
        redactions.take(line)
        revocations.take(line)
    }

    /// Adds what a node has recorded in the folder of this file since its last key file.
    /// - Returns: the paths of the notes.
    @discardableResult
    mutating func takeNotes(beside file: String) throws -> [String] {
        let folder = URL(fileURLWithPath: file).deletingLastPathComponent().path
        let notes: [String: [UInt8]]
        do { notes = try BackupNotes(in: folder).all() } catch {
            throw CommandFailure(.failed, "The newest redactions and revocations in \(folder) cannot be read: \(error)")
        }
        for (path, note) in notes {
            for line in note.split(separator: UInt8(ascii: "\n")) {
                let record = try? JSONValue(json: Array(line))
                if let record, record["kind"]?.shown == KeptRedactions.field {
                    redactions.add(record)
                } else if let record, record[KeptRevocations.field] != nil {
                    revocations.take(record)
                } else {
                    throw CommandFailure(
                        .failed, "\(path) is damaged. Use another machine's copy, or delete it to go on without it.")
                }
            }
        }
        return Array(notes.keys)
    }

    /// Adds what the installation has now.
    /// - Parameter time: the cluster's, from before this call.
    /// - Returns: why the applications' part cannot be read.
    mutating func download(from client: APIClient, at time: String?) async throws -> String? {
        var obstacle = try await digests.download(from: client)
        if obstacle == nil { obstacle = try await revocations.download(from: client) }
        if obstacle == nil { digests.knownAt = time }
        try await redactions.download(from: client)
        return obstacle
    }
}
