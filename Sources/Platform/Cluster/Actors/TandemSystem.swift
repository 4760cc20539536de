public import Distributed
public import Primitives

/// The distributed actor system: routes each call by the shard map, and retries it where that is safe.
///
/// An ``EntityActor`` is activated on the calling node and sends commands from its methods. Any other actor, such as
/// ``Registry``, is a remote reference whose method takes the command as its argument. Either way only a command's
/// number and bytes travel: `RemoteCallTarget` is ignored, and no name from a peer reaches the Swift runtime.
public final class TandemSystem: DistributedActorSystem, Sendable {
    public typealias ActorID = EntityID
    /// Only commands and replies are serialized, and ``EntityCommand`` constrains those.
    public typealias SerializationRequirement = Any
    public typealias InvocationEncoder = CommandEncoder
    public typealias InvocationDecoder = CommandDecoder
    public typealias ResultHandler = ReplyHandler

    /// How long a call that was not executed is held and tried again.
    public static let holdTime = TimeSpan.seconds(1)

    /// Passes the id to ``assignID(_:)``, which Swift calls with the actor's type only.
    @TaskLocal private static var activating: EntityID?

    public let node: ClusterNode
    let executor: InlineExecutor
    private let port: any CallPort

    public convenience init(node: ClusterNode) { self.init(node: node, port: node, callers: nil) }

    /// - Parameter callers: the task executor of all callers, if there is only one and successful calls suspend.
    ///   The simulator passes its own, so that entering and leaving an actor are not events of the simulated world.
    package init(node: ClusterNode, port: any CallPort, callers: (any TaskExecutor)?) {
        self.node = node
        self.port = port
        executor = InlineExecutor(callers: callers)
    }

    /// Returns an actor for the entity, without contacting its shard.
    public func activate<Act: EntityActor>(_ id: EntityID, as type: Act.Type = Act.self) -> Act {
        Self.$activating.withValue(id) { Act(actorSystem: self) }
    }

    public func resolve<Act>(id: EntityID, as type: Act.Type) throws -> Act?
    where Act: DistributedActor, Act.ID == EntityID {
        guard let type = type as? any EntityActor.Type else { return nil }
        let actor: any EntityActor = activate(id, as: type)
        return actor as? Act
    }

    public func assignID<Act>(_ type: Act.Type) -> EntityID where Act: DistributedActor, Act.ID == EntityID {
        guard let id = Self.activating else { preconditionFailure("\(type) must be resolved by its id, not created") }
        return id
    }

    public func actorReady<Act>(_ actor: Act) where Act: DistributedActor, Act.ID == EntityID {}
    public func resignID(_ id: EntityID) {}
    public func makeInvocationEncoder() -> CommandEncoder { CommandEncoder() }

    public func remoteCall<Act, Err, Res>(
        on actor: Act, target: RemoteCallTarget, invocation: inout CommandEncoder, throwing: Err.Type,
        returning: Res.Type
    ) async throws -> Res
    where Act: DistributedActor, Act.ID == EntityID, Err: Error {
        guard let command = invocation.command else {
            throw CallError.malformed("a distributed method takes a command")
        }
        guard let reply = try await reply(to: command, from: actor.id) as? Res else { throw CallError.unexpectedReply }
        return reply
    }

    private func reply<Command: EntityCommand>(
        to command: Command, from entity: EntityID
    ) async throws -> any EntityMessage {
        try await perform(command, on: entity, returning: Command.Reply.self)
    }

    public func remoteCallVoid<Act, Err>(
        on actor: Act, target: RemoteCallTarget, invocation: inout CommandEncoder, throwing: Err.Type
    ) async throws where Act: DistributedActor, Act.ID == EntityID, Err: Error {
        throw CallError.malformed("a distributed method returns a reply")
    }

    /// Makes one call, with retries (``CallRetries``).
    func perform<Res: EntityMessage>(
        _ command: any EntityCommand, on entity: EntityID, returning: Res.Type
    ) async throws -> Res {
        try FormatUnavailable.check(command, in: node.format)
        var context = CallContext.current
        let end = node.world.clock.now + context.timeout
        var tries: CallRetries?
        while true {
            do { return try decode(try await once(command, entity, context)) } catch let error as CallError {
                var counted = tries ?? CallRetries(until: end, mayRepeat: command.isRepeatable || context.key != nil)
                let next = counted.next(after: error, at: node.world.clock.now)
                tries = counted
                switch next {
                case .again(let pause):
                    await wait(pause)
                    context.timeout = max(.milliseconds(1), end - node.world.clock.now)
                case .fail(let error): throw error
                }
            }
        }
    }

