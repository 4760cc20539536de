/// How commands, events and states are written on links, in logs and in snapshots, all of them together.
public enum WrittenForms {
    /// A node refuses a peer and a data directory of another version, since it would misread them. Raise it with every
    /// change of the golden bytes that does more than add to them; their test holds you to it.
    public static let version: UInt32 = 23
}
