import NodeLog
import Testing

/// Archive files: what an owner has is found whatever was merged, lost or damaged, and comes from a peer where it is missing.
@Suite struct ArchiveTests {
    private static let group: UInt32 = 3

    /// Parts with entries of a few owners, their times not in the order of their numbers.
    private struct Parts {
        var parts: [[ArchivedEntry]] = []
        var all: [ArchivedEntry] { parts.flatMap { $0 } }

        init(_ count: Int, each: Int = 60, owners: UInt64 = 9, seed: UInt64 = 1) {
            var random = TestRandom(seed: seed)
            var number: UInt64 = 0
            for _ in 0..<count {
                parts.append(
                    (0..<each).map { _ in
                        number += 1
                        let time = Int64(number) * 1_000 - Int64(random.below(5_000))
                        let owner = "cust-\(random.below(owners))"
                        let content = random.bytes(Int(random.below(900)))
                        return ArchivedEntry(owner: owner, place: .init(time: time, number: number), content: content)
                    })
            }
        }

        /// What an owner has, the newest first.
        func entries(of owner: String) -> [ArchivedEntry] {
            all.filter { $0.owner == owner }.sorted { $0.place > $1.place }
        }
    }

    private func store(_ parts: Parts, on disk: MemoryDisk, merging: Bool = true) -> ArchiveStore {
        var store = ArchiveStore(disk)
        for (number, part) in parts.parts.enumerated() {
            store.store(part, part: UInt64(number), group: Self.group)
            while merging, store.tidy(group: Self.group) {}
        }
        return store
    }

    private func expect(_ parts: Parts, on disk: MemoryDisk) throws {
        var reader = ArchiveReader(disk)
        for owner in 0..<10 {
            var left = parts.entries(of: "cust-\(owner)")[...]
            // Three pages, whatever there is, and an empty one.
            let limit = left.count / 3 + 1
            var place = ArchivePlace.end
            while true {
                let page = try reader.newest(
                    limit, of: "cust-\(owner)", before: place, group: Self.group, parts: 0..<UInt64(parts.parts.count))
                #expect(page == Array(left.prefix(limit)))
                left = left.dropFirst(limit)
                guard let last = page.last else { break }
                place = last.place
            }
        }
    }

    @Test(arguments: ["cust-", "cust-1", "cust-9", "audit-", "other-"])
    func `a scan returns each entry of the owners with a prefix once, oldest first`(prefix: String) throws {
        let disk = MemoryDisk()
        let parts = Parts(75, owners: 40)
        _ = store(parts, on: disk)
        var reader = ArchiveReader(disk)
        var found: [ArchivedEntry] = []
        while true {
            let start = ArchivePlace(time: .min, number: 0)
            let scan = ArchiveScan(prefix: prefix, after: found.last?.owner ?? prefix, found.last?.place ?? start)
            let page = try reader.page(of: scan, group: Self.group, parts: 0..<75)
            if page.isEmpty { break }
            found += page
        }
        let owners = Set(parts.all.map(\.owner)).filter { $0.hasPrefix(prefix) }.sorted()
        #expect(found == owners.flatMap { Array(parts.entries(of: $0).reversed()) })
    }

    @Test(arguments: [1, 7, 8, 9, 64, 75]) func `pages of an owner are complete and in order`(count: Int) throws {
        let disk = MemoryDisk()
        let parts = Parts(count)
        let store = store(parts, on: disk)
        try expect(parts, on: disk)
        // 75 parts are one file of 64, one of 8, and three.
        #expect(try store.names(group: Self.group).count == count / 64 + count % 64 / 8 + count % 8)
        #expect(try store.missing(group: Self.group, of: 0..<UInt64(count)) == nil)
        #expect(try store.missing(group: Self.group, of: 0..<UInt64(count) + 1) == UInt64(count))
    }

