import AppCore
import Foundation
import TableFiles
import Tables
import TextFiles

/// The file of a request. It waits on disk, so that a slow client holds neither memory nor a transaction.
struct Upload: Sendable {
    private static let compressedLimit = 32 << 20
    private static let partialLimit = 4 << 20
    /// A larger file needs a slot, because it occupies a thread and a database connection for seconds or minutes.
    private static let smallLimit = 256 << 10
    private static let slotCount = 3
    private static let slots = TransferBudget(total: slotCount, perClient: slotCount)
    private static let slotWait = Duration.seconds(60)

    private let file: TemporaryFile
    private let owner: String
    private var slot: TransferBudget.Reservation?

    /// - Parameter bytes: the body, if it was already read.
    init(_ call: Call, bytes: [UInt8]?, limit: Int, owner: String) async throws {
        let file = try TemporaryFile(for: owner)
        self.file = file
        self.owner = owner
        if let bytes {
            try await blocking { try file.append(bytes) }
        } else if call.request.headers[.contentEncoding] != nil {
            let bytes = try await call.bytes(limit: min(limit, Self.compressedLimit))
            try await blocking { try file.append(bytes) }
        } else {
            try await call.readPieces(limit: limit) { piece in try await blocking { try file.append(piece) } }
        }
        if file.size > Self.smallLimit { slot = try await Self.waitForSlot() }
    }

    /// Reads the whole file once.
    /// - Throws: ``TableReading/Refusal`` if the cause is the file.
    func table(fields: [TableField], options: ImportOptions, policy: ImportPolicy) throws -> Table {
        var chosen = options.table
        chosen.decimalMark = chosen.decimalMark ?? policy.defaults.decimalMark
        chosen.dateOrder = chosen.dateOrder ?? policy.defaults.dateOrder
        chosen.durationFormat = chosen.durationFormat ?? policy.defaults.durationFormat
        let fields = fields + options.mappedHeadings.map { TableField($0) }
        let reading = TableReading(fields: fields, options: chosen, tableLimits: policy.limits)
        guard options.isPartial else { return try reading.table(in: file) }
        let start = try file.read(from: 0, limit: Self.partialLimit)
        guard !Table.isWorkbook(start) else {
            throw TableReading.Refusal(cause: TextFileError("a workbook or an archive must be sent whole"))
        }
        let rows = try TemporaryFile(for: owner)
        try rows.append(Self.wholeRows(of: start))
        return try reading.table(in: rows)
    }

    /// Cuts the start of a text file after its last line break outside quotes.
    private static func wholeRows(of bytes: [UInt8]) -> [UInt8] {
        let zero = bytes.prefix(4_096).firstIndex(of: 0)
        let isBigEndian = bytes.starts(with: [0xFE, 0xFF]) || (bytes.first != 0xFF && zero?.isMultiple(of: 2) == true)
        let width = zero == nil ? 1 : 2
        var isQuoted = false
        var end = 0
        for index in stride(from: 0, through: bytes.count - width, by: width) {
            guard width == 1 || bytes[isBigEndian ? index : index + 1] == 0 else { continue }
            switch bytes[width == 2 && isBigEndian ? index + 1 : index] {
            case UInt8(ascii: "\""): isQuoted.toggle()
            case 0x0A, 0x0D: if !isQuoted { end = index + width }
            default: break
            }
        }
        return Array(bytes[..<end])
    }

    private static func waitForSlot() async throws -> TransferBudget.Reservation {
        let deadline = ContinuousClock.now + slotWait
        while ContinuousClock.now < deadline {
            if let slot = try? slots.reserve(1, for: "") { return slot }
            try await Task.sleep(for: .milliseconds(200))
        }
        throw Problem.unavailable("\(slotCount) other large files are being imported. Try again when one has finished.")
    }
}

/// Runs long work outside the threads that serve requests.
package func blocking<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws -> Value {
    try await FileWork.imports.run(work)
}
