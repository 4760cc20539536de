/// A minimization over variables that are at least 0, in the files of the solver CBC.
package struct LinearProgram: Sendable {
    package struct Solution: Sendable {
        var values: [Int: Double] = [:]
        /// No solution costs less.
        package let bound: Double

        /// Reads the output of `cbc -barrier -solution stdout`. Returns nil unless it has the optimum.
        package init?(output: String) {
            let lines = output.split(separator: "\n")
            guard let head = lines.lastIndex(where: { $0.hasPrefix("Optimal - objective value ") }),
                let bound = lines[head].split(separator: " ").last.flatMap({ Double($0) })
            else { return nil }
            self.bound = bound
            for line in lines[(head + 1)...] {
                // A value that breaks a bound is marked with **.
                let fields = line.split(separator: " ").drop { $0 == "**" }.prefix(3).map { $0.drop { $0 == "c" } }
                if fields.count == 3, let column = Int(fields[1]), let value = Double(fields[2]) {
                    values[column] = value
                }
            }
        }
    }

    private var rows: [(low: Int?, high: Int?)] = []
    private var columns: [(cost: Double, high: Int?, entries: [(row: Int, factor: Int)])] = []

    mutating func addRow(low: Int?, high: Int?) -> Int {
        rows.append((low, high))
        return rows.count - 1
    }

    @discardableResult
    mutating func addColumn(cost: Double = 0, high: Int? = nil, _ entries: [(row: Int, factor: Int)]) -> Int {
        columns.append((cost, high, entries))

        return columns.count - 1
    }

    /// In free MPS.
    package var file: [UInt8] {
        var text = "NAME week FREE\nROWS\n N cost\n"
        for (index, row) in rows.enumerated() {
            text += " \(row.low == row.high ? "E" : row.low == nil ? "L" : "G") r\(index)\n"
        }
        text += "COLUMNS\n"
        for (index, column) in columns.enumerated() {
            text += " c\(index) cost \(column.cost)\n"
            for (row, factor) in column.entries { text += " c\(index) r\(row) \(factor)\n" }
        }
        text += "RHS\n"
        for (index, row) in rows.enumerated() { text += " rhs r\(index) \(row.low ?? row.high ?? 0)\n" }
        text += "RANGES\n"
        for case (let index, (let low?, let high?)) in rows.enumerated() where low != high {
            text += " range r\(index) \(high - low)\n"
        }
        text += "BOUNDS\n"
        for (index, column) in columns.enumerated() {
            if let high = column.high { text += " UP bound c\(index) \(high)\n" }
        }
        return Array((text + "ENDATA\n").utf8)
    }
}
