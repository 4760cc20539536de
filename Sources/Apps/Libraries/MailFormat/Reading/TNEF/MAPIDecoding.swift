import ChildProcesses
import Foundation

/// Runs libytnef in a child process, because a damaged file can make the library crash or run without end.
package struct MAPIDecoding: FileTask {
    package struct Output: Codable, Sendable {
        let lists: [MAPIProperties]
    }

    package static let limits = ChildLimits(memory: 512 << 20, processorSeconds: 5, output: 64 << 20)

    private let attributes: [Data?]

    /// Returns the properties of each attribute, or nil if the child fails or exceeds a limit. It blocks the thread.
    static func decode(_ attributes: [ArraySlice<UInt8>?]) -> [MAPIProperties]? {
        guard attributes.contains(where: { $0 != nil }) else { return attributes.map { _ in MAPIProperties() } }
        let lists = try? Self(attributes: attributes.map { $0.map { Data($0) } }).performInChild(on: [])?.lists
        return lists?.count == attributes.count ? lists : nil
    }

    package func perform(on _: [UInt8]) -> Output {
        Output(lists: attributes.map { $0.map(MAPIProperties.init(decodingInThisProcess:)) ?? MAPIProperties() })
    }
}
