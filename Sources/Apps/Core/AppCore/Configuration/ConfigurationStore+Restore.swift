import ConfigurationBatches
import Database

extension ConfigurationStore {
    package var historyRules: HistoryRules {
        HistoryRules(
            readers: Kind.info.write, isShared: Kind.info.isShared, form: { FormSchema.of(Kind.self) },
            lossOnDeletion: Kind.lossOnDeletion)
    }

    package func restore(
        _ entry: ApplyRequest.Entry, with parts: DeletedParts?, by user: Principal
    ) async throws -> EntryResult {
        try await services.database.enclosingTransaction { transaction in
            let result = try await ChangeMode.$isUndeleting.withValue(parts != nil) {
                try await apply(entry, replacing: true, by: user)
            }
            for part in Kind.parts { try await parts?.putBack(part, for: entry.id, in: transaction) }
            return result
        }
    }
}
