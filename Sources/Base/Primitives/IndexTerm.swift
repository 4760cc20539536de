/// A property by which a shard's index finds entities, such as "in queue billing".
///
/// A term is a hash, so a query can return an entity that lacks the property; the caller checks each result. Evicted
/// entities keep the terms that they had, so never rename a term, and do not expect a new one to find them. Query for a
/// new term only once the version floor guarantees that all nodes index it.
public struct IndexTerm: Sendable, Hashable, WireValue {
    /// A query that requires this term skips the evicted entities.
    public static let open = IndexTerm("open")
    public static let ended = IndexTerm("ended")

    public let hash: UInt64

    public init(_ name: String, _ value: String = "") {
        hash = StableHash.combine(StableHash.of(name), StableHash.of(value))
    }

    public func encode(into writer: inout ByteWriter) { writer.write(hash) }
    public init(from reader: inout ByteReader) throws(WireError) { hash = try reader.read(UInt64.self) }
}

/// Selects the entities that have at least one term of every clause.
public struct IndexQuery: Sendable, Equatable, WireValue {
    public static let clauseLimit = 32
    public static let termLimit = 4_096

    public private(set) var clauses: [[IndexTerm]] = []
    /// Evicted entities that were created in an earlier second are left out.
    public var createdFrom = Instant.zero

    public init(_ terms: IndexTerm...) { for term in terms { require(term) } }

    public mutating func require(_ term: IndexTerm) { require(anyOf: [term]) }

    /// Adds a clause. One that exceeds a limit is left out, which only widens the result.
    public mutating func require(anyOf terms: [IndexTerm]) {
        if clauses.count < Self.clauseLimit, terms.count <= Self.termLimit { clauses.append(terms) }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeCount(clauses.count)
        for clause in clauses { writer.write(clause) }
        writer.write(createdFrom)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        for _ in 0..<(try reader.readCount(limit: Self.clauseLimit)) {
            clauses.append(try reader.readList(limit: Self.termLimit))
        }
        createdFrom = try reader.readInstant()
    }
}
