import Channels
import Foundation
import Imports
import Tables

/// Reads a file's rows as consents and revocations.
struct ConsentImporter: Importer {
    /// The values for rows that have none of their own.
    struct Defaults: Sendable {
        let purpose: String?
        let channel: ConsentChannel?
        let source: String?
    }

    private static let channels: [String: ConsentChannel] = [
        "phone": .voice, "call": .voice, "calls": .voice, "telefon": .voice, "text": .sms, "mail": .email,
    ]
    private static let timeHeadings = TableField(
        "time",
        ["date", "consent date", "opt-in date", "given at", "timestamp", "confirm time", "confirmed at", "opt-in time"]
            + ["consent timestamp", "email marketing consent timestamp", "subscribed at", "date subscribed", "Datum"]
            + ["subscription date", "signup date", "Anmeldedatum"])
    /// A day in the organization's zone can start this long before or after the customer's.
    private static let zoneTolerance: TimeInterval = 86_400

    let fields = [
        ImportField(
            TableField("address", ["number or address", "contact", "recipient"]), label: "Number or address",
            type: .phone),
        ImportField(.phone, label: "Phone number", type: .phone), ImportField(.email, label: "Email address"),
        ImportField(TableField("channel"), label: "Channel"), ImportField(TableField("purpose"), label: "Purpose"),
        ImportField(
            TableField("action", ["consent", "opt-in", "opted in", "subscribed", "consent status", "status"]),
            label: "Granted or revoked"),
        ImportField(
            Self.timeHeadings, label: "Time", type: .date),
        ImportField(TableField("expiresAt", ["expires", "expiry", "valid until"]), label: "Expires", type: .date),
        ImportField(TableField("givenBy", ["name", "full name"]), label: "Given by"),
        ImportField(TableField("source", ["origin", "form"]), label: "Source"),
        ImportField(TableField("evidence", ["proof", "wording"]), label: "Evidence"),
    ]
    let policy: ImportPolicy
    let defaults: Defaults
    let purposes: [String: ConsentPurpose]
    /// Of times without an offset.
    let zone: TimeZone
    let now: Date
    var marks = WithdrawalMarks()

    mutating func prepare(_ file: inout ImportFile) {
        func has(_ field: String) -> Bool { file.mapping[field]?.isEmpty == false }
        if !["address", "phone", "email"].contains(where: has) {
            file.refuse("no column is chosen for phone numbers or email addresses")
        }
        let given = [
            ("purpose", defaults.purpose), ("channel", defaults.channel?.rawValue), ("source", defaults.source),
        ]
        for (field, value) in given where value == nil && !has(field) {
            file.refuse("the file has no column “\(field)”: map one, or give one \(field) for all rows")
        }
        marks = WithdrawalMarks(file.table, now: now)
        if marks.isNegative(file.mapping["action"]?.first) { file.mapping["action"] = [] }
        let hasMarks = file.dataColumns.contains(where: marks.isNegative)
        if !has("time"), !hasMarks {
            file.refuse("the file has no column “time”: map the one with each decision's date")
        }
        if !has("action") {
            file.warn("allGranted", "No column says granted or revoked, so every row without an opt-out is a consent.")
        }
    }

    func read(_ row: inout ImportRow) throws -> ConsentRecords.Entry? {
        let channel = try channel(of: row)
        let own = WithdrawalMarks.Channel(rawValue: channel.rawValue) ?? .email
        let found = marks.marks(in: row.source).filter { $0.channels.contains(own) }
        let action = found.isEmpty ? try action(of: row, on: own) : .revoked
        let purpose = try purpose(of: row, action)
        let mark = found.first(where: \.isDate) ?? found.first
        if let column = mark?.column, column != row.column("action") {
            row.warn("withdrawn", "The rows that this column marks are recorded as revocations.", column: column)
        }
        let time = try time(of: row, action, markedBy: mark)
        var entry = ConsentRecords.Entry(
            action, to: purpose, on: channel, address: try address(of: row, on: channel), at: time)
        entry.givenBy = try row.value("givenBy")
        entry.source = try row.required("source", row.value("source") ?? defaults.source)
        entry.evidence = try row.value("evidence")
        guard action == .granted else { return entry }
        let expiry = try row.date("expiresAt").map { instant($0, orSecond: 86_399) }
        guard expiry ?? .distantFuture > time else { throw row.refusal("expiresAt", "is not after the consent") }
        entry.expiresAt = expiry ?? purposes[purpose ?? ""]?.expiry(ofConsentAt: time)
        if entry.expiresAt ?? .distantFuture <= now { row.warn("expired", "The consent has expired already.") }
        return entry
    }

