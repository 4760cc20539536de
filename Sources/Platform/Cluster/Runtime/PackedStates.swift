internal import NodeLog

/// Small encoded states in key order, without an allocation or a dictionary slot for each.
package struct PackedStates {
    /// A view of one entry: the lengths of its key and its state, one byte each, followed by both.
    private struct Entry {
        let page: [UInt8]
        let start: Int

        var stateStart: Int { start + 2 + Int(page[start]) }
        var end: Int { stateStart + Int(page[start + 1]) }
        var key: ArraySlice<UInt8> { page[(start + 2)..<stateStart] }
        var state: [UInt8] { Array(page[stateStart..<end]) }
    }

    private static let pageBytes = 2_000

    /// No page is empty.
    private var pages: [[UInt8]] = []

    package init() {}

    package var allocatedBytes: Int { pages.reduce(0) { $0 + $1.capacity } }

    package subscript(key: String) -> [UInt8]? { find(key)?.entry.state }

    /// Returns false, without a change, if the key or the state is too long.
    /// - Precondition: the key has no state yet.
    package mutating func insert(_ state: [UInt8], for key: String) -> Bool {
        let name = Array(key.utf8)
        guard let keyLength = UInt8(exactly: name.count), let stateLength = UInt8(exactly: state.count) else {
            return false
        }
        let index = pageIndex(of: name)
        var page = pages.isEmpty ? [] : pages[index]
        let offset = Self.entries(of: page).first { name.lexicographicallyPrecedes($0.key) }?.start ?? page.count
        let lengths: [UInt8] = [keyLength, stateLength]
        page.insert(contentsOf: lengths + name + state, at: offset)
        pages.replaceSubrange(index..<min(index + 1, pages.count), with: Self.split(page))
        return true
    }

    package mutating func remove(_ key: String) -> [UInt8]? {
        guard let (index, entry) = find(key) else { return nil }
        pages[index].removeSubrange(entry.start..<entry.end)
        if pages[index].isEmpty { pages.remove(at: index) }
        return entry.state
    }

    /// Returns the first keys after `after`, or from the start, in byte order.
    package func keys(after: String? = nil, limit: Int = .max) -> [String] {
        let first: [UInt8] = after.map { Array($0.utf8) + [0] } ?? []
        var found: [String] = []
        for page in pages[pageIndex(of: first)...] {
            for entry in Self.entries(of: page) where !entry.key.lexicographicallyPrecedes(first) {
                guard found.count < limit else { return found }
                found.append(String(decoding: entry.key, as: UTF8.self))
            }
        }
        return found
    }

    private func find(_ key: String) -> (index: Int, entry: Entry)? {
        guard !pages.isEmpty else { return nil }
        let name = Array(key.utf8)
        let index = pageIndex(of: name)
        return Self.entries(of: pages[index]).first { $0.key == name[...] }.map { (index, $0) }
    }

    private func pageIndex(of name: [UInt8]) -> Int {
        max(0, pages.firstPlace { name.lexicographicallyPrecedes(Entry(page: $0, start: 0).key) } - 1)
    }

    private static func split(_ page: [UInt8]) -> [[UInt8]] {
        guard page.count > pageBytes, let middle = entries(of: page).first(where: { $0.start >= page.count / 2 }) else {
            return [page.trimmed]
        }
        return [Array(page[..<middle.start]), Array(page[middle.start...])]
    }

    private static func entries(of page: [UInt8]) -> some Sequence<Entry> {
        sequence(state: 0) { (offset: inout Int) -> Entry? in
            guard offset < page.count else { return nil }
            let entry = Entry(page: page, start: offset)
            offset = entry.end
            return entry
        }
    }
}
