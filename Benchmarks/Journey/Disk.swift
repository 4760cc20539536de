import ArgumentParser
import Foundation
import NodeIO
import NodeLog
import Primitives
import Routing
import Cryptography

/// What happened with many customers, on one node's disk: written, merged, and read again.
struct Disk: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Measures the archive of journeys on the disk of one node.",
        discussion: """
            Ten events of each contact, in the order of time, through the code that a node's snapshot thread runs: parts of 256 KiB, each \
            synced, merged as they come. Two of the ten were told from outside: what they say is sealed with the customer's key. Then the newest 50 events of the customers who have the most, decoded. cold: before each the system has forgotten \
            all files (root), the node has not. JSON=1 prints one JSON line per figure.
            """)

    enum Sealed: String, CaseIterable, ExpressibleByArgument {
        case none
        /// As nodes do: what was told from outside.
        case told
        /// As if every attribute of every event were personal.
        case all
    }

    @Option(help: "Events in all.") var events = 10_500_000
    @Option(help: "Customers who have them.") var customers = 1_000_000
    @Option(help: "Customers who are looked up.") var lookups = 2_000
    @Option(help: "Of which events the attributes are sealed. With none or all, only the size is measured.")
    var sealed = Sealed.told
    @Option(help: "Folder on the disk that is measured; it is emptied.") var data = ".build/bench-journey"

    private var sealer: DataSealer { DataSealer() }
    private static let groups: UInt32 = 64
    private static let partBytes = 256 << 10

    func run() throws {
        try? FileManager.default.removeItem(atPath: data)
        try FileManager.default.createDirectory(atPath: data, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: data) }
        let journeys = Journeys(customers: customers)
        let (parts, jsonBytes, spent) = try write(journeys)
        let stored = try size()
        report("journey.size.sealed_\(sealed)", Double(stored) / Double(jsonBytes), "1", "bytes on disk to JSON lines")
        guard sealed == .told else { return }
        report("journey.append", Double(events) / (spent / .seconds(1)), "1/s", "written and merged, one thread")
        report("journey.compression.ratio", Double(jsonBytes) / Double(stored), "1", "JSON lines to bytes on disk")
        report("journey.bytes_per_event", Double(stored) / Double(events), "B")
        var reader = ArchiveReader(try POSIXDisk(root: data))
        let began = ContinuousClock.now
        for group in 0..<Self.groups {
            _ = try reader.newest(1, of: "nobody", group: group, parts: 0..<parts[Int(group)])
        }
        report("journey.open", Self.milliseconds(ContinuousClock.now - began), "ms", "all directories read")
        let longest = journeys.longest(lookups, after: events / Journeys.eventsOfContact)
        try look(&reader, parts, longest[...], isCold: false)
        if PageCache.forget() { try look(&reader, parts, longest.prefix(PageCache.coldLookups), isCold: true) }
    }

    private func group(of customer: CustomerID) -> Int { Int(StableHash.of(customer.key) % UInt64(Self.groups)) }

    private static func keys(_ customer: Int) -> CustomerKeys {
        CustomerKeys(
            lasting: (0..<4 as Range<UInt64>).flatMap { part in
                withUnsafeBytes(of: StableHash.combine(UInt64(customer), part)) { Array($0) }
            })
    }

    /// - Returns: the parts of each group, what the events take as lines of JSON, and how long the disk took.
    private func write(_ journeys: Journeys) throws -> (parts: [UInt64], jsonBytes: Int, spent: Duration) {
        var store = ArchiveStore(try POSIXDisk(root: data))
        var open = [[ArchivedEntry]](repeating: [], count: Int(Self.groups))
        var bytes = [Int](repeating: 0, count: open.count)
        var parts = [UInt64](repeating: 0, count: open.count)
        var spent = Duration.zero
        func endPart(of group: Int) {
            let began = ContinuousClock.now
            store.store(open[group], part: parts[group], group: UInt32(group))
            while store.tidy(group: UInt32(group)) {}
            spent += ContinuousClock.now - began
            (open[group], bytes[group], parts[group]) = ([], 0, parts[group] + 1)
        }
        var (jsonBytes, number) = (0, UInt64(0))
        for place in 0..<events / Journeys.eventsOfContact {
            let contact = journeys.contact(place)
            let (customer, keys) = (Journeys.customer(contact.customer), Self.keys(contact.customer))
            let group = group(of: customer)
            for (step, event) in contact.events.enumerated() {
                number += 1
                jsonBytes += Journeys.lineBytes(event, of: contact.customer)
                let isSealed = sealed == .all || sealed == .told && Journeys.told.contains(step)
                let kept = isSealed ? event.sealed(with: keys, by: sealer) : event
                let entry = ArchivedEntry(
                    owner: customer.entity.description,
                    place: ArchivePlace(time: event.time.microseconds, number: number),
                    content: kept.archived().content)
                open[group].append(entry)
                bytes[group] += entry.size
                if bytes[group] >= Self.partBytes { endPart(of: group) }
            }
        }
        // A node keeps these in memory; here they are looked for as well.
        for group in open.indices where !open[group].isEmpty { endPart(of: group) }
        return (parts, jsonBytes, spent)
    }

    private func look(
        _ reader: inout ArchiveReader, _ parts: [UInt64], _ wanted: ArraySlice<(customer: Int, events: Int)>,
        isCold: Bool
    ) throws {
        let name = isCold ? "newest50.cold" : "newest50"
        var (times, most): ([Double], Int) = ([], 0)
        for (customer, count) in wanted {
            if isCold { PageCache.forget() }
            let blocks = reader.blocksRead
            defer { most = max(most, Int(reader.blocksRead - blocks)) }
            let id = Journeys.customer(customer)
            let (group, owner) = (group(of: id), id.entity.description)
            let began = ContinuousClock.now
            let page = try reader.newest(50, of: owner, group: UInt32(group), parts: 0..<parts[group])
            let keys = Self.keys(customer)
            let read = try page.map { try JourneyEvent(archived: $0.content).opened(with: keys, by: sealer) }
            times.append(Self.milliseconds(ContinuousClock.now - began))
            guard read.count == min(50, count), !read.contains(where: \.attributes.isEmpty) else {
                throw ValidationError("\(owner) has \(page.count) events instead of \(count)")
            }
        }
        times.sort()
        report("journey.\(name).p50", times[times.count / 2], "ms")
        report("journey.\(name).p99", times[times.count * 99 / 100], "ms")
        report("journey.\(name).blocks", Double(most), "1", "the most that one has read")
    }

    private func size() throws -> Int {
        let files = FileManager.default.enumerator(atPath: data)?.allObjects as? [String] ?? []
        return try files.reduce(0) { sum, path in
            let values = try FileManager.default.attributesOfItem(atPath: "\(data)/\(path)")
            return sum + (values[.type] as? FileAttributeType == .typeRegular ? values[.size] as? Int ?? 0 : 0)
        }
    }

    private static func milliseconds(_ duration: Duration) -> Double {
        Double(duration.components.seconds) * 1_000 + Double(duration.components.attoseconds) / 1e15
    }

    private func report(_ figure: String, _ value: Double, _ unit: String, _ note: String? = nil) {
        let rounded = (value * 1_000).rounded() / 1_000
        guard ProcessInfo.processInfo.environment["JSON"] == "1" else {
            return print("\(figure): \(rounded) \(unit)\(note.map { "   \($0)" } ?? "")")
        }
        print(#"{"figure":"\#(figure)","value":\#(rounded),"unit":"\#(unit)"}"#)
    }
}
