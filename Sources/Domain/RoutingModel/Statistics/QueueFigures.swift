public import Primitives

/// A queue's statistics by half-hour and medium (routing-semantics 10), and also by skill and wrap-up code.
///
/// They derive from the queue's log alone, so every replica has the same statistics.
public struct QueueFigures: Sendable, Equatable, WireValue {
    public struct Part: HalfHourFigures {
        public package(set) var media: [MediaType: ContactCounts] = [:]
        /// An interaction that requires several skills counts under each.
        public package(set) var skills = NamedCounts()
        /// Only ``ContactCounts/handled`` and the times.
        public internal(set) var codes = NamedCounts()
        /// By service line of this queue: the contacts that it refused while closed, as ``ContactCounts/offered``.
        public internal(set) var turnedAway = NamedCounts()

        public init() {}
    }

    public private(set) var halfHours = HalfHours<Part>()
    /// The recent handle times, from which waits are estimated.
    package private(set) var handling: [MediaType: RecentHandling] = [:]
    /// The accuracy of past wait estimates.
    public private(set) var calibrations: [MediaType: WaitEstimateCalibration] = [:]

    public static let shortAbandon = TimeSpan.seconds(5)

    public init() {}

    package mutating func count(
        _ media: MediaType, _ skills: [String], at time: Instant,
        _ change: (inout ContactCounts) -> Void
    ) {
        halfHours.change(at: time) { part in
            change(&part.media[media, default: ContactCounts()])
            for skill in skills { part.skills.change(skill, media, change) }
        }
    }

    package mutating func handled(_ work: HandledWork, at time: Instant) {
        count(work.media, work.skills, at: time) { $0.handled(work.times) }
        if let code = work.code {
            halfHours.change(at: time) { $0.codes.change(code, work.media) { $0.handled(work.times) } }
        }
        handling[work.media, default: RecentHandling()].add(work.times.total, at: time)
    }

    package mutating func ended(_ estimate: ExpectedWait, _ media: MediaType, after wait: TimeSpan) {
        calibrations[media, default: WaitEstimateCalibration()].ended(estimate, after: wait)
    }

    /// Counts a wrap-up code that came after the work was finished. With `before`, moves the work from that code.
    package mutating func coded(_ work: HandledWork, insteadOf before: String?, at time: Instant) {
        guard let code = work.code else { return }
        if let before {
            halfHours.changeNewest { $0.codes.moveOne(from: before, to: code, work.media) }
        } else {
            halfHours.change(at: time) { $0.codes.change(code, work.media) { $0.handled(work.times) } }
        }
    }

    /// Ends a wait under these skills alone, because the interaction no longer requires them.
    package mutating func drop(_ skills: [String], _ media: MediaType, at time: Instant) {
        halfHours.change(at: time) { part in
            for skill in skills { part.skills.change(skill, media) { $0.otherExits += 1 } }
        }
    }

    package mutating func turnAway(_ media: MediaType, from line: String, at time: Instant) {
        halfHours.change(at: time) { $0.turnedAway.change(line, media) { $0.offered += 1 } }
    }

    /// Counts a waiting interaction as offered under skills that were added to it.
    package mutating func asks(_ skills: some Sequence<String>, _ media: MediaType, at time: Instant) {
        halfHours.change(at: time) { part in
            for skill in skills { part.skills.change(skill, media) { $0.offered += 1 } }
        }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(halfHours)
        writer.writeCount(handling.count)
        for (media, recent) in handling.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            writer.write(media)
            writer.write(recent)
        }
        writer.writeCount(calibrations.count)
        for (media, waits) in calibrations.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            writer.write(media)
            writer.write(waits)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        halfHours = try reader.read()
        for _ in 0..<(try reader.readCount(each: 2, limit: MediaType.allCases.count)) {
            let media = try reader.read(MediaType.self)
            handling[media] = try reader.read()
        }
        for _ in 0..<(try reader.readCount(each: 20, limit: MediaType.allCases.count)) {
            let media = try reader.read(MediaType.self)
            calibrations[media] = try reader.read()
        }
    }
}

extension QueueFigures.Part {
    public func encode(into writer: inout ByteWriter) {
        writer.writeAddedField(isPresent: !turnedAway.counts.isEmpty, since: .v24)
        writer.writeCount(media.count)
        for (media, counts) in media.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
            writer.write(media)
            writer.write(counts)
        }
        writer.write(skills)
        writer.write(codes)
        if !turnedAway.counts.isEmpty { writer.write(turnedAway) }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let hasTurnedAway = try reader.readAddedField(of: "queue statistics")
        for _ in 0..<(try reader.readCount(each: 16, limit: MediaType.allCases.count)) {
            let media = try reader.read(MediaType.self)
            self.media[media] = try reader.read()
        }
        skills = try reader.read()
        codes = try reader.read()
        if hasTurnedAway { turnedAway = try reader.read() }
    }
}

/// An interaction that an agent has finished, including after-contact work.
public struct HandledWork: Sendable, Equatable, WireValue {
    public var media: MediaType
    public var times: ContactTimes
    /// The skills that it required, including dropped ones.
    public var skills: [String]
    /// Nil if no wrap-up code was required, or none has come yet.
    public var code: String?

    public init(_ media: MediaType, _ times: ContactTimes, skills: [String] = [], code: String? = nil) {
        self.media = media
        self.times = times
        self.skills = skills
        self.code = code
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(media)
        writer.write(times)
        writer.write(skills)
        writer.write(code)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        media = try reader.read()
        times = try reader.read()
        skills = try reader.readList(limit: RoutingRequest.skillLimit)
        code = try reader.readOptional()
    }
}
