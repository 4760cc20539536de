/// Finds the cells by which another system marks a row as unsubscribed, blocked or inactive.
public struct WithdrawalMarks: Sendable {
    public enum Channel: String, CaseIterable, Sendable {
        case email, sms, whatsapp, voice
    }

    public struct Mark: Equatable, Sendable {
        public let column: Int
        /// Whether the person or record itself is inactive. Otherwise the person only refuses to be contacted.
        public let endsRecord: Bool
        public let channels: Set<Channel>
        /// Whether the cell is the date of the withdrawal.
        public let isDate: Bool
    }

    /// Continues a sentence about the cell of a row that is left out.
    public static let refusal = "marks the row as inactive; remove the column to import it anyway"

    private var columns: [(index: Int, heading: MarkHeading)] = []
    private var today: Int?

    /// Finds no mark.
    public init() {}

    /// - Parameters:
    ///   - indices: the columns to consider; by default all.
    ///   - today: a ``WrittenDate/dayNumber``. A record that ends on a later day is not marked yet.
    ///   - ofStaff: whether a leaving date marks a row.
    public init(_ table: Table, among indices: [Int]? = nil, today: Int? = nil, ofStaff: Bool = false) {
        self.today = today
        columns = (indices ?? Array(table.columns.indices)).compactMap { index in
            MarkHeading(table.columns[index].heading, ofStaff: ofStaff).map { (index, $0) }
        }
    }

    /// Whether a column, such as “Unsubscribed”, marks its rows by a yes or a date.
    public func isNegative(_ column: Int?) -> Bool {
        columns.contains { $0.index == column && [.refusal, .likelyRefusal].contains($0.heading.meaning) }
    }

    /// Reads a status such as “Subscribed” or “Suspended”, or a yes or no. Returns nil for any other text.
    public static func isActive(_ cell: TableCell) -> Bool? {
        let word = MarkWords.key(of: cell.text)
        if MarkWords.active.contains(word) { return true }
        if MarkWords.ended.contains(word) || MarkWords.refused.contains(word) { return false }
        return (try? CellNotation().boolean(cell)) ?? nil
    }

    public func marks(in row: TableRow) -> [Mark] {
        columns.compactMap { index, heading -> Mark? in
            let cell = row[index]
            guard !cell.isEmpty, !cell.isPlaceholder else { return nil }
            switch heading.meaning {
            case .refusal, .likelyRefusal: return mark(cell, at: index, underNegative: heading)
            case .permission, .status: return mark(cell, at: index, underPositive: heading)
            case .accountFlags:
                guard let flags = Int(cell.text), flags & 2 != 0 else { return nil }
                return Mark(column: index, endsRecord: true, channels: heading.channels, isDate: false)
            }
        }
    }

    /// Returns the first mark that ends the record.
    public func ending(in row: TableRow) -> Mark? { marks(in: row).first(where: \.endsRecord) }

    /// Returns a column that should state a consent on this channel, and does not say yes.
    public func unconfirmed(in row: TableRow, on channel: Channel) -> Int? {
        columns.first { index, heading in
            heading.statesConsent && heading.channels.contains(channel) && Self.isActive(row[index]) != true
                && WrittenDate.readings(of: Folding.fold(row[index].text)).isEmpty
        }?.index
    }

    private func mark(_ cell: TableCell, at index: Int, underNegative heading: MarkHeading) -> Mark? {
        let word = MarkWords.key(of: cell.text)
        let flag = (try? CellNotation().boolean(cell)) ?? nil
        // Databases write a missing time as 0000-00-00.
        guard flag != false, !MarkWords.active.contains(word), !MarkWords.nothing.contains(word),
            flag == true || word.contains(where: { $0 != "0" })
        else { return nil }
        let day = WrittenDate.readings(of: Folding.fold(cell.text)).values.map(\.dayNumber).min()
        // A number is an amount, unless it is a flag or a Unix time.
        if day == nil, word.allSatisfy(\.isNumber), word != "1", word.count < 10 { return nil }
        if heading.meaning == .likelyRefusal, flag == nil, day == nil, Self.isActive(cell) == nil { return nil }
        if heading.isOfRecord, let day, let today, day >= today { return nil }
        return Mark(column: index, endsRecord: heading.isOfRecord, channels: heading.channels, isDate: day != nil)
    }

    private func mark(_ cell: TableCell, at index: Int, underPositive heading: MarkHeading) -> Mark? {
        // A status can be a code, in which 0 is a new lead.
        guard Self.isActive(cell) == false, heading.meaning != .status || cell.text.count > 1 else { return nil }
        let word = MarkWords.key(of: cell.text)
        let isBounce = MarkWords.bounced.contains(word) && heading.channels.count == Channel.allCases.count
        return Mark(
            column: index, endsRecord: heading.isOfRecord && !MarkWords.refused.contains(word),
            channels: isBounce ? [.email] : heading.channels, isDate: false)
    }
}
