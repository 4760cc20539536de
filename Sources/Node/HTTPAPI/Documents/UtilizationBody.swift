internal import JSONDocuments
import Primitives
import Routing

/// Utilization in JSON: only the values that a document sets, without inherited ones.
enum UtilizationBody {
    static func view(_ rules: UtilizationRules) -> JSONValue {
        .fields([
            "mode": rules.mode.map { .text($0.rawValue) }, "capacity": rules.capacity.map { .integer(Int64($0)) },
            "media": object(
                MediaType.allCases.compactMap { media in
                    rules.media[media].map { .init(media.description, medium($0)) }
                }),
            "labels": object(
                rules.labels.sorted { $0.key < $1.key }.map { label in
                    .init(
                        label.key,
                        .fields([
                            "maximum": label.value.maximum.map { .integer(Int64($0)) },
                            "weight": label.value.weight.map { .integer(Int64($0)) },
                        ]))
                }),
            "countsDirectCalls": rules.countsDirectCalls.map { .flag($0) },
        ])
    }

    private static func object(_ members: [JSONValue.Member]) -> JSONValue? { members.isEmpty ? nil : .object(members) }

    private static func medium(_ rules: UtilizationRules.Medium) -> JSONValue {
        .fields([
            "maximum": rules.maximum.map { .integer(Int64($0)) },
            "mayBeInterruptedBy": rules.mayBeInterruptedBy.map { .list($0.list.map { .text($0.description) }) },
            "weight": rules.weight.map { .integer(Int64($0)) },
            "reserveAfterSeconds": rules.reserveAfter.map { .number($0.seconds) },
            "afterContactWorkBlocks": rules.afterContactWorkBlocksAll.map { $0 ? "all" : "slot" },
        ])
    }
}
