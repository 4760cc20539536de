import ArgumentParser
import ConfigurationBatches

/// `tandemctl delete`.
struct Delete: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Delete configuration documents.",
        discussion: "If one of them does not exist or is still in use, none is deleted.")

    @Argument(help: ArgumentHelp("KIND ID…, or KIND/ID….", valueName: "selection"))
    var selection: [String] = []

    @Option(
        name: [.short, .long, .customLong("filename")], parsing: .unconditionalSingleValue,
        help: ArgumentHelp("Delete the entries of a file, a folder, or - for standard input.", valueName: "file"),
        completion: .file())
    var file: [String] = []

    @Flag(help: "Delete every document of the named kinds.")
    var all = false

    @Flag(help: "Skip documents that do not exist.")
    var ignoreNotFound = false

    @OptionGroup var references: ReferenceOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var options: ServerOptions

    func validate() throws {
        guard selection.isEmpty != file.isEmpty else { throw ValidationError("Name either documents or a file.") }
        guard !file.isEmpty || (try? Selection.targets(in: selection))?.allSatisfy({ ($0.id == nil) == all }) == true
        else {
            throw ValidationError("Name a kind and ids, or a kind and --all.")
        }
    }

    func run() async throws {
        let centre = file.isEmpty ? CentreFile(name: "the command") : try CentreFile(paths: file).checked()
        let targets: [Selection.Target] =
            try Selection.targets(in: selection) ?? centre.entries.map { ($0.kind, $0.id) }
        let client = try ConfigurationClient(options, references: references)
        let found = try await Selection(targets, from: client, ignoresMissing: ignoreNotFound)
        let entries = found.groups.flatMap { group in
            group.ids.map { ApplyRequest.Entry(kind: group.kind.id, id: $0, document: nil) }
        }
        var outcome = ApplyOutcome(file: centre, isDryRun: change.dryRun)
        let request = ApplyRequest(entries: entries, isDryRun: change.dryRun, replaces: false)
        outcome.report = try await client.apply(request, in: found.catalogue)
        if entries.isEmpty, change.output == .table { return Console.say("There is nothing to delete.") }
        try outcome.show(as: change.output)
    }
}
