import ChildProcesses

/// Tells whether a ``RawMail`` may have a card's number or code. That can take 40 bytes for each line or word.
package struct CardSuspicion: FileTask {
    package static let limits = ChildLimits(memory: 512 << 20, processorSeconds: 20, output: 1 << 10)

    package init() {}

    package func perform(on content: [UInt8]) -> Bool {
        let raw = RawMail(content)
        return raw.mayHaveCard || raw.mayContinueCard
    }
}
