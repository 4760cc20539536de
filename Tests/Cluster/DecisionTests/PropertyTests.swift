import DecisionDocuments
import DecisionTables
import Foundation
import JSONDocuments
import Primitives
import Testing

/// Random tables against brute force. `TABLE_SEEDS` sets the number of tables.
@Suite struct PropertyTests {
    private let seeds = 0..<(ProcessInfo.processInfo.environment["TABLE_SEEDS"].flatMap { UInt64($0) } ?? 100)
    private let schema = RandomTable.schema

    @Test func `the indexes agree with testing each row`() throws {
        for seed in seeds {
            var model = RandomTable(seed: seed, rowLimit: seed % 5 == 0 ? 200 : 6)
            let table = try CompiledTable(model.table, schema: schema)
            for _ in 0..<15 {
                let inputs = model.inputs()
                let rows = model.selected(model.matches(inputs))
                let decision = try? table.evaluate(inputs, trace: true)
                check(decision?.results.compactMap { $0[0].number }, model.results(rows), "seed \(seed)")
                guard let decision else { continue }
                let untraced = try table.evaluate(inputs)
                check([decision.rows, untraced.rows], [rows, rows], "seed \(seed)")
                check(untraced.results, decision.results, "seed \(seed)")
                check(decision.trace?.failedColumns, model.failedColumns(inputs), "seed \(seed)")
            }
        }
    }

    /// Only a long table with many different constants has slots between the index's stored sets.
    @Test func `a long table of distinct ranges agrees with testing each row`() throws {
        var random = SeededRandom(seed: 1)
        let ranges = (0..<1_200).map { _ in [random.below(5_000), random.below(5_000)].sorted() }
        var table = DecisionTable()
        table.hitPolicy = .all
        table.inputs = [.init(attribute: "count"), .init(attribute: "amount")]
        table.outputs = [.init(attribute: "score")]
        table.rows = ranges.map { .init(when: ["\($0[0] % 2)", "\($0[0])..\($0[1]), \($0[0])"], then: ["1"]) }
        let compiled = try CompiledTable(table, schema: schema)
        for amount in seeds.map({ _ in random.below(5_000) }) {
            let expected = zip(1..., ranges).filter { $1[0].isMultiple(of: 2) && ($1[0]...$1[1]).contains(amount) }
            let decision = try compiled.evaluate(["count": .number(0), "amount": .number(Double(amount))])
            check(decision.rows, expected.map(\.0), "amount \(amount)")
        }
    }

    @Test func `analysis agrees with trying every input, and stays true on a small budget`() throws {
        for seed in seeds {
            let model = RandomTable(seed: seed, rowLimit: seed % 25 == 0 ? 100 : 8)
            let table = try CompiledTable(model.table, schema: schema)
            let names = table.inputs.map(\.name)
            let matches = Set(RandomTable.allInputs(names).map(model.matches))
            let full = TableAnalysis(table)
            check(full.isComplete, !names.contains("limit"), "seed \(seed)")
            check(TableAnalysis(table, budget: 0).isComplete, false, "seed \(seed)")
            for analysis in [full, TableAnalysis(table, budget: Int(seed % 100) * 200)] {
                compare(analysis, model, matches, "seed \(seed)")
            }
        }
    }

    private func compare(_ analysis: TableAnalysis, _ model: RandomTable, _ matches: Set<[Int]>, _ context: String) {
        let used = Set(matches.flatMap(model.selected))
        for finding in analysis.findings {
            let rows = finding.example.map(model.matches)
            switch finding.kind {
            case .gap: check(rows, [], context)
            case .overlap: check(rows?.filter(finding.rows.contains), finding.rows, context)
            case .unreachable: check(used.intersection(finding.rows), [], context)
            }
        }
        guard analysis.isComplete else { return }
        check(analysis.findings.contains { $0.kind == .gap }, matches.contains([]), context)
        check(analysis.findings.count { $0.kind == .unreachable }, model.table.rows.count - used.count, context)
        var conflicts: Set<[Int]> = []
        for rows in matches where model.results(rows) == nil && conflicts.count < 100 {
            for first in rows {
                for second in rows where first < second && model.results([first, second]) == nil {
                    conflicts.insert([first, second])
                }
            }
        }
        check(analysis.findings.count { $0.severity == .error }, min(conflicts.count, 100), context)
    }

    @Test func `a table survives JSON, CSV and DMN`() throws {
        check(RuleSchema(json: schema.json), schema, "schema")
        for seed in seeds {
            var model = RandomTable(seed: seed, rowLimit: 6)
            let (table, context) = (model.table, "seed \(seed)")
            check(Schema.object(DecisionTable.fields).problems(of: table.json), [], context)
            check(DecisionTable(json: table.json), table, context)
            check(try TableCSV.read(Array(TableCSV.write(table).utf8), into: table, schema: schema), table, context)
            let original = try CompiledTable(table, schema: schema)
            let file = try TableDMN.read(Array(TableDMN.write(original, id: "t", name: "A & \"B\"").utf8))
            let copy = try CompiledTable(file.table, schema: file.schema)
            check(file.name, "A & \"B\"", context)
            check(copy.inputs, original.inputs, context)
            check(file.table.rows.map { [$0.id, $0.note] }, table.rows.map { [$0.id, $0.note] }, context)
            for _ in 0..<10 {
                let inputs = model.inputs()
                check(
                    try? copy.evaluate(inputs, trace: true).json, try? original.evaluate(inputs, trace: true).json,
                    context)
            }
        }
    }

    @Test func `a cell of random tokens is refused, or means the same after export and import`() throws {
        let tokens =
            #"1|2.5|-|e|a|é|.|..|,|, | |"|"x"|“|”|\|\u0007|(|)|[|]|?|<|=|!=|not(|null|contains |09:30|2026-01-31"#
            .split(separator: "|")
        var random = SeededRandom(seed: 1)
        for _ in 0..<seeds.count * 10 {
            let cell = (0...random.below(5)).map { _ in random.one(of: tokens) }.joined()
            let attribute = RuleAttribute(name: "x", type: random.one(of: [.string, .string, .number, .date, .time]))
            var table = DecisionTable()
            table.inputs = [.init(attribute: "x", comparator: random.one(of: DecisionTable.Comparator.allCases))]
            table.outputs = [.init(attribute: "x")]
            table.rows = [.init(when: [cell], then: [attribute.type == .string ? cell : "-"])]
            guard let original = try? CompiledTable(table, schema: RuleSchema(attributes: [attribute])) else {
                continue
            }
            let written = TableDMN.write(original, id: "t", name: "t")
            let file = try TableDMN.read(Array(written.utf8))
            check(TableDMN.write(try CompiledTable(file.table, schema: file.schema), id: "t", name: "t"), written, cell)
        }
    }
}
