import AppCore
import Foundation

/// An imported file and the progress of its rows.
struct CaptureImport: APIModel {
    let id: String
    let capturePoint: String
    let name: String
    let author: String
    let receivedAt: Date
    let total: Int
    /// The number of rows in each state that occurs.
    let counts: [String: Int]

    init(_ file: ImportStore.File) {
        id = file.id
        capturePoint = file.point
        name = file.name
        author = file.author
        receivedAt = file.receivedAt
        total = file.counts.values.reduce(0, +)
        counts = file.counts
    }
}
