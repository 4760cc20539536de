import Database

/// Tables that appear as one kind of data on the retention page, with the period or the bound that limits them.
///
/// Several features can add tables and rules to the same kind.
package struct DataKind: Sendable {
    /// A period that an administrator can change, in days.
    package struct Period: Sendable {
        package let standard: Int
        /// The shortest period with which the feature still works.
        package let minimum: Int

        package init(_ standard: Int, minimum: Int = 30) {
            self.standard = standard
            self.minimum = minimum
        }
    }

    package struct Table: Sendable {
        package let name: String
        /// States what limits the table, if the kind's period does not.
        package let bound: String?
    }

    /// Part of the API. It never changes.
    package let id: String
    package let title: String
    package let description: String
    package let period: Period?
    package private(set) var tables: [Table] = []
    package private(set) var rules: [ExpiryRule] = []
    /// Queries with the column `bytes`, and one row for each stored file.
    package private(set) var files: [SQL] = []

    package init(_ id: String, _ title: String, _ description: String, period: Period? = nil) {
        self.id = id
        self.title = title
        self.description = description
        self.period = period
    }

    /// Adds a rule and its table.
    /// - Parameter dependents: tables whose rows are deleted with those of the rule.
    package func expiring(_ rule: ExpiryRule, with dependents: [String] = []) -> DataKind {
        var kind = sweeping(rule)
        kind.tables += ([rule.table] + dependents).map { Table(name: $0, bound: nil) }
        return kind
    }

    /// Adds a rule for some rows of a table that is listed elsewhere.
    package func sweeping(_ rule: ExpiryRule) -> DataKind {
        var kind = self
        kind.rules.append(rule)
        return kind
    }

    /// Adds tables that something other than a period limits.
    package func tables(_ names: String..., bound: String) -> DataKind {
        var kind = self
        kind.tables += names.map { Table(name: $0, bound: bound) }
        return kind
    }

    package func files(_ sizes: SQL) -> DataKind {
        var kind = self
        kind.files.append(sizes)
        return kind
    }

    /// Returns the core's and the features' kinds, and joins the declarations that have the same id.
    static func all(of features: [any Feature.Type]) -> [DataKind] {
        (core + features.flatMap { $0.storedData }).reduce(into: []) { kinds, part in
            guard let index = kinds.firstIndex(where: { $0.id == part.id }) else { return kinds.append(part) }
            kinds[index].tables += part.tables
            kinds[index].rules += part.rules
            kinds[index].files += part.files
        }
    }
}
