/// Finds the documents that name a key, such as the queues that list an agent.
struct ReverseIndex<Key: Hashable & Sendable & CustomStringConvertible, ID: Comparable & Sendable>: Sendable, Equatable
{
    private var documents = BucketedMap<Key, [ID]>()

    /// The ids of the documents, in order.
    subscript(key: Key) -> [ID] { documents[key] ?? [] }

    /// Records a change of the keys that a document names. Nil stands for none.
    mutating func update(_ id: ID, from old: [Key]?, to new: [Key]?) {
        guard old != new else { return }
        let (old, new) = (Set(old ?? []), Set(new ?? []))
        for key in old where !new.contains(key) {
            let rest = self[key].filter { $0 != id }
            documents.set(key, to: rest.isEmpty ? nil : rest)
        }
        for key in new where !old.contains(key) {
            var ids = self[key]
            ids.insert(id, at: ids.lastIndex { $0 < id }.map { $0 + 1 } ?? 0)
            documents.set(key, to: ids)
        }
    }
}
