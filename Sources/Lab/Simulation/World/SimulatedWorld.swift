internal import Cluster
#if canImport(Glibc)
    internal import Glibc
#endif
internal import Primitives

/// Virtual time, one source of randomness, one queue of events, one trace.
///
/// Proof for `@unchecked Sendable`: a world is made, run and dropped on one thread, and every entry point checks that
/// it is called on that thread.
final class SimulatedWorld: @unchecked Sendable {
    private let thread = pthread_self()
    private var queue = EventQueue()
    private var time: Instant
    private var generator: SeededRandom
    private var hash: UInt64 = 0
    private var lines: [String] = []
    private var eventCount: UInt64 = 0
    /// The last plaintext of each key. Checks read evicted conversations here, which takes no virtual time.
    var plaintexts: [[UInt8]: [UInt8]] = [:]

    /// Where virtual time begins.
    static let origin = Instant(microseconds: 1_760_000_000_000_000)

    /// Lines kept of the trace; the newest matter when a run fails.
    private let traceLimit: Int

    init(seed: UInt64, traceLimit: Int = 400) {
        self.traceLimit = traceLimit
        generator = SeededRandom(seed: seed)
        time = Self.origin
    }

    var now: Instant { checked { time } }
    var events: UInt64 { checked { eventCount } }
    var traceHash: UInt64 { checked { hash } }
    var trace: [String] { checked { lines } }

    func random<Result>(_ draw: (inout SeededRandom) -> Result) -> Result { checked { draw(&generator) } }
    func chance(_ perThousand: Int) -> Bool { random { $0.chance(perThousand) } }
    func span(_ range: ClosedRange<Int64>) -> TimeSpan { random { .microseconds($0.pick(range)) } }

    func shuffled<Element>(_ all: [Element]) -> [Element] {
        all.map { one in (random { $0.next() }, one) }.sorted { $0.0 < $1.0 }.map(\.1)
    }

    /// - Parameter life: the node that runs the work. The work is dropped if the node has crashed, and delayed while it
    ///   is paused.
    func after(_ delay: TimeSpan, in life: NodeLife? = nil, _ run: @escaping () -> Void) {
        checked { queue.schedule(at: time + max(.zero, delay), EventQueue.Work(life: life, run: run)) }
    }

    func at(_ instant: Instant, _ run: @escaping () -> Void) {
        checked { queue.schedule(at: max(time, instant), EventQueue.Work(life: nil, run: run)) }
    }

    /// Adds something that happened to the hash, and to the lines that a failure prints.
    func note(_ line: @autoclosure () -> String, _ values: UInt64..., keep: Bool = true) {
        checked {
            hash = StableHash.combine(hash, UInt64(bitPattern: time.microseconds))
            for value in values { hash = StableHash.combine(hash, value) }
            guard keep else { return }
            let line = line()
            hash = StableHash.combine(hash, StableHash.of(line))
            keepLine(line)
        }
    }

    /// Adds a trace line for a followed entity. It affects neither the run nor the hash.
    func show(_ line: String) { checked { keepLine(line) } }

    private func keepLine(_ line: String) {
        if lines.count == 2 * traceLimit { lines.removeFirst(traceLimit) }
        lines.append("\((time - Self.origin).seconds) \(line)")
    }

    /// Runs events until `isDone`, or until virtual time reaches `end`.
    func run(until end: Instant, _ isDone: () -> Bool) {
        while !isDone(), let event = checked({ queue.popFirst() }) {
            guard event.time <= end else {
                queue.schedule(at: event.time, event.work)
                time = end
                return
            }
            time = max(time, event.time)
            eventCount += 1
            if let life = event.work.life {
                guard life.isAlive else { continue }
                guard life.standsUntil <= time else {
                    queue.schedule(at: life.standsUntil, event.work)
                    continue
                }
            }
            event.work.run()
        }
    }

    /// Drops all pending events, and with them everything that they reference.
    func end() { checked { queue.removeAll() } }

    private func checked<Result>(_ body: () -> Result) -> Result {
        precondition(pthread_equal(thread, pthread_self()) != 0, "a simulated world stays on its thread")
        return body()
    }
}

/// The loop of one life of a node: what is queued dies with the life.
final class SimulatedLoop: EntityLoop, Sendable {
    let world: SimulatedWorld
    let life: NodeLife

    init(world: SimulatedWorld, life: NodeLife) {
        self.world = world
        self.life = life
    }

    var isCurrent: Bool { true }

    func execute(_ work: @escaping @Sendable () -> Void) { schedule(after: .microseconds(1), work) }

    func schedule(after delay: TimeSpan, _ work: @escaping @Sendable () -> Void) {
        world.after(delay, in: life, work)
    }
}
