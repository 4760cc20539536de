public import Primitives

/// The meaning of a work item's status.
public enum StatusCategory: String, Sendable, CaseIterable, WireValue {  // wire: since=24
    case open  // wire: tag=1
    case inProgress  // wire: tag=2
    /// The item is paused.
    case waiting  // wire: tag=3
    /// The item has ended.
    case closed  // wire: tag=4
}
