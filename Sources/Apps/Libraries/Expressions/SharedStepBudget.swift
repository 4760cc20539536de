import Synchronization

/// Limits the steps of many expressions and templates together, in addition to the limit of each.
package final class SharedStepBudget: Sendable {
    @TaskLocal static var current: SharedStepBudget?

    private let spent = Atomic(0)
    private let limit: Int
    private let work: String
    private let outer: SharedStepBudget?

    /// - Parameters:
    ///   - limit: the number of steps.
    ///   - work: the end of the error message, such as "in one turn".
    ///   - outer: a budget that is charged as well.
    package init(_ limit: Int, _ work: String, within outer: SharedStepBudget? = nil) {
        self.limit = limit
        self.work = work
        self.outer = outer
    }

    /// The error message, once the budget is exhausted.
    package var failure: String? {
        guard spent.load(ordering: .relaxed) > limit else { return outer?.failure }
        return "the expressions and templates take more than \(limit) steps \(work)"
    }

    /// Charges all parsing and evaluating in `body` to this budget.
    package func charging<Result>(_ body: () -> Result) -> Result { Self.$current.withValue(self, operation: body) }

    func spend(_ steps: Int) {
        spent.add(steps, ordering: .relaxed)
        outer?.spend(steps)
    }
}
