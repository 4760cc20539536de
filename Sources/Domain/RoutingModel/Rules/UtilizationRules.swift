public import Primitives

/// The utilization settings of one document. A nil field keeps the inherited value (``Utilization``).
public struct UtilizationRules: Sendable, Equatable, WireValue {
    public struct Medium: Sendable, Equatable {
        public var maximum: Int?
        public var mayBeInterruptedBy: MediaSet?
        public var weight: Int?
        public var reserveAfter: TimeSpan?
        public var afterContactWorkBlocksAll: Bool?

        public init(
            maximum: Int? = nil, mayBeInterruptedBy: MediaSet? = nil, weight: Int? = nil, reserveAfter: TimeSpan? = nil,
            afterContactWorkBlocksAll: Bool? = nil
        ) {
            self.maximum = maximum
            self.mayBeInterruptedBy = mayBeInterruptedBy
            self.weight = weight
            self.reserveAfter = reserveAfter
            self.afterContactWorkBlocksAll = afterContactWorkBlocksAll
        }
    }

    /// The limits for interactions with one label, in addition to those of their medium.
    public struct Label: Sendable, Equatable {
        public var maximum: Int?
        /// Replaces the medium's weight.
        public var weight: Int?

        public init(maximum: Int? = nil, weight: Int? = nil) {
            self.maximum = maximum
            self.weight = weight
        }
    }

    public var mode: Utilization.Mode?
    public var capacity: Int?
    public var media: [MediaType: Medium]
    /// At most ``labelLimit`` in one document. An agent's rules combine two documents.
    public var labels: [String: Label]
    public var countsDirectCalls: Bool?

    public static let labelLimit = 100

    public init(
        mode: Utilization.Mode? = nil, capacity: Int? = nil, media: [MediaType: Medium] = [:],
        labels: [String: Label] = [:], countsDirectCalls: Bool? = nil
    ) {
        self.mode = mode
        self.capacity = capacity
        self.media = media
        self.labels = labels
        self.countsDirectCalls = countsDirectCalls
    }

    /// Creates rules that set only the maxima.
    public init(maximum: PerMedia) {
        let media = MediaType.allCases.map { ($0, Medium(maximum: maximum[$0])) }
        self.init(media: Dictionary(uniqueKeysWithValues: media))
    }

    /// Creates rules that set every field explicitly.
    public init(_ utilization: Utilization) {
        let media = MediaType.allCases.map { media in
            let medium = utilization[media]
            return (
                media,
                Medium(
                    maximum: medium.maximum, mayBeInterruptedBy: medium.mayBeInterruptedBy, weight: medium.weight,
                    reserveAfter: medium.reserveAfter, afterContactWorkBlocksAll: medium.afterContactWorkBlocksAll)
            )
        }
        self.init(
            mode: utilization.mode, capacity: utilization.capacity, media: Dictionary(uniqueKeysWithValues: media),
            labels: utilization.labels, countsDirectCalls: utilization.countsDirectCalls)
    }

    /// Returns `base`, overridden by these rules.
    package func over(_ base: UtilizationRules) -> UtilizationRules {
        let media = base.media.merging(media) { below, above in
            Medium(
                maximum: above.maximum ?? below.maximum,
                mayBeInterruptedBy: above.mayBeInterruptedBy ?? below.mayBeInterruptedBy,
                weight: above.weight ?? below.weight, reserveAfter: above.reserveAfter ?? below.reserveAfter,
                afterContactWorkBlocksAll: above.afterContactWorkBlocksAll ?? below.afterContactWorkBlocksAll)
        }
        return UtilizationRules(
            mode: mode ?? base.mode, capacity: capacity ?? base.capacity, media: media,
            labels: base.labels.merging(labels) { $1 },
            countsDirectCalls: countsDirectCalls ?? base.countsDirectCalls)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(mode)
        writer.write(count: capacity)
        writer.write(perMedia: media) { writer, medium in
            writer.write(count: medium.maximum)
            writer.write(medium.mayBeInterruptedBy)
            writer.write(count: medium.weight)
            writer.write(count: medium.reserveAfter.map { Int($0.microseconds) })
            writer.write(count: medium.afterContactWorkBlocksAll.map { $0 ? 1 : 0 })
        }
        writer.writeCount(labels.count)
        for (name, label) in labels.sorted(by: { $0.key < $1.key }) {
            writer.write(name)
            writer.write(count: label.maximum)
            writer.write(count: label.weight)
        }
        writer.write(count: countsDirectCalls.map { $0 ? 1 : 0 })
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        mode = try reader.readOptional()
        capacity = try reader.readCountOrNil()
        media = try reader.readPerMedia { (reader) throws(WireError) in
            Medium(
                maximum: try reader.readCountOrNil(), mayBeInterruptedBy: try reader.readOptional(),
                weight: try reader.readCountOrNil(),
                reserveAfter: try reader.readCountOrNil().map { TimeSpan(microseconds: Int64($0)) },
                afterContactWorkBlocksAll: try reader.readCountOrNil().map { $0 > 0 })
        }
        labels = [:]
        for _ in 0..<(try reader.readCount(each: 3)) {
            labels[try reader.readString()] = Label(
                maximum: try reader.readCountOrNil(), weight: try reader.readCountOrNil())
        }
        countsDirectCalls = try reader.readCountOrNil().map { $0 > 0 }
    }
}

extension ByteWriter {
    /// Writes an optional non-negative number as a varint.
    fileprivate mutating func write(count: Int?) { writeVariable(count.map { UInt64(clamping: $0) + 1 } ?? 0) }
}

extension ByteReader {
    fileprivate mutating func readCountOrNil() throws(WireError) -> Int? {
        let number = try readVariable()
        guard number <= UInt64(Int.max) else { throw .tooLong(Int.max) }
        return number == 0 ? nil : Int(number - 1)
    }
}
