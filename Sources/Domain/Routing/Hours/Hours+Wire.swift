public import Primitives

extension OpeningHours.Opening: WireValue {
    public func encode(into writer: inout ByteWriter) {
        writer.write(signed: start.seconds)
        writer.write(signed: end.seconds &- start.seconds)
        writer.write(recurrence?.text)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let start = try reader.readSigned()
        let end = start &+ (try reader.readSigned())
        var recurrence: Recurrence?
        if let text = try reader.readOptional(String.self) {
            do { recurrence = try Recurrence(text: text) } catch { throw .unknownTag("recurrence: \(error.text)", 0) }
        }
        self.init(start: CivilTime(seconds: start), end: CivilTime(seconds: end), recurrence: recurrence)
    }
}

extension ScheduleDocument: WireValue {
    /// Openings of one schedule.
    public static let openingLimit = 100

    public func encode(into writer: inout ByteWriter) {
        writer.write(name)
        writer.write(hours.zone)
        writer.write(hours.openings)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let name = try reader.readString()
        self.init(
            name: name,
            hours: OpeningHours(zone: try reader.readString(), openings: try reader.readList(limit: Self.openingLimit)))
    }
}

extension ServiceLine.Action: WireValue {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .end: writer.write(UInt8(0))
        case .message(let text):
            writer.write(UInt8(1))
            writer.write(text)
        case .queue(let queue):
            writer.write(UInt8(2))
            writer.write(queue)
        case .number(let number):
            writer.write(UInt8(3))
            writer.write(number)
        case .callback: writer.write(UInt8(4))
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: self = .end
        case 1: self = .message(try reader.readString())
        case 2: self = .queue(try reader.read())
        case 3: self = .number(try reader.readString())
        case 4: self = .callback
        case let tag: throw .unknownTag("action of a service line", Int(tag))
        }
    }
}

extension ServiceLine.SpecialDay: WireValue {
    public func encode(into writer: inout ByteWriter) {
        writer.write(name)
        writer.write(span)
        writer.write(action)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.readString(), span: try reader.read(), action: try reader.read())
    }
}

extension ServiceLine.Emergency: WireValue {
    public func encode(into writer: inout ByteWriter) {
        writer.write(isActive)
        writer.write(action)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        self.init(isActive: try reader.readFlag(), action: try reader.read())
    }
}

extension ServiceLine: WireValue {
    public func encode(into writer: inout ByteWriter) {
        writer.write(name)
        writer.write(queue)
        writer.write(division)
        writer.write(addresses)
        writer.write(schedule)
        writer.write(specialDays)
        writer.write(emergency)
        writer.write(closedAction)
        writer.write(skills)
        writer.write(language)
        writer.write(signed: Int64(priority))
        writer.write(menu)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        self.init(name: try reader.readString(), queue: try reader.read())
        division = try reader.readString()
        addresses = try reader.readList(limit: Self.addressLimit)
        schedule = try reader.readOptional()
        specialDays = try reader.readList(limit: Self.specialDayLimit)
        emergency = try reader.readOptional()
        closedAction = try reader.read()
        skills = try reader.readList(limit: RoutingRequest.skillLimit)
        language = try reader.readOptional()
        priority = Int32(clamping: try reader.readSigned())
        menu = try reader.readList(limit: MenuOption.optionLimit)
    }
}
