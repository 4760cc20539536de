import DecisionTables
import Primitives

typealias Inputs = [String: RuleValue]

extension SeededRandom {
    mutating func below(_ count: Int) -> Int { Int(next() % UInt64(count)) }
    mutating func one<Item>(of items: [Item]) -> Item { items[below(items.count)] }
}

/// A random table with a reference evaluator, which shares no code with the cell parser or the indexes.
struct RandomTable {
    struct Cell {
        let text: String
        let holds: (Inputs) -> Bool
    }

    private static let tiers = ["Gold", "a, \"b\"", "=1+1", "null", "<é&"]
    /// Values that cover every case which the cells can distinguish.
    private static let domains: [String: [RuleValue]] = [
        "count": (0...6).map { .number(Double($0)) }, "limit": (0...6).map { .number(Double($0)) },
        "amount": (-1...13).map { RuleValue.number(Double($0) / 2) } + [RuleValue.null],
        "day": (10...18).map { .text("2026-02-\($0)") }, "tier": tiers.map(RuleValue.text),
        "word": ["", "a", "b", "ab", "ba", "ax", "xa", "xb", "xab", "axb", "abx", "abxb", "xabx", "xabxb", "axabx"].map(
            RuleValue.text),
        "tags": [[], ["p"], ["q"], ["p", "q"]].map { .list($0.map(RuleValue.text)) },
    ]

    static var schema: RuleSchema {
        var count = RuleAttribute(name: "count", type: .integer)
        (count.minimum, count.maximum) = (.number(0), .number(6))
        var limit = count
        limit.name = "limit"
        var amount = RuleAttribute(name: "amount", type: .number)
        amount.isOptional = true
        var tier = RuleAttribute(name: "tier", type: .enumeration)
        tier.values = tiers
        var tags = RuleAttribute(name: "tags", type: .skill)
        tags.isList = true
        return RuleSchema(attributes: [
            count, limit, amount, tier, tags, RuleAttribute(name: "day", type: .date),
            RuleAttribute(name: "word", type: .string), RuleAttribute(name: "score", type: .integer),
        ])
    }

    private static let ranking: [Double] = [2, -1, 3]

    var table = DecisionTable()
    private var cells: [[Cell]] = []
    private var scores: [Double] = []
    private var random: SeededRandom

    init(seed: UInt64, rowLimit: Int) {
        random = SeededRandom(seed: seed)
        table.hitPolicy = random.one(of: HitPolicy.allCases + [.first, .last, .priority])
        let names = (0...random.below(3)).map { _ in random.one(of: ["count", "amount", "day", "tier", "word", "tags"])
        }
        table.inputs = names.map { .init(attribute: $0) }
        table.outputs = [.init(attribute: "score", priorities: Self.ranking.map(RuleValue.number))]
        for index in 0..<random.below(rowLimit + 1) {
            let row = names.map { cell($0) }
            cells.append(row)
            scores.append(random.one(of: Self.ranking))
            let note: String? = random.one(of: [nil, "@SUM(A1)", "'a';\t=b", "two\nlines", "007", "]]> & <"])
            table.rows.append(
                .init(id: "r\(index)", when: row.map(\.text), then: ["\(Int(scores[index]))"], note: note))
        }
    }

    mutating func inputs() -> Inputs {
        var inputs: Inputs = [:]
        for name in Self.domains.keys.sorted() { inputs[name] = random.one(of: Self.domains[name] ?? []) }
        return inputs
    }

    static func allInputs(_ names: [String]) -> [Inputs] {
        names.reduce([[:]]) { (partial: [Inputs], name: String) in
            partial.flatMap { inputs in domains[name, default: []].map { inputs.merging([name: $0]) { $1 } } }
        }
    }

    func failedColumns(_ inputs: Inputs) -> [[Int]] {
        cells.map { row in row.indices.filter { !row[$0].holds(inputs) } }
    }
    func matches(_ inputs: Inputs) -> [Int] { zip(1..., failedColumns(inputs)).filter(\.1.isEmpty).map(\.0) }
    func score(_ row: Int) -> Double { scores[row - 1] }

