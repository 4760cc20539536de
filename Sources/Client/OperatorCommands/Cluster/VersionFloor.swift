import ArgumentParser
import JSONDocuments

/// `tandemctl version-floor`.
struct VersionFloor: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version-floor", abstract: "Show or raise the version floor, which finishes an upgrade.",
        discussion: """
            The version floor selects the storage format that all nodes write. Until you raise it, an upgraded cluster keeps \
            the old format: nodes can be rolled back, and features that need the new format are off.
            """, subcommands: [VersionFloorShow.self, VersionFloorRaise.self], defaultSubcommand: VersionFloorShow.self)
}

/// `tandemctl version-floor show`.
struct VersionFloorShow: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show the version floor and the floors that each node supports.")

    @OptionGroup var output: OutputOptions
    @OptionGroup var options: ServerOptions

    func run() async throws {
        let status = try await FloorStatus.read(options)
        if output.output == .json {
            return Console.say(String(decoding: try status.json.json(pretty: true), as: UTF8.self))
        }
        for line in status.table { Console.say(line) }
        Console.say("Version floor: \(FloorStatus.text(status.floor)).")
        Console.say(TextTable.printable(status.hint ?? "This is the highest floor that the nodes support."))
    }
}

/// `tandemctl version-floor raise`.
struct VersionFloorRaise: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "raise", abstract: "Switch the cluster to a newer format. This cannot be undone.")

    @Argument(help: "The new floor.") var floor: Int
    @OptionGroup var confirm: ConfirmOptions
    @OptionGroup var options: ServerOptions

    func validate() throws {
        guard (1...Int(UInt32.max)).contains(floor) else {
            throw ValidationError("The floor must be between 1 and \(UInt32.max).")
        }
    }

    func run() async throws {
        let text = FloorStatus.text(UInt32(floor))
        try confirm.confirm("Releases that do not support version floor \(text) can never run in this cluster again.")
        _ = try await ClusterRequest(options: options, failure: "The version floor was not raised")
            .send("POST", "/version-floor", .object(["floor": .whole(floor)]))
        Console.say("The version floor is now \(text).")
    }
}
