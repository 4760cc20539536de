public import Primitives

/// A place from which agents take work items themselves.
// api: blank=.init(name: "")
public struct Workbin: Sendable, Equatable, WireValue {  // wire: since=24
    public enum OwnerKind: String, Sendable, CaseIterable, WireValue {  // wire: since=24
        case general  // wire: tag=1
        case agent  // wire: tag=2
        case group  // wire: tag=3
        case supervisor  // wire: tag=4
    }

    // api: name=WorkbinOwner validated
    public struct Owner: Sendable, Equatable, WireValue {  // wire: since=24
        public var kind: Workbin.OwnerKind = .general  // api: .choice required
        /// The agent, the group or, optionally, the responsible supervisor.
        public var id: String?  // api: .text(1...255)

        public init() {}
    }

    public var name: String  // api: .name required
    public var description: String?  // api: .text(1...1_000)
    public var division = ""  // api: .identifier omitDefault
    /// Decides which agents see and take its items. Absent: general, which admits all agents of the division.
    public var owner: Owner = Owner()  // api: .object(Owner.json)

    public init(name: String) { self.name = name }
}
