import Database

extension ItemList {
    /// Makes a page from up to `limit + 1` rows; the extra one shows that more follow.
    ///
    /// A row that cannot be read is logged and left out. The cursor comes from the rows, so later pages stay reachable.
    /// - Parameter key: the column that is the cursor, and names a row in the log.
    package init(
        rows: [Row], limit: Int, key: String = "id", _ services: Services,
        decode: (Row) throws -> Item = { try $0.decode() }
    ) throws {
        let page = Array(rows.prefix(limit))
        items = try page.decodeReadable(key: key, services, with: decode)
        nextCursor = rows.count > limit ? try page.last?.get(key) : nil
    }

    /// Converts the items, and keeps the cursor.
    package func map<Other>(_ transform: (Item) -> Other) -> ItemList<Other> {
        ItemList<Other>(items: items.map(transform), nextCursor: nextCursor)
    }

    private init(items: [Item], nextCursor: String?) {
        self.items = items
        self.nextCursor = nextCursor
    }
}
