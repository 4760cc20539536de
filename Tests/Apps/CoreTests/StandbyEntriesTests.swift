import AppCore
import Foundation
import Testing

@Suite struct StandbyEntriesTests {
    private let start = Date(timeIntervalSince1970: 1_000_000)

    private func loaded() throws -> StandbyEntries<String> {
        var entries = StandbyEntries<String>()
        let load = try #require(entries.nextLoad(now: start))
        entries.finish(load, with: ["ann": "admin", "bob": "agent"])
        return entries
    }

    @Test func `a missed change hides an entry unless it is clearly older than the load`() throws {
        var entries = try loaded()
        entries.invalidate("ann", changedAt: start - 1)
        #expect(!entries.isInvalid("ann"))
        entries.request(nil)
        let renewal = try #require(entries.nextLoad(now: start + 100))
        entries.finish(renewal, with: ["ann": "admin", "bob": "agent"])
        entries.invalidate("ann", changedAt: start + 39)
        entries.invalidate("bob", changedAt: start + 90)
        #expect(!entries.isInvalid("ann") && entries.isInvalid("bob"))
    }

    @Test func `a change hides only its own entry, which is then loaded alone`() throws {
        var entries = try loaded()
        entries.invalidate("ann")
        #expect(entries.reading("ann", now: start) == nil)
        #expect(entries.reading("bob", now: start)?.isCurrent == true)
        let load = try #require(entries.nextLoad(now: start + 1))
        #expect(load.keys == ["ann"])
        entries.finish(load, with: [:])
        let deleted = try #require(entries.reading("ann", now: start + 1))
        #expect(deleted.value == nil && deleted.readAt == start + 1)
        #expect(entries.reading("bob", now: start + 1)?.value == "agent")
        #expect(entries.nextLoad(now: start + 1) == nil)
    }

    @Test(arguments: ["ann", nil] as [String?])
    func `a load that began before a change does not restore the old value`(changed: String?) throws {
        var entries = try loaded()
        entries.invalidate(changed)
        let early = try #require(entries.nextLoad(now: start))
        entries.invalidate(changed)
        entries.finish(early, with: ["ann": "admin"])
        #expect(entries.reading("ann", now: start) == nil)
        let late = try #require(entries.nextLoad(now: start))
        entries.finish(late, with: ["ann": "agent"])
        #expect(entries.reading("ann", now: start)?.value == "agent")
    }

    @Test func `an entry that is old or in doubt serves only an outage`() throws {
        var entries = try loaded()
        #expect(entries.reading("ann", now: start + 29)?.isCurrent == true)
        #expect(entries.reading("ann", now: start + 30)?.isCurrent == false)
        entries.doubt()
        let reading = try #require(entries.reading("ann", now: start))
        #expect(reading.value == "admin" && !reading.isCurrent)
    }
}
