import Foundation
import JSONDocuments
import OperatorCommands
import Testing

@Suite struct BackupFolderTests {
    private let now = Date(timeIntervalSince1970: 1_800_000_000)

    private func folder(hoursAgo ages: [Double], and others: [String] = []) -> BackupFolder {
        let names = ages.map { BackupFolder.name(at: now - $0 * 3_600) }
        return BackupFolder(names: names + names.map { $0 + ".applications" } + others, now: now)
    }

    @Test(
        arguments: [([], true), ([23], false), ([23.8], true), ([1, 50], false), ([-500, 30], true)]
            as [([Double], Bool)])
    func `a backup is due after its interval, whatever a wrong clock has left`(ages: [Double], isDue: Bool) {
        #expect(folder(hoursAgo: ages).isDue(everyHours: 24) == isDue)
    }

    @Test func `old backups expire, but never the newest`() {
        #expect(expired(of: [1, 47, 49, 900]) == [900, 49])
        #expect(expired(of: [100, 200], everyHours: 100) == [200])
    }

    @Test func `a step of the clock does not age the backups`() {
        #expect(expired(of: [0, 9_000, 9_024]).isEmpty)
        #expect(expired(of: [1, 25, 9_000, 9_024]) == [9_024])
        #expect(expired(of: [-9_000, 1, 25, 49]) == [49])
    }

    @Test func `the last backup that has an unreadable entity is needed until the entity is readable again`() {
        func age(_ entry: BackupFolder.Entry) -> Double { now.timeIntervalSince(entry.time) / 3_600 }
        let gaps: [Double: Set<String>] = [2: ["a", "b"], 3: ["a"], 4: ["a"]]
        #expect(folder(hoursAgo: [2, 3, 4, 5, 6]).lastCopies { gaps[age($0)] ?? [] }.map(age) == [3, 5])
        #expect(folder(hoursAgo: [1, 2, 3, 4, 5]).lastCopies { gaps[age($0)] ?? [] }.isEmpty)
    }

    private func expired(of ages: [Double], everyHours: Int = 24) -> [Double] {
        let entries = folder(hoursAgo: ages).expired(keepDays: 2, everyHours: everyHours)
        return entries.map { now.timeIntervalSince($0.time) / 3_600 }
    }

    @Test func `half a backup and other files do not count`() {
        let others = [BackupFolder.name(at: now), "keys.age", "tandem-old.age", "tandem-old.age.applications"]
        #expect(folder(hoursAgo: [], and: others).newest == nil)
    }

    @Test func `age accepts a generated identity`() async throws {
        let path = FileManager.default.temporaryDirectory.appending(path: "backup-\(UUID())").path
        let identity = path + ".key"
        defer { for file in [path, identity] { unlink(file) } }
        try BackupIdentity.generate().write(toFile: identity, atomically: false, encoding: .utf8)
        var file = try BackupFile.Writer(
            path, .keys, header: BackupHeader(cluster: "7", format: 23), identity: identity)
        let record = JSONValue.text(String(repeating: "x", count: 300_000))
        try file.write(record)
        try file.finish()

        var records: [JSONValue] = []
        try await BackupFile.read(path, .keys, identity: identity) { records.append($0) }
        #expect(records == [record])
        #expect(try BackupFile.cluster(of: path, .keys, identity: identity) == "7")
        #expect(throws: CommandFailure.self) { try BackupFile.cluster(of: path, .keys) }
    }
}
