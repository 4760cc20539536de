import Foundation
import JSONDocuments

/// The variables that expressions can read. Creating a scope converts every value, so reuse it.
package struct ExpressionScope: Sendable {
    private(set) var values: [String: Value]

    /// - Parameter now: the value of the timestamp variable `now`, which is rounded to milliseconds.
    package init(_ variables: [String: JSONValue], now: Date? = nil) {
        values = variables.mapValues(Value.init)
        if let now, let milliseconds = Int64(exactly: (now.timeIntervalSince1970 * 1_000).rounded()) {
            values["now"] = try? .timestamp(Instant(nanoseconds: Int128(milliseconds) * 1_000_000))
        }
    }

    /// Makes a variable of each member of `object`.
    package init(object: JSONValue, now: Date? = nil) {
        self.init(Dictionary((object.members ?? []).map { ($0.name, $0.value) }) { first, _ in first }, now: now)
    }
}
