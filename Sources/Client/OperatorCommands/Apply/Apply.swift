import ArgumentParser

/// `tandemctl apply`.
struct Apply: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Create and change configuration from YAML or JSON files.",
        discussion: """
            A file has a list for each kind, such as queues or agents; tandemctl kinds lists them. Field names are those \
            of the HTTP API. A field that an entry leaves out keeps its value, and null resets it.

            The server validates all files together. If any entry has a mistake, nothing is changed.
            """)

    @Option(
        name: [.short, .long, .customLong("filename")], parsing: .unconditionalSingleValue,
        help: ArgumentHelp("A file, a folder, or - for standard input. Repeat it for several.", valueName: "file"),
        completion: .file())
    var file: [String]

    @Flag(name: [.customShort("R"), .long], help: "Also read the subfolders of a folder.")
    var recursive = false

    @Flag(help: "Delete the documents that the files leave out, in each kind for which they have a list.")
    var prune = false

    @Flag(help: "Reset the fields that an entry leaves out.")
    var replace = false

    @Option(
        help: ArgumentHelp("A file of the same form that adds secret fields to the entries.", valueName: "file"),
        completion: .file())
    var secrets: String?

    @OptionGroup var references: ReferenceOptions
    @OptionGroup var change: ChangeOptions
    @OptionGroup var options: ServerOptions

    func run() async throws {
        var centre = try CentreFile(paths: file, isRecursive: recursive)
        if let secrets { centre.add(secrets: try CentreFile(paths: [secrets])) }
        let run = ApplyRun(
            client: try ConfigurationClient(options, references: references), isDryRun: change.dryRun,
            replaces: replace, prunes: prune)
        try await run.run(centre).show(as: change.output)
    }
}

/// The options of the commands that can break the users of a document.
struct ReferenceOptions: ParsableArguments {
    @Flag(help: "Also make changes that break documents, such as deleting a table that a flow uses.")
    var force = false

    @Flag(help: "Refuse to run against a node, which cannot check the applications' documents.")
    var strict = false

    func validate() throws {
        guard !force || !strict else { throw ValidationError("Give either --force or --strict.") }
    }
}

/// The options of every command that changes the configuration.
struct ChangeOptions: ParsableArguments {
    @Flag(help: "Validate and show the changes without making them.")
    var dryRun = false

    @Option(name: .output, help: DocumentFormat.help)
    var output = DocumentFormat.table
}
