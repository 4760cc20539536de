/// One possible explanation of a history up to some moment, which Lowe calls a configuration.
struct LinearizationWay<State: Hashable> {
    var state: State
    /// Ascending indices of operations that took effect and have no response yet.
    var taken: [Int] = []
    /// Ascending indices of operations of unknown outcome that took effect.
    var used: [Int] = []

    func contains(_ operation: Int) -> Bool { taken.contains(operation) || used.contains(operation) }
}

extension [Int] {
    /// Returns this ascending list with one more element.
    func inserting(_ element: Int) -> [Int] {
        var copy = self
        copy.insert(element, at: firstIndex { $0 > element } ?? endIndex)
        return copy
    }
}
