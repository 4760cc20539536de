/// The configurations that a search has visited at one event, without those that another one subsumes.
///
/// If two configurations differ only in the operations of unknown outcome that they have used, the one that used fewer
/// subsumes the other.
struct VisitedWays<State: Hashable> {
    private struct Key: Hashable {
        var state: State
        var taken: [Int]
    }

    /// No set of one key is a subset of another.
    private var used: [Key: [[Int]]] = [:]

    /// Records a configuration.
    /// - Parameter work: is raised by the number of comparisons.
    /// - Returns: `false` if this configuration, or one that subsumes it, was already visited.
    mutating func insert(_ way: LinearizationWay<State>, work: inout Int) -> Bool {
        let key = Key(state: way.state, taken: way.taken)
        guard let known = used[key] else {
            used[key] = [way.used]
            return true
        }
        work += known.count
        if known.contains(where: { Self.isSubset($0, of: way.used) }) { return false }
        used[key] = known.filter { !Self.isSubset(way.used, of: $0) } + [way.used]
        return true
    }

    /// Both ascending.
    private static func isSubset(_ part: [Int], of whole: [Int]) -> Bool {
        guard part.count <= whole.count else { return false }
        var place = whole.startIndex
        for element in part {
            while place < whole.endIndex, whole[place] < element { place += 1 }
            guard place < whole.endIndex, whole[place] == element else { return false }
            place += 1
        }
        return true
    }
}
