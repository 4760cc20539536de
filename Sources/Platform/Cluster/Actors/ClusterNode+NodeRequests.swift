public import Primitives

/// Requests from one node to another, mainly for operators.
extension ClusterNode {
    /// How long a peer may take to reply.
    private static let timeout = TimeSpan.seconds(1)

    /// Returns the status of a node's replicas.
    /// - Throws: ``CallError`` if there is no connection, or no reply in time.
    public func shardReports(of peer: NodeID) async throws -> [ShardReport] {
        var reader = ByteReader(try await ask(.shards, of: peer))
        return try reader.readList(limit: settings.map.groupCount)
    }

    /// Asks a shard's leader to transfer its leadership.
    /// - Returns: false if the node does not lead the shard, or if the successor is not ready: it has no replica, does
    ///   not respond, or lags too far.
    /// - Throws: ``CallError`` if there is no connection, or no reply in time.
    public func transfer(_ shard: ShardID, from leader: NodeID, to successor: NodeID) async throws -> Bool {
        var reader = ByteReader(try await ask(.transfer(shard, to: successor), of: leader))
        return try reader.readFlag()
    }

    /// Returns a node's metrics.
    /// - Throws: ``CallError`` if there is no connection, or no reply in time; ``WireError`` if the reply cannot be
    ///   decoded.
    public func figures(of peer: NodeID) async throws -> NodeFigures {
        try NodeFigures(decoding: try await ask(.figures, of: peer))
    }

    /// Asks a node to delete everything on its disk except the current state of its shards.
    /// - Returns: whether the purge is complete. The caller repeats the same order until it is.
    /// - Throws: ``CallError`` if there is no connection, or no reply in time.
    public func purge(_ order: PurgeOrder, on peer: NodeID) async throws -> Bool {
        var reader = ByteReader(try await ask(.purge(order), of: peer))
        return try reader.readFlag()
    }

    /// Asks a node whether its shards have delivered all messages that were in flight at the first request with this
    /// number. Messages can contain data that entities have since erased. Those held for unreadable entities are left out.
    /// - Throws: ``CallError`` if there is no connection, or no reply in time.
    public func hasSettled(_ number: UInt64, on peer: NodeID) async throws -> Bool {
        var reader = ByteReader(try await ask(.settled(number), of: peer))
        return try reader.readFlag()
    }

    /// Makes a node store a note beside its machine's backups, if there are any. Returns false if that has failed.
    /// - Throws: ``CallError`` if there is no connection, or no reply in time.
    public func storeBesideBackups(_ note: [UInt8], on peer: NodeID) async throws -> Bool {
        var reader = ByteReader(try await ask(.backupNote(note), of: peer))
        return try reader.readFlag()
    }

    func ask(_ question: NodeRequest, of peer: NodeID) async throws -> [UInt8] {
        try await withCheckedThrowingContinuation { continuation in
            ask(question, of: peer) { continuation.resume(with: $0.mapError { $0 as any Error }) }
        }
    }

    func ask(
        _ question: NodeRequest, of peer: NodeID,
        complete: @escaping @Sendable (Result<[UInt8], CallError>) -> Void
    ) {
        if peer == id { return answer(question) { complete(.success($0)) } }
        let call = PendingCalls.Call(peer: peer, deadline: world.clock.now + Self.timeout) { result in
            complete(
                result.flatMap { answer in
                    guard case .bytes(let bytes) = answer else {
                        return .failure(.malformed("no answer to a question"))
                    }
                    return .success(bytes)
                })
        }
        guard let request = calls.begin(call) else { return complete(.failure(.notExecuted(.overloaded))) }
        let frame = Frame(.nodeCall, request: request, payload: question.encoded)
        if !send(frame, to: peer, on: .calls) { calls.end(request, .failure(.notExecuted(.notConnected))) }
    }

    private func answer(_ question: NodeRequest, _ respond: @escaping @Sendable ([UInt8]) -> Void) {
        var writer = ByteWriter()
        switch question {
        case .shards:
            world.log.report { reports in
                var writer = ByteWriter()
                writer.write(reports)
                respond(writer.bytes)
            }
        case .figures: figures { respond($0.encoded) }
        case .purge(let order): world.log.purge(order) { respond(Self.flag($0)) }
        case .settled(let number):
            let shards = shardsInOrder.filter { leader(of: $0.id) ?? id == id }
            settling.look(at: shards, number) { respond(Self.flag($0)) }
        case .heldMessages(let method, let tag):
            encodeHeldMessages(of: method, tag: tag, in: shardsInOrder[...], respond)
        case .archived(let page): read(page, respond)
        case .archivedByLeader(let page): readAsLeader(page, respond)
        case .softReceipt(let numbers, let sender): respond(softReceipt(for: numbers, from: sender).encoded)
        case .feedHeads: localFeedHeads { respond($0.encoded) }
        case .feed(let query): serve(query) { respond($0.encoded) }
        case .historyEntry(let shard, let entry, let isIdle): readHistory(entry, isIdle: isIdle, of: shard, respond)
        case .salvage(let shard, let part, let entries):
            salvage(entries, part: part, of: shard) { respond(Self.answer($0)) }
        case .remains(let shard, let part): reportRemains(of: part, in: shard, respond)
        case .gaps(let shard): readGaps(of: shard) { respond(Self.answer($0)) }
        case .archiveScan(let shard, let scan): read(scan, in: shard) { respond(Self.answer($0)) }
        case .progress(let shard):
            confirmDelivered(shard) { progress in
                var writer = ByteWriter()
                writer.write(progress)
                respond(writer.bytes)
            }
        case .archiveFile(let shard, let part, let offset): read(shard, part, offset, respond)
        case .directoryEntry(let entity):
            if let shard = directory[entity] { writer.write(shard.number) }
            respond(writer.bytes)
        case .pinUsedIDs(let shard): pinUsedIDs(of: shard) { respond(Self.flag($0)) }
        case .backupNote(let note): settings.storeBackupNote(note) { respond(Self.flag($0)) }
        case .map(let epoch):
            let map = map
            writer.write(map.epoch > epoch ? map : nil)
            respond(writer.bytes)
        case .transfer(let shard, let successor):
            guard shard.number < settings.map.groupCount else {
                writer.write(false)
                return respond(writer.bytes)
            }
            world.log.transfer(shard, to: successor) { respond(Self.flag($0)) }
        }
    }

    static func flag(_ flag: Bool) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(flag)
        return writer.bytes
    }

    /// Serves a request from a peer.
    func question(_ frame: Frame, from peer: NodeID) {
        do {
            answer(try NodeRequest(decoding: frame.payload)) { [self] bytes in
                let reply = Frame(
                    .reply, request: frame.request, payload: ReplyPayload.encode(.success(.bytes(bytes))))
                _ = send(reply, to: peer, on: .calls)
            }
        } catch {
            let reply = ReplyPayload.encode(.failure(.malformed(error.description)))
            _ = send(Frame(.reply, request: frame.request, payload: reply), to: peer, on: .calls)
        }
    }
}
