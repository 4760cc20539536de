import ArgumentParser
import ChildProcesses
import DocumentText
import HolidayImport
import Imports
import Knowledge
import Mail
import MailFormat
import MessageStore
import Workspaces

/// The child process in which an instance reads one untrusted file.
struct FileTaskCommand: ParsableCommand {
    static let configuration = CommandConfiguration(commandName: ChildProcess.taskCommand, shouldDisplay: false)
    private static let tasks: [any StreamingTask.Type] = [
        ArticlePage.Parsing.self, CardSuspicion.self, DocumentReading.self, HolidayReading.self,
        IndexedText.Parsing.self, MailForwarding.self, MailMasking.self, MailReading.self, MAPIDecoding.self,
        OriginalChange.self, Sitemap.Parsing.self, TableReading.self, TextFileMasking.self, WebPage.Parsing.self,
    ]

    @Argument var name: String

    func run() throws {
        guard let task = Self.tasks.first(where: { $0.name == name }) else {
            throw CommandFailure("There is no task named \(name).")
        }
        try task.serve()
    }
}
