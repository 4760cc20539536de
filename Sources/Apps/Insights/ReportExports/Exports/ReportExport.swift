import AppCore
import Database
import Foundation
import Reporting

struct NewReportExport: APIModel {
    static let rules = [
        "name": FieldRule(.text(1...120), note: "The file's title, and the start of its name."),
        "query": FieldRule(note: "The file has all rows, so limit and cursor are ignored."),
    ]

    let name: String
    let format: ExportFormat
    let query: ReportQuery
}

struct ReportExport: APIModel {
    enum State: String, Choice {
        case queued, running, ready, failed, cancelled, erased
    }

    static let rules = [
        "schedule": FieldRule(note: "The id of the schedule that started it."),
        "state": FieldRule(note: "erased: the file listed a conversation that has since been erased."),
        "rowCount": FieldRule(note: "Known once the first rows are read."),
        "size": FieldRule(note: "In bytes."),
    ]

    let id: String
    let name: String
    let format: ExportFormat
    let query: ReportQuery
    let schedule: String?
    let state: State
    let rowsWritten: Int
    let rowCount: Int?
    let fileName: String?
    let size: Int?
    let error: String?
    let createdAt: Date
    let expiresAt: Date

    init(_ row: Row) throws {
        let request: NewReportExport = try row.json("request")
        name = request.name
        format = request.format
        query = request.query
        id = try row.get("id")
        schedule = try row.optional("schedule")
        error = try row.optional("error")
        state = State(rawValue: try row.get("state")) ?? .failed
        rowsWritten = try row.get("rows_written")
        rowCount = try row.optional("row_count")
        fileName = try row.optional("file_name")
        size = try row.optional("size")
        createdAt = try row.get("created_at")
        expiresAt = createdAt + ExportStore.lifetime
    }
}