    func values(of entry: ConsentRecords.Entry) -> [String: String] {
        let values: [String: String?] = [
            "address": entry.address, "channel": entry.channel.rawValue, "purpose": entry.purpose,
            "action": entry.action.rawValue, "time": entry.time.ISO8601Format(),
            "expiresAt": entry.expiresAt?.ISO8601Format(), "givenBy": entry.givenBy, "source": entry.source,
            "evidence": entry.evidence,
        ]
        return values.compactMapValues(\.self)
    }

    /// An empty cell is no consent.
    private func action(of row: ImportRow, on channel: WithdrawalMarks.Channel) throws -> ConsentRecord.Action {
        if let column = row.column("action") {
            _ = try row.required("action", row.text("action"))
            guard let isGranted = WithdrawalMarks.isActive(row.source[column]) else {
                throw row.refusal("action", "is neither granted nor revoked")
            }
            if !isGranted { return .revoked }
        }
        guard let column = marks.unconfirmed(in: row.source, on: channel) else { return .granted }
        throw row.refusal(column: column, row.source[column].isEmpty ? "is empty" : "is neither granted nor revoked")
    }

    /// A revocation covers its whole day, so that it overrides a consent of that day. An undated mark is from now.
    private func time(
        of row: ImportRow, _ action: ConsentRecord.Action, markedBy mark: WithdrawalMarks.Mark?
    ) throws -> Date {
        let column = mark?.isDate == true ? mark?.column : row.column("time")
        let date = try row.read(column: column, TableRow.date)
        if date == nil, let mark, mark.column != row.column("action") { return now }
        let written = try row.required("time", date)
        guard written.year >= 1970 else { throw row.refusal(column: column, "is before 1970") }
        guard instant(written, orSecond: 0) <= now + Self.zoneTolerance else {
            throw row.refusal(column: column, "is in the future")
        }
        return min(now, instant(written, orSecond: action == .granted ? 0 : 86_399))
    }

    private func channel(of row: ImportRow) throws -> ConsentChannel {
        guard let word = try row.value("channel").map(Self.word) else {
            return try row.required("channel", defaults.channel)
        }
        guard let channel = ConsentChannel(rawValue: word) ?? Self.channels[word] else {
            throw row.refusal("channel", "is none of voice, sms, email and whatsapp")
        }
        return channel
    }

    /// Takes a purpose's id or name. A revocation without one covers all purposes.
    private func purpose(of row: ImportRow, _ action: ConsentRecord.Action) throws -> String? {
        guard let text = try row.value("purpose") else {
            return action == .revoked ? defaults.purpose : try row.required("purpose", defaults.purpose)
        }
        if purposes[text] != nil { return text }
        let keys = CellLabel.keys(of: text)
        let named = purposes.filter { !keys.isDisjoint(with: [$0.key, $0.value.name].flatMap(CellLabel.keys)) }
        guard named.count == 1 else { throw row.refusal("purpose", "is not the id or the name of one consent purpose") }
        return named.first?.key
    }

    private func address(of row: ImportRow, on channel: ConsentChannel) throws -> String {
        let own = channel == .email ? "email" : "phone"
        let field = row.source[row.column(own)].isEmpty && row.column("address") != nil ? "address" : own
        guard channel == .email else { return try row.required(field, row.phone(field)) }
        let text = try row.required(field, row.value(field))
        do { return try ContactReader.email(text) } catch { throw row.refusal(field, error.reason) }
    }

    private func instant(_ date: WrittenDate, orSecond second: Int) -> Date {
        let local = Date(timeIntervalSince1970: TimeInterval(date.dayNumber * 86_400 + (date.seconds ?? second)))
        let offset = date.offset ?? zone.secondsFromGMT(for: local - TimeInterval(zone.secondsFromGMT(for: local)))
        return local - TimeInterval(offset)
    }

    private static func word(_ text: String) -> String { text.lowercased().filter { $0.isLetter || $0.isNumber } }
}
