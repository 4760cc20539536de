import Testing

/// docs/ARCHITECTURE.md, "One picture": who may import whom.
@Suite struct ImportTests {
    @Test func `every target imports only what its row allows`() {
        let findings = Project.shared.sources.flatMap { ImportTable.violations(in: $0) }
        #expect(Project.shared.sources.count > 100)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test func `the table itself keeps the rows`() {
        #expect(ImportTable.contradictions(ImportTable.rows) == [])
        let upward = ["Routing": ImportTable.Row(1, "Cluster"), "Cluster": ImportTable.Row(2, "")]
        #expect(ImportTable.contradictions(upward) == ["Routing may not import Cluster"])
    }

    @Test func `every folder of Sources has a row, and every row a folder`() {
        #expect(Project.shared.targets == ImportTable.rows.keys.sorted())
    }

    @Test func `the applications and the SDK import nothing of the cluster`() {
        let project = Project.shared
        let cluster = Set(["Platform", "Domain", "Node", "Lab"].flatMap(project.targets(inGroup:)))
        let applications = project.targets(inGroup: "Apps")
        #expect(cluster.contains("Routing") && applications.contains("AppCore"))
        for target in applications + ["TandemSDK"] {
            #expect(ImportTable.rows[target] != nil, "\(target) has no row")
            let forbidden = Self.reachable(from: target, in: ImportTable.rows).intersection(cluster)
            #expect(forbidden.isEmpty, "\(target) may use the cluster only through its HTTP API")
        }
    }

    @Test func `an import through another target is found`() {
        let rows = ["App": ImportTable.Row(2, "Tool"), "Tool": ImportTable.Row(1, "Routing Yams")]
        #expect(Self.reachable(from: "App", in: rows) == ["Tool", "Routing", "Yams"])
    }

    /// Returns the modules that `target` may import, directly or through other targets.
    private static func reachable(from target: String, in rows: [String: ImportTable.Row]) -> Set<String> {
        var found: Set<String> = []
        var pending = [target]
        while let next = pending.popLast() {
            pending += (rows[next]?.imports ?? []).filter { found.insert($0).inserted }
        }
        return found
    }

    @Test func `acceptance tests know the product by its HTTP API alone`() {
        let files = Project.shared.swift.filter { $0.path.hasPrefix("Tests/Cluster/AcceptanceTests/") }
        #expect(!files.isEmpty)
        let findings = files.flatMap { ImportTable.productImports(in: $0) }
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test(arguments: [
        "import Foundation", "public import Cluster", "  @preconcurrency import NIOCore",
        "import struct Foundation.Date", "@_spi(Testing) internal import ContactCentre",
    ])
    func `a planted import in a pure target is found`(line: String) {
        let file = ProjectFile("Sources/Domain/Queues/Planted.swift", "// import Primitives\n\(line)\n")
        #expect(ImportTable.violations(in: file).map(\.line) == [2])
    }

    @Test func `comments, strings and allowed imports are no findings`() {
        let text = "import Primitives\n// import Foundation\n/* import NIO */ let text = \"import Foundation\"\n"
        #expect(ImportTable.violations(in: ProjectFile("Sources/Domain/Queues/Fine.swift", text)).isEmpty)
    }

    @Test func `a planted target without a row is found`() {
        #expect(ImportTable.violations(in: ProjectFile("Sources/Domain/Rules/New.swift", "")).count == 1)
    }

    @Test func `a planted product import in an acceptance test is found`() {
        let file = ProjectFile("Tests/Acceptance/BO01/Planted.swift", "import Testing\n@testable import Routing\n")
        #expect(ImportTable.productImports(in: file).map(\.line) == [2])
    }
}