    @Test(arguments: [true, false])
    func `a replaced file keeps its intact blocks, and marks a gap only if it has one`(isDamaged: Bool) throws {
        let (disk, parts) = (MemoryDisk(), Parts(8))
        var store = store(parts, on: disk)
        var reader = ArchiveReader(disk)
        func read(_ owner: String) throws -> [ArchivedEntry] {
            try reader.newest(500, of: owner, group: Self.group, parts: 0..<8)
        }
        #expect(try read(ArchiveStore.gapOwner).isEmpty)
        let name = try #require(try store.names(group: Self.group).first)
        let content = try #require(disk.files[name.path(in: Self.group)])
        if isDamaged { content.bytes[100] ^= 1 }
        try store.quarantine(name, group: Self.group)

        let gap = try store.replace(0, group: Self.group, at: 5)
        #expect(gap == (isDamaged ? ArchivePlace(time: 5, number: 7) : nil))
        #expect(try read(ArchiveStore.gapOwner).first?.place == gap)
        #expect(try (read("cust-0") == parts.entries(of: "cust-0")) != isDamaged)
        #expect(try read("cust-8") == parts.entries(of: "cust-8"))
        try store.verify(name, group: Self.group)
    }

    @Test func `the mark of a lost part outlasts a merge, and a present part is not replaced`() throws {
        let disk = MemoryDisk()
        var store = store(Parts(7), on: disk)
        for part: UInt64 in [6, 7] { _ = try store.replace(part, group: Self.group, at: 5) }
        while store.tidy(group: Self.group) {}
        #expect(try store.names(group: Self.group).count == 1)
        var reader = ArchiveReader(disk)
        let marks = try reader.newest(9, of: ArchiveStore.gapOwner, group: Self.group, parts: 0..<8)
        #expect(marks.map(\.place.number) == [7])
        try expect(Parts(7), on: disk)
    }

