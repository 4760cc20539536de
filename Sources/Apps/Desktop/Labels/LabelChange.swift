import AppCore
import JSONDocuments

/// Labels to add to a conversation, and labels to remove from it.
package struct LabelChange: APIModel {
    private static let ids = FieldRule(
        .identifier, standard: [], count: 0...ConversationLabels.limit, unique: "", references: Label.info.path)
    package static let rules = ["add": ids, "remove": ids]

    let add: [String]
    let remove: [String]

    package init(add: [String] = [], remove: [String] = []) {
        self.add = add
        self.remove = remove
    }

    package func problems() -> [FieldProblem] {
        remove.enumerated().filter { add.contains($1) }.map { FieldProblem("/remove/\($0.offset)", "is also added") }
    }
}
