public import Primitives

/// A typed attribute of a worktype. Items store its values as text, in one spelling for each value.
// api: name=WorktypeAttribute validated
public struct AttributeDefinition: Sendable, Equatable, WireValue {  // wire: since=24
    public enum Kind: String, Sendable, CaseIterable, WireValue {  // wire: since=24
        case text  // wire: tag=1
        case integer  // wire: tag=2
        case number  // wire: tag=3
        case boolean  // wire: tag=4
        case date  // wire: tag=5
        case dateTime  // wire: tag=6
        case choice  // wire: tag=7
        case url  // wire: tag=8
    }

    public var name = ""  // api: .identifier required
    public var kind: Kind = .text  // api: .choice name=type required
    /// The name on screens.
    public var label: String?  // api: .name
    public var isRequired = false  // api: .flag name=required
    /// The values of a choice.
    // api: .set(.name, 0...200) omitDefault then=.attributeDefault
    public var choices: [String] = []  // wire: limit=200
    public var defaultValue: String?

    public init() {}
}
