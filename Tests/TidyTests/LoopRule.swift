/// Periodic work of the applications runs in a `Loop` of their `Scheduler`, and recurs as a job through `every:`.
enum LoopRule {
    /// The files with a loop that waits without a visible deadline, by the reason why it is not periodic work.
    static let exceptions = [
        "A back-off within one request, or between attempts to connect or start": """
        ActionCall ModelConnection ReceiveJob RequestGate Classifier SIPRequest DatabaseStartup PostgresServer
        TabConnection Exchange+Dialing Exchange+Events Exchange+Trunks CallTranscriber
        """,
        "A wait for one condition": "RunJob+Phases HealthChecks Revocations+Rollbacks LegRescue Settling",
        "A pause in which the items of a queue gather": "Hub StatePush BatchedReads RightsRelay Intake",
        "A wait for the next change of a call or a voice machine": """
        CallerLine CallerQueue CallSession Machines Exchange+Proxy
        """,
        "The heartbeat of one connection, which must run on that connection's queue": "Connection",
    ].values.flatMap { $0.split(whereSeparator: \.isWhitespace) }.map { "/\($0).swift" }

    /// Finds timers, and waits in a loop whose condition has no deadline.
    static func ownLoops(in file: ProjectFile) -> [Finding] {
        let suspects = file.codeLines(mentioning: ".sleep(", ".wait(", "makeTimerSource", "scheduleRepeated")
        let lines = suspects.isEmpty ? [] : file.codeLines
        return suspects.filter { index, line in
            if line.contains(/makeTimerSource|scheduleRepeated/) { return true }
            let heads = blocks(around: index, in: lines)
            if line.contains(/(?:Task|Thread)\.sleep\(/) { return heads.contains(where: isOpenLoop) }
            // A wait for a change counts only in a loop's condition, which can have a second line.
            let condition = heads.enumerated().filter { $0.offset == 0 || $0.element.hasSuffix(",") }.map(\.element)
            return line.contains(".wait(") && condition.contains(where: isOpenLoop)
        }.map { Finding(file.path, $0.index + 1, "periodic work needs a Loop of the Scheduler") }
    }

    static func ownRecurrences(in file: ProjectFile) -> [Finding] {
        file.codeLines(mentioning: ".again(").filter { $0.line.contains(/[. (]interval\b/) }
            .map { Finding(file.path, $0.index + 1, "declare the job with every:, and return .recur") }
    }

    private static func isOpenLoop(_ line: Substring) -> Bool {
        line.contains(/\b(?:while|repeat|for (?:try )?await)\b/) && !line.contains(/Clock\.now| \.now/)
    }

    /// Returns a line and the first lines of its enclosing blocks, which the formatter's indentation shows.
    private static func blocks(around index: Int, in lines: [Substring]) -> [Substring] {
        func depth(_ line: Substring) -> Int { line.prefix { $0 == " " }.count }
        var found = [lines[index]]
        for line in lines[..<index].reversed() where line.contains(where: \.isLetter) {
            if let inner = found.last, depth(line) < depth(inner) { found.append(line) }
        }
        return found
    }
}
