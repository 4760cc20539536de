import AppCore
import Testing

struct BatchedReadsTests {
    private struct Failure: Error {}

    /// Numbers its reads, and holds them until it is opened.
    private actor Source {
        private(set) var started = 0
        private var isOpen = false

        func open() { isOpen = true }

        func read() async throws -> Int {
            started += 1
            let number = started
            while !isOpen { try await Task.sleep(for: .milliseconds(1)) }
            return number
        }
    }

    @Test func `callers who arrive during a read share the next one`() async throws {
        let source = Source()
        let reads = BatchedReads<String, Int> { _ in try await source.read() }
        let first = Task { try await reads.value(for: "all") }
        while await source.started == 0 { try await Task.sleep(for: .milliseconds(1)) }
        let later = (0..<20).map { _ in Task { try await reads.value(for: "all") } }
        while reads.callersWaiting(for: "all") < later.count { try await Task.sleep(for: .milliseconds(1)) }
        await source.open()

        #expect(try await first.value == 1)
        for caller in later { #expect(try await caller.value == 2) }
        #expect(try await reads.value(for: "all") == 3)
    }

    @Test func `a failure reaches only the callers of that read`() async throws {
        let source = Source()
        await source.open()
        let reads = BatchedReads<String, Int> { _ in
            let number = try await source.read()
            if number == 1 { throw Failure() }
            return number
        }
        await #expect(throws: Failure.self) { try await reads.value(for: "all") }
        #expect(try await reads.value(for: "all") == 2)
    }
}
