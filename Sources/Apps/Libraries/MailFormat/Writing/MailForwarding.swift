import ChildProcesses
import Foundation

/// Appends a forwarded mail to another. Writing its body as HTML can take hundreds of bytes for each line.
package struct MailForwarding: FileTask {
    package static let limits = ChildLimits(memory: 512 << 20, processorSeconds: 60, output: 256 << 20)

    private let mail: ComposedMail
    private let zone: TimeZone

    package init(in mail: ComposedMail, zone: TimeZone) {
        self.mail = mail
        self.zone = zone
    }

    package func perform(on content: [UInt8]) -> ComposedMail { forwarding(ParsedMail(content)) }

    /// Uses a child process for a long body, and returns nil if that exceeds its limits. It blocks the thread.
    package func forward(_ original: [UInt8], _ parsed: ParsedMail) throws -> ComposedMail? {
        parsed.hasLongBody ? try performInChild(on: original) : forwarding(parsed)
    }

    private func forwarding(_ parsed: ParsedMail) -> ComposedMail {
        var composed = mail
        composed.forward(parsed, zone: zone)
        return composed
    }
}
