internal import Primitives
public import Routing

/// A redaction travels in the key file, which is newer than any backup, so that a restore can repeat it.
extension BackupRecord {
    public static func redactions(of view: ConversationView) -> [BackupRecord] {
        (view.transcript?.redactions ?? []).map { redaction in
            BackupRecord(
                .redaction, id: view.id.key, content: RedactionCommand.restore(redaction, created: view.created).encoded
            )
        }
    }
}
