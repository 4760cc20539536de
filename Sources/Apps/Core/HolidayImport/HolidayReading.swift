import AppCore
import ChildProcesses
import Foundation

/// Reads a calendar in a child process, because libical can need a thousand times a file's size.
package struct HolidayReading: FileTask {
    /// It has one of the two.
    package struct Output: Codable, Sendable {
        var file: HolidayFile?
        var refusal: String?
    }

    package static let limits = ChildLimits(memory: 256 << 20, processorSeconds: 30, output: 32 << 20)

    let zone: TimeZone
    let now: Date

    package func perform(on content: [UInt8]) -> Output {
        do {
            return Output(file: try HolidayFile(content, in: zone, now: now))
        } catch {
            return Output(refusal: error.reason)
        }
    }

    /// - Throws: a 422 ``Problem`` unless the file is a whole calendar within the limits.
    func read(_ content: [UInt8]) async throws -> HolidayFile {
        let output = try await FileWork.documents.run { try performInChild(on: content) }
        if let file = output?.file { return file }
        let reason =
            output?.refusal
            ?? "It needs more than \(Self.limits.memory >> 20) MB of memory, or too much time. "
            + "Export a calendar with only the holidays."
        throw Problem(422, "unreadable-calendar", "The calendar cannot be read", "The file was not imported. \(reason)")
    }
}
