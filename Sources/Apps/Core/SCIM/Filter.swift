import Foundation
import JSONDocuments
import TandemSDK

/// A condition on a resource, or on one value of a multi-valued attribute (RFC 7644 section 3.4.2.2).
package indirect enum Filter: Sendable {
    package enum Comparison: String, Sendable {
        case eq, ne, co, sw, ew, gt, ge, lt, le
    }

    case present([Attribute])
    case compare([Attribute], Comparison, JSONValue)
    /// One value of the attribute meets the inner filter.
    case within([Attribute], Filter)
    case and([Filter])
    case or([Filter])
    case not(Filter)

    package init(_ text: String, for type: ResourceType) throws { self = try FilterParser.parse(text, in: type.root) }

    package func matches(_ resource: JSONValue) -> Bool {
        switch self {
        case .present(let path): return !Self.values(at: path, in: resource).isEmpty
        case .within(let path, let inner): return Self.values(at: path, in: resource).contains(where: inner.matches)
        case .and(let terms): return terms.allSatisfy { $0.matches(resource) }
        case .or(let terms): return terms.contains { $0.matches(resource) }
        case .not(let inner): return !inner.matches(resource)
        case .compare(let path, let comparison, let operand):
            let values = Self.values(at: path, in: resource)
            guard let leaf = path.last, !values.isEmpty else { return comparison == .ne }
            let right = leaf.comparable(operand)
            return values.contains { Self.holds(leaf.comparable($0), comparison, right) }
        }
    }

    /// The top-level attributes that every match must equal, as an object. A store can look these up in an index.
    package var equalities: JSONValue {
        switch self {
        case .compare(let path, .eq, let operand) where path.count == 1: .object([.init(path[0].name, operand)])
        case .and(let terms): .object(terms.flatMap { $0.equalities.members ?? [] })
        default: [:]
        }
    }

    private static func values(at path: [Attribute], in resource: JSONValue) -> [JSONValue] {
        path.reduce([resource]) { (parents: [JSONValue], attribute: Attribute) in
            parents.compactMap { $0[attribute.name] }.flatMap { $0.list ?? [$0] }
        }
    }

    private static func holds(_ left: String?, _ comparison: Comparison, _ right: String?) -> Bool {
        guard let left, let right else { return false }
        return switch comparison {
        case .eq: left == right
        case .ne: left != right
        case .co: right.isEmpty || left.contains(right)
        case .sw: left.hasPrefix(right)
        case .ew: left.hasSuffix(right)
        case .gt: left > right
        case .ge: left >= right
        case .lt: left < right
        case .le: left <= right
        }
    }
}

extension Attribute {
    /// Returns a text that compares as the value does, or nil if the value has another type.
    func comparable(_ value: JSONValue) -> String? {
        switch type {
        case .boolean: value.lenientFlag.map { "\($0)" }
        case .dateTime: (try? TandemJSON.decode(Date.self, from: value.encoded)).map(TandemJSON.text)
        case .string, .reference: isCaseExact ? value.text : value.text?.lowercased()
        case .complex: nil
        }
    }
}
