import Primitives

/// Types as a release declared them.
enum Released {
    struct Settings: WireValue, Equatable {  // wire: since=23
        var name: String
        var version: UInt64
    }

    enum Command: WireValue, Equatable {  // wire: since=23
        case configure([Released.Settings], by: String?)  // wire: tag=1 0.limit=3
        case stop  // wire: tag=2
    }

    struct Envelope: WireValue, Equatable {  // wire: since=23
        var command: Released.Command
        var number: UInt32
    }
}

/// The same types after a later format has added to each.
enum Grown {
    struct Settings: WireValue, Equatable {  // wire: since=23
        var name: String
        var retries = 3  // wire: since=24 as=varint
        var version: UInt64
        var pauses: [TimeSpan] = []  // wire: since=24 limit=2
    }

    enum Command: WireValue, Equatable {  // wire: since=23
        case configure([Grown.Settings], by: String?, at: Instant? = nil)  // wire: tag=1 0.limit=3 at.since=24
        case stop  // wire: tag=2
        case move(ShardID, to: NodeID?, [UInt8], offset: Int?)  // wire: tag=3 since=24 offset.as=signed
    }

    struct Envelope: WireValue, Equatable {  // wire: since=23
        var command: Grown.Command  // wire: anchor
        var number: UInt32
        var urgency = Grown.Urgency.normal  // wire: since=24
    }

    enum Urgency: UInt8, WireValue {  // wire: since=24
        case normal = 0
        case high = 7
    }
}
