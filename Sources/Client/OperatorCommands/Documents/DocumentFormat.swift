import ArgumentParser
import JSONDocuments
import YAMLDocuments

/// The output formats of the configuration commands.
enum DocumentFormat: String, ExpressibleByArgument, CaseIterable {
    case table, yaml, json, name

    static var help: ArgumentHelp { ArgumentHelp("The output format.", valueName: "format") }

    /// Writes JSON in that format, and YAML in the others.
    func write(_ document: JSONValue) throws {
        guard self == .json else { return Console.say(YAMLWriter.text(of: document)) }
        Console.say(String(decoding: try JSONValue(json: document.encoded).json(pretty: true), as: UTF8.self))
    }
}

extension JSONValue {
    /// A text as it is, and anything else as JSON.
    var display: String { text ?? String(decoding: encoded, as: UTF8.self) }
}
