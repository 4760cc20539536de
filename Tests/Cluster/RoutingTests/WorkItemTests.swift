import Foundation
import Primitives
import Routing
import Testing

@Suite struct WorkItemTests {
    @Test func `the scenarios have the stated results`() throws {
        let file = URL.currentDirectory().appending(path: "Tests/Cluster/RoutingTests/WorkItems/scenarios.txt")
        let lines = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
        for line in lines where !line.hasPrefix("#") {
            var (world, seen) = (try WorkItemWorld(), 0)
            for step in line.components(separatedBy: "; ") {
                let actual: String
                switch step.first {
                case "=": actual = "= " + world.summary
                case "?": actual = "? " + world.refusal
                case "!":
                    let names = world.eventNames.filter { !["created", "changed", "statusChanged"].contains($0) }
                    actual = (["!"] + names[seen...]).joined(separator: " ")
                    seen = names.count
                default:
                    for part in step.components(separatedBy: " & ") { try world.perform(part) }
                    try world.run(for: .milliseconds(50))
                    continue
                }
                #expect(actual == step, "\(line)")
            }
        }
    }

    @Test func `an item stays consistent under random requests and message delays`() throws {
        let steps = """
            on ann,on ben,off ann,accept,accept,accept,decline,take ann,take ben,take nobody,assign ann,force ben,\
            transfer sales,drain support,connectFailed,pause,resume,resume,park,unpark,queue sales,queue sales,bin pool,\
            requeue,edit,extend
            """.components(separatedBy: ",")
        let seeds = ProcessInfo.processInfo.environment["WORK_ITEM_SEEDS"].flatMap(UInt64.init) ?? 40
        for seed in 1...seeds {
            var (world, random) = (try WorkItemWorld(), SeededRandom(seed: seed))
            let options = ["pool", "addPriority", "moveToWorkbin", "alert", "moveToQueue", "due", "expiry"]
            try world.perform("create " + options.filter { _ in random.chance(600) }.joined(separator: " "))
            var problems: [String] = []
            for _ in 0..<60 {
                let priority = world.item.state.conversation.work?.routing.priority ?? 0
                try world.perform(steps[Int(random.pick(0...Int64(steps.count - 1)))])
                for _ in 0..<random.pick(0...6) { try world.deliverOne(&random) }
                let settles = random.chance(300)
                try world.run(for: .milliseconds(random.pick(0...2_000)), delivering: settles)
                if world.tickets.count > 1 { problems.append("two tickets") }
                if world.item.state.conversation.work?.routing.priority ?? 0 < priority { problems.append("priority") }
                if settles, let problem = problemAtRest(world) { problems.append(problem) }
            }
            for step in ["cancel", "wait 1", "erase"] { try world.perform(step) }
            problems += try problemsAtEnd(world)
            #expect(problems == [], "seed \(seed)")
        }
    }

    private func problemAtRest(_ world: WorkItemWorld) -> String? {
        let (conversation, queued) = (world.item.state.conversation, world.tickets.first)
        guard let progress = world.item.state.item?.progress, !conversation.isLeaving else { return "stuck" }
        let isPushed = conversation.isOpen && progress.workbin == nil && progress.pausedAt == nil
        if (isPushed || conversation.owner != nil || progress.claim != nil) != (queued != nil) { return "ticket" }
        guard conversation.isOpen, queued?.attempt == nil else { return nil }
        if let queued, queued.routing != conversation.work?.routing { return "routing" }
        let next = [progress.plan.nextEscalation, progress.plan.nextRaise, progress.plan.expirationDate]
        return next.contains { $0.map { $0 + .milliseconds(1) < world.item.now } ?? false } ? "overdue" : nil
    }

    private func problemsAtEnd(_ world: WorkItemWorld) throws -> [String] {
        var problems: [String] = []
        let once = world.eventNames.filter { !["changed", "reprioritised", "expired"].contains($0) }
        if Set(once).count != once.count { problems.append("repeated: \(once)") }
        let ends = world.notices.count { $0.name == "workitem.cancelled" || $0["terminal"] == .flag(true) }
        if ends != 1 { problems.append("\(ends) terminal events") }
        if !world.tickets.isEmpty || world.slotCount > 0 { problems.append("leak") }
        if world.counts.abandoned > 0 || world.counts.offered != world.counts.leftQueue {
            problems.append("statistics")
        }
        if try world.item.replayed() != world.item.state { problems.append("replay") }
        var stored = world.item.state.stateBytes + world.history.flatMap(\.content)
        stored += world.notices.flatMap(\.encoded)
        if String(decoding: stored, as: UTF8.self).contains("SECRET") { problems.append("personal data") }
        return problems
    }
}
