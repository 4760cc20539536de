internal import JSONDocuments
import Routing

/// Menus of a service line in JSON, and what a caller has chosen.
enum MenuBody {
    static func view(_ options: [MenuOption]) -> JSONValue? {
        if options.isEmpty { return nil }
        let items = options.map { option in
            JSONValue.fields([
                "digit": .integer(Int64(option.digit)), "name": .text(option.name),
                "queue": option.queue.map { .text($0.key) },
                "skills": option.skills.isEmpty ? nil : .list(option.skills.map(ConversationBody.skill)),
                "priority": option.priority.map { .integer(Int64($0)) }, "menu": view(option.options),
            ])
        }
        return ["options": .list(items)]
    }

    static func options(
        _ value: JSONValue?, _ pointer: String, level: Int = 1, _ problems: inout [FieldProblem]
    ) -> [MenuOption] {
        guard let items = value?["options"]?.list else { return [] }
        guard level <= MenuOption.levelLimit else {
            problems.append(FieldProblem(pointer, "is one level too many: at most \(MenuOption.levelLimit)"))
            return []
        }
        return items.enumerated().map { index, item in
            let place = "\(pointer)/options/\(index)"
            let behind = options(item["menu"], "\(place)/menu", level: level + 1, &problems)
            for name in ["queue", "skills", "priority"] where !behind.isEmpty && item[name] != nil {
                problems.append(FieldProblem("\(place)/\(name)", "belongs to a final choice, which has no menu"))
            }
            let skills = ServiceLineBody.skills(item["skills"], "\(place)/skills", &problems)
            return MenuOption(
                UInt8(clamping: item["digit"]?.integer ?? 0), item["name"]?.text ?? "",
                queue: item["queue"]?.text.map { QueueID($0) }, skills: skills,
                priority: item["priority"]?.integer.map { Int32(clamping: $0) }, options: behind)
        }
    }

    /// Returns the path of options to the final choice; empty if nothing was chosen.
    static func chosen(_ keys: String?, at line: ServiceLine) throws(Problem) -> [MenuOption] {
        guard let keys else { return [] }
        do { return try line.choices(keys.utf8.map { $0 &- UInt8(ascii: "0") }) } catch {
            let why =
                switch error {
                case .noMenu: "belong to a service line with a menu"
                case .unknown(let place): "have no option at place \(place + 1)"
                case .unfinished(let keys):
                    "lead to a menu: add one of \(keys.map(String.init).joined(separator: ", "))"
                }
            throw .invalid("/menuKeys", why)
        }
    }
}
