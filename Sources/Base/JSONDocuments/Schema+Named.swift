extension Schema {
    /// The schema without the names around it. Its fields and items keep their names.
    package var unwrapped: Schema {
        if case .named(_, let schema) = self { schema.unwrapped } else { self }
    }

    /// Every named schema that this one is or contains, in order of first use, each without its own name.
    ///
    /// A name appears twice only if two different schemas use it, which is a defect that tests can look for.
    package var namedSchemas: [(name: String, schema: Schema)] {
        var found: [(name: String, schema: Schema)] = []
        collectNamed(into: &found)
        return found
    }

    private func collectNamed(into found: inout [(name: String, schema: Schema)]) {
        switch self {
        case .flag, .integer, .number, .text, .choice, .time, .anything: break
        case .list(let item, _, _), .map(_, let item, _): item.collectNamed(into: &found)
        case .object(let fields): for field in fields { field.schema.collectNamed(into: &found) }
        case .either(let schemas): for schema in schemas { schema.collectNamed(into: &found) }
        case .named(let name, let schema):
            if found.contains(where: { $0.name == name && $0.schema == schema }) { return }
            found.append((name, schema))
            schema.collectNamed(into: &found)
        }
    }
}