    /// Returns the matching rows that the hit policy uses.
    func selected(_ rows: [Int]) -> [Int] {
        let ranked = Self.ranking.flatMap { value in rows.filter { score($0) == value } }
        return switch table.hitPolicy {
        case .first: Array(rows.prefix(1))
        case .last: Array(rows.suffix(1))
        case .priority: Array(ranked.prefix(1))
        case .outputOrder: ranked
        default: rows
        }
    }

    /// Returns `nil` if the rows violate the hit policy.
    func results(_ rows: [Int]) -> [Double]? {
        let values = rows.map(score)
        return switch table.hitPolicy {
        case .unique: values.count > 1 ? nil : values
        case .any: Set(values).count > 1 ? nil : Array(Set(values))
        case .sum: values.isEmpty ? [] : [values.reduce(0, +)]
        case .min: Array(values.sorted().prefix(1))
        case .max: Array(values.sorted().suffix(1))
        case .count: [Double(values.count)]
        default: values
        }
    }

    private mutating func cell(_ name: String) -> Cell {
        if random.chance(200) { return Cell(text: random.one(of: ["", "-"])) { _ in true } }
        let terms = (0...random.below(2)).map { _ in term(name) }
        let text = terms.map(\.text).joined(separator: ", ")
        if random.chance(800) { return Cell(text: text) { inputs in terms.contains { $0.holds(inputs) } } }
        return Cell(text: "not(\(text))") { inputs in inputs[name] != .null && !terms.contains { $0.holds(inputs) } }
    }

    private mutating func term(_ name: String) -> Cell {
        if random.chance(50) { return Cell(text: "null") { $0[name] == .null } }
        switch name {
        case "tier":
            let tier = random.one(of: Self.tiers)
            return Cell(text: tier.debugDescription) { $0[name]?.text == tier }
        case "tags":
            let tag = random.one(of: ["p", "q"])
            return Cell(text: tag) { $0[name]?.items.contains(.text(tag)) == true }
        case "word":
            let tests: [(String, (String) -> Bool)] = [
                ("ab", { $0 == "ab" }), ("= b", { $0 == "b" }), ("starts with a", { $0.hasPrefix("a") }),
                ("ends with b", { $0.hasSuffix("b") }), ("contains ab", { $0.contains("ab") }),
            ]
            let (text, holds) = random.one(of: tests)
            return Cell(text: text) { holds($0[name]?.text ?? "") }
        case "count" where random.chance(50):
            return Cell(text: "> limit") { ($0[name]?.number ?? .nan) > ($0["limit"]?.number ?? .nan) }
        default: return comparison(name)
        }
    }

    private mutating func comparison(_ name: String) -> Cell {
        let ends = [random.below(7), random.below(7)].sorted()
        let texts: [String] = ends.map { name == "day" ? "2026-02-\($0 + 11)" : "\($0)" }
        let (low, high, start, end) = (Double(ends[0]), Double(ends[1]), texts[0], texts[1])
        let (text, holds): (String, (Double) -> Bool)
        switch random.below(7) {
        case 0: (text, holds) = (start, { $0 == low })
        case 1: (text, holds) = ("< \(start)", { $0 < low })
        case 2: (text, holds) = ("<=\(start)", { $0 <= low })
        case 3: (text, holds) = (">\(end)", { $0 > high })
        case 4: (text, holds) = (">= \(end)", { $0 >= high })
        case 5: (text, holds) = ("\(start)..\(end)", { $0 >= low && $0 <= high })
        default: (text, holds) = ("(\(start)..\(end))", { $0 > low && $0 < high })
        }
        return Cell(text: text) { inputs in
            guard let day = inputs[name]?.text else { return holds(inputs[name]?.number ?? .nan) }
            return holds((Double(day.filter(\.isNumber)) ?? .nan) - 20_260_211)
        }
    }
}
