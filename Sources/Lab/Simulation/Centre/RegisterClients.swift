internal import Cluster
internal import Linearizability
internal import NodeLog
internal import Primitives

/// Clients that read and write registers on several shards, and record each reply with its times. This checks guarantee
/// 5 (each register behaves as if its commands ran one after another) and guarantee 6, since a write that takes effect
/// twice shows in the versions.
///
/// Half of the writes carry a key and are retried until they get a reply. The others are tried once, so that refusals
/// are observed as they are decided.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class RegisterClients: @unchecked Sendable {
    private typealias Operation = TimedOperation<VersionedRegister>

    private static let clients = 3
    private static let registers = 4
    private static let burstLength = 8

    private let calls: ClientCalls
    private let world: SimulatedWorld
    private var operations: [[Operation]]
    /// The version of each register as its clients last read it.
    private var heard: [Int]
    private var writes = 0
    /// The values that a register has certainly archived, and those that it may have archived.
    private var kept: [Set<Int>]
    private var tried: [Set<Int>]
    /// The number of registers whose check reached its work limit.
    private(set) var undecided = 0
    /// No operation starts after this time.
    private var end: Instant?

    init(calls: ClientCalls, world: SimulatedWorld) {
        self.calls = calls
        self.world = world
        operations = Array(repeating: [], count: Self.registers)
        heard = Array(repeating: 0, count: Self.registers)
        kept = Array(repeating: [], count: Self.registers)
        tried = kept
    }

    /// Begins to read and write.
    func open(until end: Instant) {
        self.end = end
        for client in 1...Self.clients { pause(client) }
    }

    private func pause(_ client: Int) {
        world.after(world.span(50_000...1_200_000)) { [self] in
            guard isOpen else { return }
            act(on: any()) { [self] _ in pause(client) }
        }
    }

    private var isOpen: Bool { end.map { world.now < $0 } ?? false && !calls.isClosed }

    private func any() -> Int { world.random { Int($0.pick(0...Int64(Self.registers - 1))) } }

    /// Runs back-to-back operations on one register, so that there is always an uncommitted write that others could see
    /// too early.
    func burst() {
        let register = any()
        for _ in 1...Self.clients { rush(register, Self.burstLength) }
    }

    private func rush(_ register: Int, _ left: Int) {
        guard left > 0, isOpen else { return }
        world.after(world.span(200...5_000)) { [self] in
            act(on: register) { [self] isAnswered in if isAnswered { rush(register, left - 1) } }
        }
    }

    /// - Parameter next: receives whether there was a reply.
    private func act(on register: Int, then next: @escaping @Sendable (Bool) -> Void) {
        let choice = world.random { $0.pick(0...99) }
        if choice < 40 { return read(register, then: next) }
        writes += 1
        let version = heard[register]
        let isConditional = choice >= 70
        let isKept = !isConditional && writes % 3 != 0
        let command: RegisterCommand =
            isConditional
            ? .writeIf(version: UInt64(version), bytes(writes)) : isKept ? .keep(bytes(writes)) : .write(bytes(writes))
        let input: VersionedRegister.Input = isConditional ? .writeIf(version: version, writes) : .write(writes)
        let place = begin(input, register)
        let entity = entity(register)
        let number = writes
        if isKept { tried[register].insert(number) }
        let answered: @Sendable (RegisterReply?) -> Void = { [self] reply in
            if let reply { complete(place, register, reply) }
            if reply != nil, isKept { kept[register].insert(number) }
            next(reply != nil)
        }
        if choice % 2 == 0 {
            return calls.call(command, on: entity, key: "register \(writes)", answered: answered)
        }
        calls.attempt(command, on: entity, key: nil) { [self] outcome in
            switch outcome {
            case .answered(let reply): answered(reply)
            case .refused, .notExecuted:
                operations[register][place].invoked = .max
                answered(nil)
            case .unknown: answered(nil)
            }
        }
    }

    private func read(_ register: Int, then next: @escaping @Sendable (Bool) -> Void) {
        let invoked = world.now.microseconds
        calls.attempt(RegisterCommand.read, on: entity(register), key: nil) { [self] outcome in
            guard case .answered(let reply) = outcome else { return next(false) }
            let place = begin(.read, register)
            operations[register][place].invoked = invoked
            complete(place, register, reply)
            next(true)
        }
    }

    private func begin(_ input: VersionedRegister.Input, _ register: Int) -> Int {
        operations[register].append(Operation(input, nil, invoked: world.now.microseconds, completed: nil))
        return operations[register].count - 1
    }

    private func complete(_ place: Int, _ register: Int, _ reply: RegisterReply) {
        operations[register][place].completed = world.now.microseconds
        switch reply {
        case .value(let value, let version):
            operations[register][place].output = .value(number(value), version: Int(version))
            heard[register] = Int(version)
        case .written(let version):
            operations[register][place].output = .written(version: Int(version))
            heard[register] = Int(version)
        case .mismatch(let version):
            operations[register][place].output = .mismatch
            heard[register] = Int(version)
        }
    }

    private func entity(_ register: Int) -> EntityID { EntityID(.register, "r\(register + 1)") }

    private func bytes(_ number: Int) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(UInt64(number))
        return writer.bytes
    }

    private func number(_ bytes: [UInt8]) -> Int {
        var reader = ByteReader(bytes)
        return (try? reader.read(UInt64.self)).map { Int($0) } ?? 0
    }

    /// The checks of the registers' archives.
    var judges: [ArchiveChecker.Judge] {
        (0..<Self.registers).map { register in
            .init(entity: entity(register)) { [self] entries in
                // An entry that cannot be decoded counts as a value that was never written.
                trouble(
                    entries.map { (try? RegisterEvent(decoding: $0.content)).map { number($0.value) } ?? 0 }, register)
            }
        }
    }

    private func trouble(_ values: [Int], _ register: Int) -> String? {
        let found = Set(values)
        if found.count < values.count { return "something is there twice" }
        if let lost = kept[register].subtracting(found).min() { return "value \(lost) is lost" }
        return found.subtracting(tried[register]).min().map { "value \($0) was never written" }
    }

    /// Describes the first replies that no order of the calls explains.
    func firstViolation() -> String? {
        let model = VersionedRegister()
        for (register, all) in operations.enumerated() {
            let made = Self.withKnownOutcomes(all)
            let last: Int
            switch Linearizability.check(model, operations: made) {
            case .linearizable: continue
            case .undecided:
                undecided += 1
                continue
            case .violated(let place): last = place
            }
            let evidence = Linearizability.evidence(model, of: made, upTo: last).map { words(made[$0]) }
            return "promise 5: no order of its calls explains what r\(register + 1) answered: "
                + evidence.joined(separator: "; ")
        }
        return nil
    }

    /// Returns the operations, and completes those without a reply from what reads reveal: a value that was read was
    /// written with the version that was read, before the read returned.
    private static func withKnownOutcomes(_ all: [Operation]) -> [Operation] {
        var seen: [Int: (version: Int?, by: Int64)] = [:]
        for operation in all {
            guard case .value(let value, let version) = operation.output, let completed = operation.completed else {
                continue
            }
            seen[value] = (version, min(completed, seen[value]?.by ?? .max))
        }
        // Drop the operations that certainly had no effect.
        return all.filter { $0.invoked != .max }.map { operation in
            guard operation.completed == nil, let found = operation.input.written.flatMap({ seen[$0] }) else {
                return operation
            }
            return Operation(
                operation.input, .written(version: found.version), invoked: operation.invoked, completed: found.by)
        }
    }

    private func words(_ operation: Operation) -> String {
        let answer = operation.output.map { "\($0)" } ?? "unknown"
        let times = [operation.invoked, operation.completed].map { time in
            time.map { "\((Instant(microseconds: $0) - SimulatedWorld.origin).seconds)" } ?? "?"
        }
        return "\(operation.input) at \(times[0]) answered \(answer) at \(times[1])"
    }
}

extension VersionedRegister.Input {
    /// The value that it writes, if it does.
    fileprivate var written: Int? {
        switch self {
        case .write(let value), .writeIf(_, let value), .compareAndSet(_, let value): value
        case .read: nil
        }
    }
}
