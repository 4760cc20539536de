import Foundation
import JSONDocuments

/// A value during evaluation.
enum Value: Sendable {
    case null
    case bool(Bool)
    case int(Int64)
    case double(Double)
    case string(String)
    case timestamp(Instant)
    case duration(nanoseconds: Int64)
    indirect case list(Items)
    indirect case map(Entries)
    indirect case optional(Value?)

    /// The values of a collection, with cached measures: shared storage can make a walk exponentially long.
    struct Items {
        let values: [Value]
        let bytes: Int
        let depth: Int

        init(_ values: [Value]) {
            self.values = values
            bytes = values.reduce(0) { $0 + $1.bytes + 8 }
            depth = values.reduce(0) { max($0, $1.depth) } + 1
        }
    }

    /// The entries of a map, in their original order.
    struct Entries {
        let keys: Items
        let items: Items
        private var positions: [Key: Int] = [:]

        init(keys: [Value], values: [Value]) {
            self.keys = Items(keys)
            items = Items(values)
            for (position, value) in keys.enumerated().reversed() {
                if case .double = value { continue }
                if let key = value.key { positions[key] = position }
            }
        }

        /// Whether the keys are distinct strings, ints or bools.
        var isValid: Bool { positions.count == keys.values.count }

        subscript(value: Value) -> Value? { value.key.flatMap { positions[$0] }.map { items.values[$0] } }
    }

    /// Strings are compared as bytes, because CEL does not normalize Unicode and Swift does.
    enum Key: Hashable {
        case bool(Bool), int(Int64), string([UInt8])
    }

    var key: Key? {
        switch self {
        case .bool(let flag): .bool(flag)
        case .int(let number): .int(number)
        case .double(let number): Int64(exactly: number).map(Key.int)
        case .string(let text): .string(Array(text.utf8))
        default: nil
        }
    }

    /// The size that counts towards limits: a string's UTF-8, plus 8 bytes for each item and key.
    var bytes: Int {
        switch self {
        case .string(let text): text.utf8.count
        case .list(let items): items.bytes
        case .map(let entries): entries.keys.bytes + entries.items.bytes
        case .optional(let value?): value.bytes
        default: 0
        }
    }

    var depth: Int {
        switch self {
        case .list(let items): items.depth
        case .map(let entries): entries.items.depth
        case .optional(let value?): value.depth + 1
        default: 0
        }
    }

    var typeName: String {
        switch self {
        case .null: "null"
        case .bool: "bool"
        case .int: "int"
        case .double: "double"
        case .string: "string"
        case .timestamp: "timestamp"
        case .duration: "duration"
        case .list: "list"
        case .map: "map"
        case .optional: "optional"
        }
    }

    /// The result of `string()`; nil for the types that it does not convert.
    var text: String? {
        switch self {
        case .bool(let flag): "\(flag)"
        case .int(let number): "\(number)"
        case .double(let number): "\(number)".hasSuffix(".0") ? String("\(number)".dropLast(2)) : "\(number)"
        case .string(let text): text
        case .timestamp(let instant): instant.text
        case .duration(let nanoseconds): DurationText.format(nanoseconds)
        default: nil
        }
    }

    init(_ json: JSONValue) {
        switch json {
        case .null: self = .null
        case .flag(let flag): self = .bool(flag)
        case .integer(let number): self = .int(number)
        case .number(let number): self = .double(number)
        case .text(let text): self = .string(text)
        case .list(let items): self = .list(Items(items.map(Value.init)))
        case .object(let members):
            self = .map(Entries(keys: members.map { .string($0.name) }, values: members.map { Value($0.value) }))
        }
    }

    func json() throws(OperationError) -> JSONValue {
        switch self {
        case .null: return .null
        case .bool(let flag): return .flag(flag)
        case .int(let number): return .integer(number)
        case .double(let number):
            guard number.isFinite else { throw OperationError("the result is not a finite number") }
            return .number(number)
        case .string, .timestamp, .duration: return text.map(JSONValue.text) ?? .null
        case .optional(let value): return try value?.json() ?? .null
        case .list(let items): return .list(try items.values.map { item throws(OperationError) in try item.json() })
        case .map(let entries):
            var members: [JSONValue.Member] = []
            for (key, value) in zip(entries.keys.values, entries.items.values) {
                guard case .string(let name) = key else { throw OperationError("a result's map keys must be strings") }
                members.append(JSONValue.Member(name, try value.json()))
            }
            return .object(members)
        }
    }

    /// CEL's equality: numbers compare across types, and values of other different types are unequal.
    func equals(_ other: Value) -> Bool {
        switch (self, other) {
        case (.null, .null), (.optional(nil), .optional(nil)): true
        case (.optional(let left?), .optional(let right?)): left.equals(right)
        case (.list(let left), .list(let right)): left.values.elementsEqual(right.values) { $0.equals($1) }
        case (.map(let left), .map(let right)):
            left.keys.bytes == right.keys.bytes
                && zip(left.keys.values, left.items.values).allSatisfy { right[$0]?.equals($1) == true }
        default: order(other) == 0
        }
    }

    /// Returns -1, 0 or 1; NaN if either value is NaN; nil if the types have no order.
    func order(_ other: Value) -> Double? {
        func sign<Number: Comparable>(_ left: Number, _ right: Number) -> Double {
            if left == right { 0 } else if left < right { -1 } else if left > right { 1 } else { .nan }
        }
        switch (self, other) {
        case (.int(let left), .int(let right)), (.duration(let left), .duration(let right)): return sign(left, right)
        case (.double(let left), .double(let right)): return sign(left, right)
        case (.int(let left), .double(let right)): return sign(Double(left), right)
        case (.double(let left), .int(let right)): return sign(left, Double(right))
        case (.bool(let left), .bool(let right)): return sign(left ? 1 : 0, right ? 1 : 0)
        case (.timestamp(let left), .timestamp(let right)): return sign(left.nanoseconds, right.nanoseconds)
        case (.string(let left), .string(let right)):
            let difference = memcmp(left, right, min(left.utf8.count, right.utf8.count))
            return difference == 0 ? sign(left.utf8.count, right.utf8.count) : sign(difference, 0)
        default: return nil
        }
    }
}