    private func once(
        _ command: any EntityCommand, _ entity: EntityID, _ context: CallContext
    ) async throws -> CallReply {
        try await withUnsafeThrowingContinuation { continuation in
            port.submit(command, to: entity, context: context) { result in
                continuation.resume(with: result.mapError { $0 as any Error })
            }
        }
    }

    private func decode<Res: EntityMessage>(_ answer: CallReply) throws -> Res {
        switch answer {
        case .typed(let message):
            guard let reply = message as? Res else { throw CallError.unexpectedReply }
            return reply
        case .bytes(let bytes):
            do { return try Res(decoding: bytes) } catch { throw CallError.malformed("\(error)") }
        }
    }

    /// Lists keys over all shards, as ``ClusterNode/keys(of:matching:after:limit:)`` does.
    public func keys(
        of kind: EntityKind, matching query: IndexQuery, after: String, limit: Int
    ) async throws -> [String] {
        try await node.keys(of: kind, matching: query, after: after, limit: limit, through: port)
    }

    /// Lists or counts, over all shards, the entities that have sort values. The caller checks each row of a page.
    /// - Parameter limit: the most rows to return, up to ``KeyList/limit``; 0 for a tally.
    /// - Throws: ``FormatUnavailable`` below format 24; ``CallError`` when a shard does not answer.
    public func rows(matching terms: IndexQuery, _ query: RowQuery, limit: Int) async throws -> RowList {
        guard node.format >= .v24 else { throw FormatUnavailable(required: .v24, current: node.format) }
        return try await node.rows(matching: terms, query, limit: limit, through: port)
    }

    /// Lists, over all shards, the entities that have a `listedCreation`, in the order ``RowOrder/byRecency``.
    /// - Parameter limit: from 1 to ``KeyList/limit``.
    /// - Throws: ``FormatUnavailable`` below format 26; ``CallError`` when a shard does not answer.
    public func newest(
        of kinds: [EntityKind], matching terms: IndexQuery, after: IndexRow?, limit: Int
    ) async throws -> RowList {
        guard node.format >= .v26 else { throw FormatUnavailable(required: .v26, current: node.format) }
        return try await node.newest(of: kinds, matching: terms, after: after, limit: limit, through: port)
    }

    /// Sleeps on the node's clock.
    /// - Throws: `CancellationError` after the sleep, if the task was cancelled.
    public func sleep(for length: TimeSpan) async throws {
        await wait(length)
        try Task.checkCancellation()
    }

    /// Runs a call without an idempotency key, in the time left until `deadline` on the node's clock.
    /// A nil deadline leaves the current ``CallContext`` in place.
    public func call<Reply: Sendable>(until deadline: Instant?, _ call: () async throws -> Reply) async throws -> Reply
    {
        guard let left = deadline.map({ $0 - node.world.clock.now }) else { return try await call() }
        guard left > .zero else { throw CallError.notExecuted(.expired) }
        return try await CallContext.$current.withValue(CallContext(timeout: left)) { try await call() }
    }

    private func wait(_ length: TimeSpan) async {
        await withUnsafeContinuation { continuation in
            port.schedule(after: length) { continuation.resume() }
        }
    }
}

/// Takes the one argument of a distributed method as it is; bytes are made only when it leaves the node.
public struct CommandEncoder: DistributedTargetInvocationEncoder {
    public typealias SerializationRequirement = Any
    var command: (any EntityCommand)?

    public mutating func recordGenericSubstitution<T>(_ type: T.Type) throws {
        throw CallError.malformed("distributed methods are not generic")
    }

    public mutating func recordArgument<Value>(_ argument: RemoteCallArgument<Value>) throws {
        command = argument.value as? any EntityCommand
    }

    public mutating func recordReturnType<R>(_ type: R.Type) throws {}
    public mutating func recordErrorType<E: Error>(_ type: E.Type) throws {}
    public mutating func doneRecording() throws {}
}

/// Required by the protocol and never used: commands dispatch through the numeric method table.
public struct CommandDecoder: DistributedTargetInvocationDecoder {
    public typealias SerializationRequirement = Any
    public mutating func decodeGenericSubstitutions() throws -> [any Any.Type] { [] }
    public mutating func decodeNextArgument<Argument>() throws -> Argument {
        throw CallError.malformed("commands do not arrive by distributed targets")
    }
    public mutating func decodeErrorType() throws -> (any Any.Type)? { nil }
    public mutating func decodeReturnType() throws -> (any Any.Type)? { nil }
}

/// Required by the protocol and never used; see ``CommandDecoder``.
public struct ReplyHandler: DistributedTargetInvocationResultHandler {
    public typealias SerializationRequirement = Any
    public func onReturn<Success>(value: Success) async throws {}
    public func onReturnVoid() async throws {}
    public func onThrow<Err: Error>(error: Err) async throws {}
}
