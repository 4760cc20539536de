import History
import Testing

/// Receipts of offers, held against the routing engine's own rule.
@Suite struct ReceiptCheckTests {
    private typealias Candidate = HistoryReceipt.Candidate

    private static let ada = Candidate(agent: "ada", idleSince: "2026-01-05T08:00:00.000Z", proficiency: 4)
    private static let ben = Candidate(agent: "ben", idleSince: "2026-01-05T08:00:05.000Z", proficiency: 3)

    /// What is found in a call that Ada had, with this receipt.
    private func kinds(_ change: (inout HistoryReceipt) -> Void = { _ in }) -> [HistoryViolation.Kind] {
        var history = HandMadeHistory()
        history.wholeCall("c1", with: "ada")
        var receipt = HistoryReceipt(
            segment: "s1", queue: "sales", agent: "ada", evaluation: "bestAvailableSkills",
            candidates: [Self.ada, Self.ben])
        (receipt.position, receipt.waiting, receipt.rank, receipt.nextRank) = (1, 2, 60, 55.5)
        change(&receipt)
        history.add(.explain) { ($0.conversation, $0.receipts) = ("c1", [receipt]) }
        return history.kinds()
    }

    @Test func `a receipt that the engine would have written holds`() { #expect(kinds().isEmpty) }

    @Test func `an altered receipt is found, whatever was altered`() {
        #expect(kinds { $0.candidates.reverse() } == [.wrongReceipt])
        #expect(kinds { $0.candidates[1].proficiency = 4.5 } == [.wrongReceipt])
        #expect(kinds { $0.evaluation = "leastLoaded" } == [.wrongReceipt])
        #expect(kinds { $0.evaluation = "unheardOf" } == [.wrongReceipt])
        #expect(kinds { $0.position = 3 } == [.wrongReceipt])
        #expect(kinds { $0.nextRank = 61 } == [.wrongReceipt])
        #expect(kinds { $0.candidates = [] } == [.wrongReceipt])
    }

    @Test func `fewer assigned interactions count before idle time`() {
        var idler = Candidate(agent: "cem", idleSince: "2026-01-05T07:00:00.000Z", proficiency: 4)
        #expect(kinds { $0.candidates = [Self.ada, idler] } == [.wrongReceipt])
        idler.assigned = 1
        #expect(kinds { $0.candidates = [Self.ada, idler] }.isEmpty)
    }

    @Test func `an offer that was accepted has a receipt`() {
        #expect(kinds { ($0.agent, $0.candidates) = ("ben", [Self.ben]) } == [.wrongReceipt])
    }

    @Test func `candidates that a millisecond does not tell apart convict nobody`() {
        #expect(
            kinds {
                $0.candidates = [Self.ada, Candidate(agent: "abe", idleSince: Self.ada.idleSince, proficiency: 4)]
            }.isEmpty)
    }
}
