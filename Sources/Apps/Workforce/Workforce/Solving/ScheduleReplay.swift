import AppCore
import Foundation
import JSONDocuments
import NIOPosix
import Planning
import Primitives
import WhatIf

/// The contacts of a replay by the quarter-hour of their arrival, summed over its runs.
struct ReplayCounts: APIModel {
    static let rules = [
        "counted": FieldRule(note: "Without short abandons, and without those whose time had not run out at the end.")
    ]

    var counted: [Double]
    var inTime: [Double]
    var answered: [Double]
    var abandoned: [Double]
    var waitSeconds: [Double]

    var service: Workload.Service? {
        counted.sum > 0
            ? .init(
                level: inTime.sum / counted.sum, averageWait: waitSeconds.sum / max(1, answered.sum),
                abandonRate: abandoned.sum / counted.sum) : nil
    }

    func slice(_ slots: Range<Int>) -> ReplayCounts {
        ReplayCounts(
            counted: Array(counted[slots]), inTime: Array(inTime[slots]), answered: Array(answered[slots]),
            abandoned: Array(abandoned[slots]), waitSeconds: Array(waitSeconds[slots]))
    }
}

/// Sends a forecast's traffic and the scheduled agents through the real router.
struct ScheduleReplay: Sendable {
    private struct Contact: Sendable {
        let group: Int
        let time: Double
    }

    /// Days are replayed together up to this many contacts. Small schedules are replayed several times, to reach the
    /// second figure.
    private static let chunkContacts = 25_000.0
    private static let wantedContacts = 8_000.0
    private static let runLimit = 5
    private static let dayLimit = 200_000.0
    /// The time from an offer to its answer.
    private static let ringSeconds = 3.0
    private static let shortAbandonSeconds = 5.0

    let unit: PlanningUnit
    let setup: CentreSetup
    let workloads: [Workload]
    let timeline: Timeline

    func run(
        _ agenda: Agenda, _ teams: Teams, seed: UInt64, progress: (Double) async throws -> Void
    ) async throws -> [ReplayCounts] {
        let zeros = [Double](repeating: 0, count: workloads.first?.offered.count ?? 0)
        var counts = workloads.map { _ in
            ReplayCounts(counted: zeros, inTime: zeros, answered: zeros, abandoned: zeros, waitSeconds: zeros)
        }
        var chunks: [Range<Int>] = []
        for day in timeline.dates.map(timeline.slots) {
            guard volume(in: day) <= Self.dayLimit else {
                throw Problem.conflict(
                    "A day has more than \(Int(Self.dayLimit)) contacts, which is too many to replay. Solve without "
                        + "replays."
                )
            }
            if let last = chunks.last, volume(in: last.lowerBound..<day.upperBound) <= Self.chunkContacts {
                chunks[chunks.count - 1] = last.lowerBound..<day.upperBound
            } else {
                chunks.append(day)
            }
        }
        let runs = min(Self.runLimit, Int((Self.wantedContacts / max(1, volume(in: 0..<timeline.count))).rounded(.up)))
        for (number, slots) in Array(repeating: chunks, count: runs).joined().enumerated() {
            try await progress(Double(number) / Double(runs * chunks.count))
            let (contacts, file) = try await NIOThreadPool.singleton.runIfActive {
                scenario(slots, agenda, teams, SeededRandom(seed: seed << 16 + UInt64(number)))
            }
            guard !contacts.isEmpty else { continue }
            count(
                contacts, try await ReplayProcess.run(file, output: "--waits", advice: "Solve without replays."),
                until: end(of: slots), into: &counts)
        }
        return counts
    }

    private func volume(in slots: Range<Int>) -> Double { workloads.map { $0.offered[slots].sum }.sum }

    /// The next day's shifts serve what still waits at the end of a chunk.
    private func end(of slots: Range<Int>) -> Double {
        Double(min(timeline.count, slots.upperBound + LocalDate.quarters)) * Timeline.slotSeconds
    }

