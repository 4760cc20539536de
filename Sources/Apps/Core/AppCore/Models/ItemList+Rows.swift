import Database

extension ItemList {
    /// Makes a page from up to `limit + 1` rows, with the column `key` as its cursor.
    ///
    /// A row that cannot be read is logged and left out. The cursor comes from the rows, so later pages stay reachable.
    package init(
        rows: [Row], limit: Int, key: String = "id", _ services: Services,
        decode: (Row) throws -> Item = { try $0.decode() }
    ) throws {
        let page = rows.prefix(limit)
        items = try page.compactMap { row in
            let id = try row.get(key, as: String.self)
            return services.decodeOrReport("\(Item.self) \(id)") { try decode(row) }
        }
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
