import AppCore
import CardNumbers
import ChildProcesses
import Foundation

/// Masks the card numbers in a file of text.
package struct TextFileMasking: FileTask {
    package struct Output: Codable, Sendable {
        /// Nil if the file needs no change.
        let content: Data?
    }

    package static let limits = ChildLimits(memory: 1 << 30, processorSeconds: 60, output: 256 << 20)
    /// Completes "The file…".
    package static let objection = "is too large or complex to be checked for card numbers"

    package func perform(on content: [UInt8]) -> Output { Output(content: CardMask().file(content).map { Data($0) }) }

    /// Returns the content to store for a file of any type, or nil if it is text that cannot be checked.
    package static func masked(_ content: [UInt8], _ services: Services) async throws -> [UInt8]? {
        guard TextFile.mayStart(with: content), try await services.cardMask().isEnabled else { return content }
        let threads = content.count <= ChildLimits.bytesInProcess ? FileWork.forSize(content.count) : .masking
        let output = try await threads.run { try Self().performWithinLimits(on: content) }
        return output.map { $0.content.map { Array($0) } ?? content }
    }

    /// Returns the content to store for an upload.
    /// - Throws: a 422 ``Problem`` if it cannot be checked.
    package static func admit(_ content: [UInt8], _ services: Services) async throws -> [UInt8] {
        guard let masked = try await masked(content, services) else {
            throw Problem(422, "file-refused", "The file is refused", "The file \(objection). It was not stored.")
        }
        return masked
    }
}