    @Test func `old parts are let go, and what remains is read alone`() throws {
        let disk = MemoryDisk()
        let parts = Parts(20)
        let store = store(parts, on: disk)
        // One file has the first eight, one the next; the tenth goes on its own only with its neighbours.
        try store.drop(before: 10, group: Self.group)
        #expect(try store.names(group: Self.group).first?.parts == 8..<16)
        #expect(try store.missing(group: Self.group, of: 10..<20) == nil)
        #expect(try store.missing(group: Self.group, of: 7..<20) == 7)
        #expect(try store.names(group: Self.group).last?.parts == 19..<20)
        var reader = ArchiveReader(disk)
        let rest = try reader.newest(50, of: "cust-1", group: Self.group, parts: 10..<20)
        #expect(!rest.isEmpty)
        #expect(throws: ArchiveError.missing(part: 7)) {
            try reader.newest(50, of: "cust-1", group: Self.group, parts: 7..<20)
        }
    }

    @Test func `a page costs a block or two of each file`() throws {
        let disk = MemoryDisk()
        let parts = Parts(8, each: 1_000, owners: 700)
        _ = store(parts, on: disk)
        var reader = ArchiveReader(disk)
        for owner in 0..<100 {
            let before = reader.blocksRead
            _ = try reader.newest(50, of: "cust-\(owner)", group: Self.group, parts: 0..<8)
            #expect(reader.blocksRead - before <= 2)
        }
    }

    @Test func `a crash in the middle of a merge loses nothing and leaves nothing`() throws {
        for seed in 1...5 as ClosedRange<UInt64> {
            var random = TestRandom(seed: seed)
            let disk = MemoryDisk()
            let parts = Parts(8, each: 600)
            var first = store(parts, on: disk, merging: false)
            for _ in 0..<random.below(24) where first.tidy(group: Self.group) {}
            disk.losePower(&random)
            try expect(parts, on: disk)
            var second = ArchiveStore(disk)
            while second.tidy(group: Self.group) {}
            try expect(parts, on: disk)
            #expect(try second.names(group: Self.group).count == 1)
            #expect(disk.files.keys.filter { $0.hasSuffix(".arc") }.count == 1)
        }
    }

    @Test func `merging is spread over later parts, and keeps up with them`() throws {
        let disk = MemoryDisk()
        let parts = Parts(96)
        var store = ArchiveStore(disk)
        var largest: [Int] = []
        for (number, part) in parts.parts.enumerated() {
            store.store(part, part: UInt64(number), group: Self.group)
            store.tidy(inReturnFor: part.reduce(0) { $0 + $1.size })
            #expect(try store.names(group: Self.group).count { $0.level == 0 } <= 11)
            largest.append(try store.names(group: Self.group).first?.parts.count ?? 0)
        }
        #expect(largest[68] == 8 && largest[95] == 64)
        #expect(try store.names(group: Self.group).count <= 16)
        try expect(parts, on: disk)
    }

    @Test func `what a full disk does not take waits`() throws {
        let disk = MemoryDisk()
        disk.capacity = 4_000
        let parts = Parts(3)
        var store = store(parts, on: disk)
        #expect(throws: ArchiveError.self) { try store.settle(group: Self.group) }
        #expect(try store.missing(group: Self.group, of: 0..<3) == nil)
        disk.capacity = .max
        try store.settle(group: Self.group)
        try expect(parts, on: disk)
    }

    @Test func `a part that is here already is not written again`() throws {
        let disk = MemoryDisk()
        let parts = Parts(9)
        var store = store(parts, on: disk)
        let before = disk.files.mapValues(\.bytes)
        store.store(parts.parts[2], part: 2, group: Self.group)
        store.store(parts.parts[8], part: 8, group: Self.group)
        #expect(disk.files.mapValues(\.bytes) == before)
    }

    @Test func `a damaged file is noticed wherever the damage is, and comes back from a peer`() throws {
        let parts = Parts(9)
        let (whole, disk) = (MemoryDisk(), MemoryDisk())
        let peer = store(parts, on: whole)
        _ = store(parts, on: disk)
        let path = try #require(disk.files.keys.first { $0.contains("01-") })
        var random = TestRandom(seed: 4)
        for _ in 0..<40 {
            let content = try #require(disk.files[path])
            content.bytes[Int(random.below(UInt64(content.bytes.count)))] ^= UInt8(1 << random.below(8))
            var store = ArchiveStore(disk)
            let name = try #require(try store.names(group: Self.group).first)
            #expect(throws: ArchiveError.self) { try store.verify(name, group: Self.group) }
            try store.quarantine(name, group: Self.group)
            #expect(try store.missing(group: Self.group, of: 0..<9) == 0)
            var reader = ArchiveReader(disk)
            #expect(throws: ArchiveError.missing(part: 0)) {
                try reader.newest(5, of: "cust-1", group: Self.group, parts: 0..<9)
            }
            try fetch(0, from: peer, to: &store)
            try expect(parts, on: disk)
        }
    }

    private func fetch(_ part: UInt64, from peer: ArchiveStore, to store: inout ArchiveStore) throws {
        var offset: UInt64? = 0
        while let place = offset {
            let piece = try peer.piece(holding: part, group: Self.group, at: place)
            // In small pieces, and the first one twice.
            let bytes = Array(piece.bytes.prefix(10_000))
            if place == 10_000 {
                #expect(throws: ArchiveError.misplaced(expected: place)) {
                    try store.take(bytes, of: piece.name, at: 0, total: piece.total, group: Self.group)
                }
            }
            offset = try store.take(bytes, of: piece.name, at: place, total: piece.total, group: Self.group)
        }
    }

    @Test func `what is forgotten is gone`() throws {
        let disk = MemoryDisk()
        var store = store(Parts(9), on: disk)
        try store.forget(group: Self.group)
        #expect(disk.files.isEmpty)
        #expect(try store.names(group: Self.group).isEmpty)
    }
}
