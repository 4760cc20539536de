package import Testing

/// Runs a suite's tests against the shared installation, which they reach through a ``Centre``.
package struct ApplicationsTrait: SuiteTrait, TestTrait, TestScoping {
    package var isRecursive: Bool { true }

    package func scopeProvider(for test: Test, testCase: Test.Case?) -> Self? {
        test.isSuite || testCase != nil ? self : nil
    }

    package func provideScope(
        for test: Test, testCase: Test.Case?, performing body: @Sendable () async throws -> Void
    ) async throws {
        if test.isSuite { return try await SharedInstallation.shared.keep(during: body) }
        try await SharedInstallation.shared.lend { installation in
            try await Installation.$current.withValue(installation) { try await body() }
        }
    }
}

extension Trait where Self == ApplicationsTrait {
    package static var applications: Self { Self() }
}

extension Installation {
    @TaskLocal static var current: Installation?
}
