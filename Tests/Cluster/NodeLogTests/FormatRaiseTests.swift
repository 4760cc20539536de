import NodeLog
import Testing

/// Rewriting the identity file when the version floor rises.
@Suite struct FormatRaiseTests {
    private let old = Sample.identity.with(format: 23)
    private let new = Sample.identity.with(format: 24)

    @Test func `a crash at any step of the rewrite loses no entry`() throws {
        let written = MemoryDisk()
        let log = try WriteAheadLog.open(written, identity: old, settings: Sample.small).log
        try log.append([.hardState(group: 1, StoredHardState(term: 1, vote: 7))])
        try log.append([.entries(group: 1, Sample.entries(1...3, term: 1))])
        _ = try log.sync()
        var outcomes: Set<UInt32> = []
        for seed in 0..<40 as Range<UInt64> {
            var random = TestRandom(seed: seed)
            let disk = written.copy()
            let step = Int(seed % 4)
            if step == 0 {
                // The temporary file is written but not synced.
                _ = try disk.open(LogPath.identityPart, creating: true)
                disk.files[LogPath.identityPart]?.failsSync = true
            }
            disk.failingOperation = [1: "rename", 2: "syncDirectory"][step]
            let isStored = (try? new.store(on: disk)) != nil
            #expect(isStored == (step == 3))
            disk.failingOperation = nil
            disk.files[LogPath.identityPart]?.failsSync = false
            disk.losePower(&random, tearing: true)

            let found = try #require(try NodeIdentity.kept(on: disk))
            #expect(found == new || found == old && !isStored, "seed \(seed)")
            outcomes.insert(found.forms)
            let recovered = try WriteAheadLog.open(disk, identity: found, settings: Sample.small).recovered
            #expect(!recovered.report.hasDamage && recovered.groups.map(\.entries.count) == [3], "seed \(seed)")
            try new.store(on: disk)
            #expect(try NodeIdentity.kept(on: disk) == new)
        }
        #expect(outcomes == [23, 24])
    }
}
