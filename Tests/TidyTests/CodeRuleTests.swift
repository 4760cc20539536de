import Testing

/// House rules of code; each rule is also shown to bite on planted text.
@Suite struct CodeRuleTests {
    private static let project = Project.shared

    private static func findings(_ files: [ProjectFile], _ rule: (ProjectFile) -> [Finding]) -> [Finding] {
        files.flatMap(rule)
    }

    @Test func `pure targets use nothing ambient`() {
        let pure = Self.project.sources.filter { $0.target.map(ImportTable.pure.contains) ?? false }
        #expect(pure.count > 20)
        let findings = Self.findings(pure, CodeRules.ambient)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test func `use cases use nothing that the simulator cannot control`() {
        let useCases = Self.project.sources.filter { $0.path.contains("ContactCentre/UseCases/") }
        #expect(useCases.count > 5)
        let findings = Self.findings(useCases, CodeRules.unsimulated)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test func `entity actors have no variables, because their methods are not serialized`() {
        let actors = Self.project.sources.filter { $0.mentions(": EntityActor {") }
        #expect(actors.count > 10)
        for file in actors {
            let members = file.codeLines.drop { !$0.contains("distributed actor") }.prefix { $0 != "}" }
            #expect(!members.contains { $0.contains(/^ {4}(?:\S+ )*var\b/) }, "\(file.path)")
        }
    }

    @Test func `no source goes around the compiler's checks`() {
        let findings = Self.findings(Self.project.sources, CodeRules.unsafe)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test func `no tuple suspends between its elements`() {
        let findings = Self.findings(Self.project.sources, TupleRule.suspensions)
        #expect(findings.isEmpty, "\(findings.report)")
        let planted = """
            return (id, .success(try await read(id)))
            let (a, b) = try await (first(), second())
            for try await (id, value) in group { send(id, await value) }
            return (await read(id), Task { await run() })
            """
        #expect(TupleRule.suspensions(in: ProjectFile("Planted.swift", planted)).map(\.line) == [1, 2])
    }

    @Test func `periodic work of the applications is declared to the scheduler`() {
        let files = Self.project.sources.filter { $0.path.hasPrefix("Sources/Apps/") }
        let loops = Self.findings(files, LoopRule.ownLoops)
        let findings =
            loops.filter { !LoopRule.exceptions.contains(where: $0.path.hasSuffix) }
            + Self.findings(files, LoopRule.ownRecurrences)
        #expect(findings.isEmpty, "\(findings.report)")
        #expect(LoopRule.exceptions.filter { name in !loops.contains { $0.path.hasSuffix(name) } } == [])
        let planted = ProjectFile(
            "Planted.swift",
            """
            while (try? await Task.sleep(for: pause)) != nil { work() }
            while !Task.isCancelled {
                if isIdle {
                    try await Task.sleep(for: pause)
                }
            }
            while .now < deadline { try await Task.sleep(for: pause) }
            try await Task.sleep(for: limit)
            return .again(at: services.now + Self.interval)
            """)
        #expect(LoopRule.ownLoops(in: planted).map(\.line) == [1, 4])
        #expect(LoopRule.ownRecurrences(in: planted).map(\.line) == [9])
    }

    @Test func `every unchecked Sendable has its proof beside it`() {
        let findings = Self.findings(Self.project.swift.filter { !isOwn($0) }, CodeRules.unproven)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test func `nothing in Sources is left for later`() {
        let findings = Self.findings(Self.project.sources, CodeRules.leftovers)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test func `nothing that puts a real node together can plant a bug`() {
        let targets = ["tandem-node", "NodeAssembly", "NodeIO", "HTTPAPI", "SecureTransport", "ContactCentre"]
        // The log's thread heeds one, and takes it from whoever makes it.
        // Use cases, like entities, only read the setting of a node that already exists.
        let files = Self.project.sources.filter {
            targets.contains($0.target ?? "") && !$0.path.hasSuffix("/LogThread.swift")
                && !$0.path.contains("ContactCentre/UseCases/")
        }
        #expect(Set(files.compactMap(\.target)).count == targets.count)
        let findings = Self.findings(files, CodeRules.planting)
        #expect(findings.isEmpty, "\(findings.report)")
        let planted = "settings.planted = .late\nlet log = LogSettings(fault: .skipFsync)\n// planted"
        #expect(CodeRules.planting(in: ProjectFile("Sources/NodeAssembly/Planted.swift", planted)).count == 2)
    }

    @Test func `files have at most 400 lines`() {
        let files = Self.project.files.filter(CodeRules.hasLineLimit)
        for suffix in [".swift", ".ts", ".tsx", ".css", ".py", "Scripts/test"] {
            #expect(files.contains { $0.path.hasSuffix(suffix) }, "no file ends in \(suffix)")
        }
        let findings = Self.findings(files, CodeRules.overlong)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    @Test func `build output, installed packages and caches are not read`() {
        for path in ["web/dist", "web/node_modules", ".ruff_cache", "Tests/EndToEnd/.pytest_cache", ".build-fuzz"] {
            #expect(Project.isToolOutput(path), "\(path)")
        }
        #expect(!Project.isToolOutput("web/src"))
        #expect(!Self.project.paths.contains { $0.hasPrefix("web/node_modules") || $0.hasPrefix("web/dist") })
    }

    @Test func `no file names a place of one machine`() {
        let findings = Self.findings(Self.project.files.filter { !isOwn($0) }, CodeRules.machinePaths)
        #expect(findings.isEmpty, "\(findings.report)")
    }

    // MARK: each rule bites

    @Test(arguments: [
        "let now = Date()", "let now = ContinuousClock()", "let now = clock.now", "Task { }", "func f() async {}",
        "let n = Int.random(in: 0...9)", "list.shuffle()", "let some = list.shuffled(\n)", "print(1)", "dump(x)",
        "var g = SystemRandomNumberGenerator()", "let one = list.randomElement()", "let hash = text.hashValue",
        "let text = \"\\(Date())\"",
    ])
    func `a planted ambient use is found`(line: String) {
        let file = ProjectFile("Sources/Routing/Planted.swift", "let first = 1\n\(line)\n")
        #expect(CodeRules.ambient(in: file).map(\.line) == [2])
    }

    @Test(arguments: [
        "let now = context.now", "// Task, async and print( in a comment", "let text = \"print(Date())\"",
        "let n = Int.random(\n    in: 0...9,\n    using: &random)", "let tasks = TaskList.empty",
        "let time = state.now",
        "let text = #\"a \" print(1)\"#", "let text = \"\"\"\n    await print(1)\n    \"\"\"", "/* /* Task */ await */",
    ])
    func `what only looks ambient is no finding`(line: String) {
        #expect(CodeRules.ambient(in: ProjectFile("Sources/Routing/Fine.swift", line)) == [])
    }

    @Test(arguments: ["let a = try! f()", "let b = c as! D", "nonisolated(unsafe) var e = 1"])
    func `a planted way around a check is found`(line: String) {
        #expect(CodeRules.unsafe(in: ProjectFile("Sources/Cluster/Planted.swift", line)).count == 1)
        #expect(CodeRules.unsafe(in: ProjectFile("Sources/Cluster/Fine.swift", "// \(line)\nlet f = try? g()")) == [])
    }

    @Test func `an unchecked Sendable needs a proof near by`() {
        let type = "final class A: @unchecked Sendable {}\n"
        let far = "// Proof: far away\n" + String(repeating: "\n", count: 20) + type
        #expect(CodeRules.unproven(in: ProjectFile("Sources/A.swift", type)).count == 1)
        #expect(CodeRules.unproven(in: ProjectFile("Sources/A.swift", far)).count == 1)
        #expect(CodeRules.unproven(in: ProjectFile("Sources/A.swift", "/// Proof: one thread.\n" + type)) == [])
    }

    @Test func `planted leftovers, length and paths are found`() {
        let word = "TO" + "DO"
        #expect(CodeRules.leftovers(in: ProjectFile("Sources/A.swift", "// \(word): later")).count == 1)
        let long = String(repeating: "\n", count: 401)
        #expect(CodeRules.overlong(ProjectFile("Sources/A.swift", long)).count == 1)
        #expect(CodeRules.overlong(ProjectFile("Sources/A.swift", String(long.dropLast()))) == [])
        let path = "/" + "home" + "/somebody"
        #expect(CodeRules.machinePaths(in: ProjectFile("docs/a.md", "see \(path)/x")).count == 1)
        #expect(CodeRules.machinePaths(in: ProjectFile("docs/a.md", "see docs\(path)/x")) == [])
    }

    /// The planted texts above.
    private func isOwn(_ file: ProjectFile) -> Bool { file.path.hasPrefix("Tests/TidyTests/") }
}
