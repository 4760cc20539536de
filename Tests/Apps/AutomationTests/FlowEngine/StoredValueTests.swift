import FlowEngine
import JSONDocuments
import Testing

/// Values that a later release may have stored.
struct StoredValueTests {
    @Test func `a run's state with an unknown status is not read as failed`() throws {
        #expect(try FlowState(json: ["status": "timer"]).status == .timer)
        #expect(throws: (any Error).self) { try FlowState(json: ["status": "paused"]) }
    }

    @Test func `a flow without a kind is for conversations, but one with an unknown kind is not`() {
        #expect(FlowKind(declaredIn: [:]) == .conversation)
        #expect(FlowKind(declaredIn: ["kind": "workItem"]) == .workItem)
        #expect(FlowKind(declaredIn: ["kind": "campaign"]) == nil)
    }
}
