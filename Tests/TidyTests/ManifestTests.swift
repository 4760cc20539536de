import Testing

/// Package.swift, as the packages that depend on Tandem's libraries read it.
@Suite struct ManifestTests {
    private static let request = "TANDEM_WARNINGS_AS_ERRORS"

    /// Returns the top-level declarations that have a rule for warnings although no build has asked for one.
    private static func unrequestedRules(in manifest: String) -> [Substring] {
        manifest.split(separator: /\n(?=[a-z])/).filter {
            $0.contains(/\.treat(All)?Warning|warnings-as-errors|-Werror/)
                && !$0.contains("environment[\"\(request)\"]")
        }
    }

    @Test func `a package that depends on Tandem gets no rule for warnings`() throws {
        let manifest = try #require(Project.shared.file("Package.swift"))
        #expect(Self.unrequestedRules(in: manifest.text) == [])
        #expect(Self.unrequestedRules(in: "let a = 1\nlet b = [\n    .treatAllWarnings(as: .error)]").count == 1)
    }

    @Test func `our own builds treat warnings as errors`() throws {
        #expect(try #require(Project.shared.file("Package.swift")).text.contains(".treatAllWarnings(as: .error)"))
        #expect(try #require(Project.shared.file("Scripts/build")).text.contains("export \(Self.request)=1"))
    }
}
