import Tables

/// Finds people by their names in either order, as “Berg, Anna” and “Anna Berg”.
extension StaffSheet.References {
    package mutating func add(person: String, name: String?) {
        add(id: person, name: name)
        add(id: person, name: name.map { PersonName($0).full })
    }

    /// Returns nil unless the text is the id or the name of exactly one person.
    package func person(named text: String) -> String? {
        if let found = try? id(of: text) { return found }
        return try? id(of: PersonName(text).full)
    }
}
