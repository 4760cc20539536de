/// Defects that the simulator plants to prove that its checkers detect them. Only the simulator and tests pass one to a
/// group's initializer; no configuration, command line or message can.
public enum PlantedFault: String, Sendable, CaseIterable {
    /// A leader commits entries of earlier terms by counting replicas (Raft paper, figure 8).
    case countOldTerms
    /// A follower appends without checking the term of the previous entry (Raft paper, 5.3).
    case dropTermCheck
    /// A replica that has lost entries votes under its old name, as if it had them.
    case voteAfterLoss
    /// A replica votes for every candidate of a term.
    case voteTwice
    /// Votes and acknowledgements are sent before the state behind them is durable.
    case acknowledgeBeforeDurable
    /// A leader serves reads without confirming that it still leads.
    case readWithoutReadIndex
    /// An installed snapshot leaves the configuration as it was.
    case staleConfigurationOnSnapshot
    /// An older decision can change the members after a newer one.
    case forgetDecision
    /// Members are changed while an earlier change is not committed.
    case twoChangesAtOnce
}
