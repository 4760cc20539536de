import JSONDocuments
import OperatorCommands
import Primitives
import Routing

/// Files of a backup, and what their records hold once they are unsealed. The first byte says which.
///
/// States of conversations are among ``Records``.
enum Backups {
    static func read(_ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        guard let kind = bytes.first else { return }
        let rest = Array(bytes.dropFirst())
        switch kind % 6 {
        case 0: try file(.records, rest)
        case 1: try file(.keys, rest)
        case 2: try expectStable("document", rest) { try CentreChange.What(decoding: $0).encoded }
        case 3: try expectStable("customer", rest) { try Records.rewritten(CustomerState.self, $0) }
        case 4: try expectStable("keys", rest) { try CustomerKeys(decoding: $0).encoded }
        default:
            try expectStable("message", rest) { try PostedMessage(decoding: $0).encoded }
            try expectStable("journey or transcript", rest) { bytes in
                var (reader, writer) = (ByteReader(bytes), ByteWriter())
                writer.write(try reader.readList(Archived.self, limit: ProtocolLimits.archiveBatch))
                return writer.bytes
            }
        }
    }

    private static func file(_ kind: BackupFile.Kind, _ bytes: [UInt8]) throws(FuzzTarget.Finding) {
        let cut = Int(StableHash.of(bytes) % UInt64(max(1, bytes.count)))
        let (front, back) = (Array(bytes[..<cut]), Array(bytes[cut...]))
        let whole = try? records(kind, [bytes])
        guard whole == (try? records(kind, [front, back])) else {
            throw FuzzTarget.Finding(description: "read in two parts, a file is another")
        }
        if whole != nil, (try? records(kind, [front])) != nil {
            throw FuzzTarget.Finding(description: "the beginning of a file passes for all of it")
        }
    }

    private static func records(_ kind: BackupFile.Kind, _ parts: [[UInt8]]) throws -> [JSONValue] {
        var reader = BackupFile.Reader("backup", kind)
        let records = try parts.flatMap { try reader.take($0) }
        _ = try reader.finish()
        return records
    }
}
