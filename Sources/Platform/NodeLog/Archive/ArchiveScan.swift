/// Selects the next entries of all owners whose names have a prefix, ordered by owner and then oldest first.
package struct ArchiveScan: Sendable, Equatable {
    /// A page ends with the entry that reaches this size.
    static let pageBytes = 256 << 10

    package let prefix: String
    /// The page starts after this position of this owner.
    package let owner: String
    package let place: ArchivePlace

    package init(prefix: String, after owner: String, _ place: ArchivePlace) {
        self.prefix = prefix
        self.owner = owner
        self.place = place
    }

    package func includes(_ entry: ArchivedEntry) -> Bool {
        entry.owner.hasPrefix(prefix) && (entry.owner == owner ? entry.place > place : entry.owner > owner)
    }

    /// Returns the first page of entries that come in any order, and can come twice.
    package func page(of entries: [ArchivedEntry]) -> [ArchivedEntry] {
        var remainingBytes = Self.pageBytes
        return entries.filter(includes).distinct.sorted(by: ArchivedEntry.precedes).prefix { entry in
            defer { remainingBytes -= entry.size }
            return remainingBytes > 0
        }
    }
}
