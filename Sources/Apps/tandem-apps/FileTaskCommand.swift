import ArgumentParser
import ChildProcesses
import DocumentText
import HolidayImport
import MailFormat
import MessageStore

/// The child process in which an instance reads one untrusted file.
struct FileTaskCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: ChildProcess.taskCommand, shouldDisplay: false)
    private static let tasks: [any FileTask.Type] = [
        CardSuspicion.self, DocumentReading.self, HolidayReading.self, MailMasking.self, MAPIDecoding.self,
        TextFileMasking.self,
    ]

    @Argument var name: String

    func run() throws {
        guard let task = Self.tasks.first(where: { $0.name == name }) else {
            throw CommandFailure("There is no task named \(name).")
        }
        try task.serve()
    }
}
