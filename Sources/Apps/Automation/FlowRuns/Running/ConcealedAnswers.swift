import AppCore
import Database
import SaidValues
import TextAnalysis

/// Carries the answers to sensitive questions from a channel to the run, past the conversation's transcript.
///
/// Every message during a run gets a row, so that a repetition is treated like its first attempt after the flow has
/// moved on.
struct ConcealedAnswers {
    /// The stored decision about one message.
    struct Decision: Decodable {
        let isConcealed: Bool
        var shown: String?
        /// Whether it answers the flow after the agent.
        var isAfterEnd: Bool?

        /// The text for the transcript; nil if the message is posted as it is.
        var replacement: String? { isConcealed ? shown ?? Masking.placeholder : nil }
    }

    let services: Services
    let conversation: String

    private var owner: String { "flow-answers/\(conversation)" }

    /// Decides once whether a message is concealed, and stores its text if the run needs it.
    /// - Parameter isTaken: whether the run after the agent, with this id and medium, takes the message.
    func decision(
        for text: String, key: String, isSensitive: Bool, isButton: Bool, isSuspect: Bool, late: LateAnswers,
        isTaken: (_ run: String, _ mediaType: String) async throws -> Bool
    ) async throws -> Decision {
        let isTyped = !isButton && !text.isEmpty
        let known = try await services.database.query(
            """
            SELECT is_concealed, shown, is_after_end, is_concealing, late_is_concealed,
                coalesce(masks, late_masks) AS masks, run.id, phase, media_type
            FROM (SELECT) one
            LEFT JOIN (\(sql: late.masking(in: conversation))) late ON \(isTyped)
            LEFT JOIN flow_run_inputs ON conversation = \(conversation) AND key = \(sql: hash(key))
            LEFT JOIN (
                SELECT id, phase, media_type, is_concealing, masks FROM flow_runs JOIN flow_run_states USING (id)
                WHERE conversation = \(conversation)
                ORDER BY \(sql: RunPhase.latestRunFirst) LIMIT 1) run ON true
            """)[0]
        if try known.optional("is_concealed", as: Bool.self) != nil { return try known.decode() }
        let isConcealing: Bool? = try known.optional("is_concealing")
        let isLateSecret: Bool? = try isSuspect && isTyped ? true : known.optional("late_is_concealed")
        // The customer has moved on to another question.
        if isButton { try await late.didArrive(in: conversation, isAsked: false, services.database) }
        guard isConcealing != nil || isLateSecret != nil else { return Decision(isConcealed: isSensitive) }
        let hasEnded = try known.optional("phase") == RunPhase.afterAgent.rawValue
        let isAfterEnd = hasEnded ? try await isTaken(known.get("id"), known.get("media_type")) : false
        let isAsked = isConcealing == true
        let isGuess = isLateSecret == true && !isAsked && !isSensitive
        let isSensitive = isSensitive || isGuess
        var shown: String?
        if !isAsked, !isSensitive, try known.optional("masks", as: String.self) != nil {
            let masked = SpokenMasking.masked(text, formats: try known.json("masks"))
            shown = masked == text ? nil : masked.filter { $0 != "\0" }
        }
        let isConcealed = isAsked || isSensitive || shown != nil
        let sealed = isAsked || (shown != nil && isConcealing != nil) ? services.secrets.seal(text, for: owner) : nil
        return try await services.database.transaction { transaction in
            if sealed != nil || shown != nil { try await ErasedConversations.refuse(conversation, in: transaction) }
            // What the late masking hid counts once it is posted: this conversation may have ended, and opening
            // another can take long.
            if isLateSecret != nil, !isGuess, shown == nil {
                try await late.didArrive(in: conversation, isAsked: isAsked, transaction)
            }
            let rows = try await transaction.query(
                """
                INSERT INTO flow_run_inputs (conversation, key, is_concealed, sealed, shown, time, is_guess,
                    is_after_end)
                VALUES (\(conversation), \(sql: hash(key)), \(isConcealed), \(sealed), \(shown),
                    \(services.now), \(isGuess), \(isAfterEnd))
                ON CONFLICT (conversation, key) DO UPDATE SET key = excluded.key
                RETURNING is_concealed, shown, is_after_end
                """)
            return try rows[0].decode(Decision.self)
        }
    }

    /// Records a message's number.
    /// - Returns: whether it was concealed without being known as a secret; nil if no run concerns it.
    func record(_ number: Int, key: String, late: LateAnswers) async throws -> Bool? {
        let input = input(key)
        let rows = try await services.database.query(
            """
            UPDATE flow_run_inputs SET number = \(number) WHERE \(sql: input)
            RETURNING is_guess, (is_guess OR shown IS NOT NULL)
                AND (SELECT number IS NULL FROM flow_run_inputs WHERE \(sql: input)) AS has_arrived
            """)
        guard let row = rows.first else { return nil }
        if try row.get("has_arrived", as: Bool.self) {
            try await late.didArrive(in: conversation, isAsked: false, services.database)
        }
        return try row.get("is_guess", as: Bool.self)
    }

    /// Returns the text of a placeholder. If the channel has not recorded the number yet, it is the newest without one.
    func text(of number: Int) async throws -> String? {
        let rows = try await services.database.query(
            """
            SELECT sealed FROM flow_run_inputs
            WHERE conversation = \(conversation) AND is_concealed AND (number = \(number) OR number IS NULL)
            ORDER BY number NULLS LAST, time DESC LIMIT 1
            """)
        return try rows.first?.optional("sealed").flatMap { services.openOrReport($0, for: owner) }
    }

    /// Returns the condition that a run concerns the message.
    func hasInput(_ key: String) -> SQL { "EXISTS (SELECT FROM flow_run_inputs WHERE \(sql: input(key)))" }

    private func input(_ key: String) -> SQL { "conversation = \(conversation) AND key = \(sql: hash(key))" }

    private func hash(_ key: String) -> SQL { "sha256(convert_to(\(key), 'UTF8'))" }
}
