public import Primitives

extension AgentState {
    /// The newest version of the state's encoding.
    static let stateVersion: UInt8 = 2

    /// Version 1 holds everything except the timers, which follow from the slots.
    /// Version 2 (format 25) ends with the reason for being away, and is used while there is one.
    public func encodeState(into writer: inout ByteWriter) {
        writer.write(awayReason == nil ? 1 : Self.stateVersion)
        writer.write(settings)
        writer.write(presence)
        writer.write(onQueue)
        writer.write(notResponding)
        writer.write(isInDirectCall)
        writer.write(idleSince)
        writer.write(lastEnd)
        writer.write(idleFromInbound)
        writer.write(connectionState)
        writer.writeVariable(lastReservation)
        writer.write(slots)
        writer.write(figures)
        if let awayReason {
            writer.require(.v25)
            writer.write(awayReason)
        }
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        let version = try reader.readStateVersion(of: Self.kind, newest: Self.stateVersion)
        self.init(key: key)
        apply(.configured(try reader.read()), at: .zero)
        presence = try reader.read()
        onQueue = try reader.readFlag()
        notResponding = try reader.readFlag()
        apply(.directCall(try reader.readFlag()), at: .zero)
        idleSince = try reader.readInstant()
        lastEnd = try reader.readInstant()
        idleFromInbound = try reader.readInstant()
        connectionState = try reader.read()
        lastReservation = try reader.readVariable()
        slots = try reader.readList(limit: ProtocolLimits.slots)
        figures = try reader.read()
        if version >= 2 { awayReason = try reader.readString() }
    }
}
