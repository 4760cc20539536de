public import Primitives

/// How a queue stands now, as rules of other queues ask it (routing-semantics 4, `conditionalGroups`). What is nil is unknown.
public struct QueueMetrics: Sendable, Equatable, WireValue {
    public var waiting: UInt64?
    /// Of the running half-hour, from 0 to 1.
    public var serviceLevel: Double?
    /// Seconds that a new interaction of a medium would wait.
    public var expectedWait: [MediaType: Double] = [:]

    public init(waiting: UInt64? = nil, serviceLevel: Double? = nil, expectedWait: [MediaType: Double] = [:]) {
        self.waiting = waiting
        self.serviceLevel = serviceLevel
        self.expectedWait = expectedWait
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(optional: waiting)
        writer.write(optional: serviceLevel?.bitPattern)
        writer.writeCount(expectedWait.count)
        for (media, seconds) in expectedWait.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            writer.write(media)
            writer.write(seconds)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        waiting = try reader.readOptionalNumber()
        serviceLevel = try reader.readOptionalNumber().map { Double(bitPattern: $0) }
        for _ in 0..<(try reader.readCount(each: 9, limit: MediaType.allCases.count)) {
            let media = try reader.read(MediaType.self)
            expectedWait[media] = try reader.readDouble()
        }
    }
}

/// What a queue has heard of others: soft, asked when a rule needs it, and good for a moment.
struct OtherQueues: Sendable, Equatable {
    private struct Word: Sendable, Equatable {
        let metrics: QueueMetrics
        let heard: Instant
    }

    private var words: [QueueID: Word] = [:]
    private var askedAt: [QueueID: Instant] = [:]

    private static let freshness = Span.seconds(1)
    /// Who has not answered by then is unknown.
    static let patience = Span.seconds(2)

    mutating func hear(_ metrics: QueueMetrics, of queue: QueueID, at now: Instant) {
        words[queue] = Word(metrics: metrics, heard: now)
        askedAt[queue] = nil
    }

    /// nil: it has to be asked, or is being asked.
    mutating func metrics(of queue: QueueID, in context: DecisionContext) -> QueueMetrics? {
        let freshness = context.wordsAreInstant ? Span.zero : Self.freshness
        if let word = words[queue], word.heard + freshness >= context.now { return word.metrics }
        guard let since = askedAt[queue], since + Self.patience <= context.now else { return nil }
        hear(QueueMetrics(), of: queue, at: context.now)
        return QueueMetrics()
    }

    /// Whether an answer may still come.
    func areAsked(at now: Instant) -> Bool { askedAt.values.contains { $0 + Self.patience > now } }

    /// False where that is done already.
    mutating func startAsking(_ queue: QueueID, at now: Instant) -> Bool {
        guard askedAt[queue] == nil else { return false }
        askedAt[queue] = now
        return true
    }
}

/// What a customer may be told of the wait (routing-semantics 9), with an interval that holds for eight of ten.
public struct ExpectedWait: Sendable, Equatable, WireValue {  // wire: since=23
    public var seconds: Double
    public var low: Double
    public var high: Double

    public static let none = ExpectedWait(seconds: 0, low: 0, high: 0)

    public init(seconds: Double, low: Double, high: Double) {
        self.seconds = seconds
        self.low = low
        self.high = high
    }

    /// The wait until the `position`th of equal, independent ends, whose times have this mean and variation: a gamma
    /// distribution, its quantiles by Wilson and Hilferty (PNAS 17, 1931).
    init(position: Int, mean: Double, variation: Double) {
        seconds = Double(position) * mean
        let shape = Double(position) / max(variation * variation, 0.01)
        let (middle, step) = (1 - 1 / (9 * shape), 1.2816 / (3 * shape.squareRoot()))
        func quantile(_ root: Double) -> Double { max(0, root) * max(0, root) * max(0, root) }
        low = seconds * quantile(middle - step)
        high = seconds * quantile(middle + step)
    }
}
