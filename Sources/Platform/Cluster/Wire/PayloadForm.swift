internal import Consensus
internal import NodeLog
package import Primitives

/// The encodings in frames and in shards' log entries, for tools that handle bytes without a node. Decoding and
/// re-encoding a payload shows that both sides agree on its encoding.
package enum PayloadForm: CaseIterable, Sendable {
    case call, reply, stream, mark, raft, beat, snapshotPiece, snapshotAnswer, question, events, record
    /// Replies to node requests.
    case archivedEntry, archivePiece, streamProgress, feedReply

    /// The encoding that a frame of this type carries, or nil if another target defines it.
    package init?(_ type: FrameType) {
        switch type {
        case .call, .soft: self = .call
        case .reply: self = .reply
        case .stream: self = .stream
        case .streamMark: self = .mark
        case .raft: self = .raft
        case .beat, .beatAnswer: self = .beat
        case .snapshot: self = .snapshotPiece
        case .snapshotAnswer: self = .snapshotAnswer
        case .nodeCall: self = .question
        case .nodeReply: self = .events
        default: return nil
        }
    }

    /// - Throws: ``WireError`` if the bytes have another encoding.
    package func rewritten(_ bytes: [UInt8]) throws(WireError) -> [UInt8] {
        switch self {
        case .call:
            let payload = try CallPayload(decoding: bytes)
            var writer = ByteWriter()
            writer.write(payload.entity)
            writer.write(payload.key)
            writer.write(raw: payload.command)
            return writer.bytes
        case .reply: return ReplyPayload.encode(ReplyPayload.decode(bytes))
        case .stream: return try StreamPayload(decoding: bytes).encoded
        case .mark: return try MarkPayload(decoding: bytes).encoded
        case .raft: return try RaftPayload(decoding: bytes).encoded
        case .beat: return try BeatPayload(decoding: bytes).encoded
        case .snapshotPiece: return try SnapshotPiece(decoding: bytes).encoded
        case .snapshotAnswer: return try SnapshotAnswer(decoding: bytes).encoded
        case .question: return try NodeRequest(decoding: bytes).encoded
        case .events: return try EventBatch(decoding: bytes).encoded
        case .record: return try ShardRecord(decoding: bytes).encoded
        case .archivedEntry:
            var (reader, writer) = (ByteReader(bytes), ByteWriter())
            try ArchivedEntry(from: &reader).encode(into: &writer)
            return writer.bytes
        case .archivePiece: return try ArchivePiece(decoding: bytes).encoded
        case .feedReply: return try FeedReply(decoding: bytes).encoded
        case .streamProgress: return try StreamProgress(decoding: bytes).encoded
        }
    }
}
