import Testing

/// Runs one node for all tests of a suite, which find it as ``Centre/running``. Suites that run at once need different numbers
/// (``ProcessCluster/init(_:)``). The node has a test clock: a suite that moves it must be `.serialized`.
struct OneNode: SuiteTrait, TestScoping {
    let number: Int32
    let agents: [String]

    func provideScope(
        for test: Test, testCase: Test.Case?, performing body: @Sendable () async throws -> Void
    ) async throws {
        let cluster = ProcessCluster(number)
        try await cluster.prepare(agents: agents)
        try await cluster.prepareFounder("n1")
        try await cluster.startAndWait("n1", testClock: true)
        try await Centre.$current.withValue(try cluster.centre(["n1"])) { try await body() }
        cluster.signal(15, "n1")
        let end = try await cluster.end(of: "n1")
        #expect(end.code == 0, "\(end.complaints)")
    }
}

extension Trait where Self == OneNode {
    /// - Parameter agents: who gets a token.
    static func oneNode(_ number: Int32, agents: [String]) -> OneNode { OneNode(number: number, agents: agents) }
}

extension Centre {
    @TaskLocal fileprivate static var current: Centre?

    /// That of the suite.
    static var running: Centre { get throws { try #require(current, "the suite has no trait oneNode") } }
}
