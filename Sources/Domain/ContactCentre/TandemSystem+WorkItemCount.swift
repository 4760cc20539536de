public import Cluster
public import Primitives

extension TandemSystem {
    /// Counts the open work items that have a term, such as a worktype or a workbin.
    public func openWorkItemCount(_ term: IndexTerm) async throws -> Int {
        Int(try await rows(matching: IndexQuery(.open, term), RowQuery(), limit: 0).total)
    }
}