    private func scenario(
        _ slots: Range<Int>, _ agenda: Agenda, _ teams: Teams, _ given: SeededRandom
    ) -> ([Contact], [UInt8]) {
        var random = given
        var contacts = [Contact]()
        var list = [UInt8]()
        func exponential() -> Double { -log(1 - Double.random(in: 0..<1, using: &random)) }
        func seconds(_ value: Double) -> JSONValue { .number(value.rounded(places: 3)) }
        for (index, (_, group)) in unit.groups.enumerated() where setup.queues[group.queue] != nil {
            let workload = workloads[index]
            let common: JSONValue = [
                "queue": .text(group.queue), "mediaType": .text(group.mediaType.rawValue),
                "priority": .integer(Int64(group.priority)),
                "skills": .list(group.skills.map { ["skill": .text($0)] }),
                "ringSeconds": seconds(setup.queues[group.queue]?["autoAnswer"]?.flag == true ? 0 : Self.ringSeconds),
            ]
            for slot in slots where workload.isOpen[slot] || workload.isDeferred {
                var shares = [Double](repeating: 0, count: slot == 0 && workload.isDeferred ? Int(workload.backlog) : 0)
                shares += sequence(first: exponential() / workload.offered[slot]) {
                    $0 + exponential() / workload.offered[slot]
                }.prefix { $0 < 1 }
                for time in shares.map({ (Double(slot) + $0) * Timeline.slotSeconds }) {
                    // A sum of two exponentials: handle times vary less than the formulas assume.
                    let handle = workload.handleSeconds[slot] * (exponential() + exponential()) / 2
                    if !list.isEmpty { list += ",".utf8 }
                    list +=
                        common.setting("id", to: .text("\(contacts.count)")).setting("at", to: seconds(time)).setting(
                            "handleSeconds", to: seconds(handle)
                        )
                        .setting("patienceSeconds", to: workload.patienceSeconds.map { seconds($0 * exponential()) })
                        .encoded
                    contacts.append(Contact(group: index, time: time))
                }
            }
        }
        var controls: [JSONValue] = []
        var present: Set<String> = []
        for (agent, team) in teams.team.sorted(by: { $0.key < $1.key }) where !teams.groups[team].isEmpty {
            let shrinkage = teams.groups[team].map { workloads[$0].shrinkage }.sum / Double(teams.groups[team].count)
            var times = RangeSet<Double>()
            // Shrinkage takes away stretches between breaks.
            for period in agenda.queueTimes(of: agent) where Double.random(in: 0..<1, using: &random) >= shrinkage {
                let stretch =
                    period.lowerBound.timeIntervalSince(
                        timeline.start)..<period.upperBound.timeIntervalSince(timeline.start)
                times.insert(
                    contentsOf: stretch.clamped(to: Double(slots.lowerBound) * Timeline.slotSeconds..<end(of: slots)))
            }
            for stretch in times.ranges {
                present.insert(agent)
                controls += [
                    ["at": seconds(stretch.lowerBound), "agent": .text(agent), "onQueue": true],
                    ["at": seconds(stretch.upperBound), "agent": .text(agent), "onQueue": false],
                ]
            }
        }
        let rest = setup.scenario(with: present).setting("controls", to: .list(controls)).setting(
            "until", to: seconds(end(of: slots)))
        return (contacts, CentreSetup.file(interactions: list, rest))
    }

    private func count(_ contacts: [Contact], _ result: JSONValue, until end: Double, into counts: inout [ReplayCounts])
    {
        func firstTimes(_ name: String) -> [Int: Double] {
            Dictionary(
                (result[name]?.list ?? []).compactMap(\.list).map { (Int($0[1].text ?? "") ?? -1, $0[0].number ?? 0) },
                uniquingKeysWith: min)
        }
        let starts = firstTimes("starts")
        let abandons = firstTimes("abandoned")
        for (id, contact) in contacts.enumerated() {
            let slot = Int(contact.time / Timeline.slotSeconds)
            let target = workloads[contact.group].targetSeconds
            // Counting only the answered ones of the last hours would flatter the result.
            guard contact.time + target <= end,
                abandons[id].map({ $0 - contact.time >= Self.shortAbandonSeconds }) ?? true
            else { continue }
            counts[contact.group].counted[slot] += 1
            if abandons[id] != nil { counts[contact.group].abandoned[slot] += 1 }
            guard let wait = starts[id].map({ max(0, $0 - contact.time) }) else { continue }
            counts[contact.group].answered[slot] += 1
            counts[contact.group].waitSeconds[slot] += wait.rounded()
            if wait <= target { counts[contact.group].inTime[slot] += 1 }
        }
    }
}
