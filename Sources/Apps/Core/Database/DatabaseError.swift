package enum DatabaseError: Error, CustomStringConvertible {
    /// PostgreSQL cannot be reached, or is read-only or overloaded. A statement in flight may have been committed.
    case unavailable(String)
    /// PostgreSQL refused the statement; `code` is its SQLSTATE.
    case refused(code: String, message: String)
    /// The data or the schema is not what this program expects.
    case unexpected(String)

    package var isUniqueViolation: Bool {
        if case .refused("23505", _) = self { true } else { false }
    }

    package var description: String {
        switch self {
        case .unavailable(let reason): "PostgreSQL is not available: \(reason)"
        case .refused(let code, let message): "PostgreSQL refused a statement (\(code)): \(message)"
        case .unexpected(let reason): reason
        }
    }
}
