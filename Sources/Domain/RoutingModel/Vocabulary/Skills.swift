public import Primitives

/// A skill that an interaction requires. Levels are in tenths: 0 to 50 for 0.0 to 5.0.
public struct SkillRequest: Sendable, Hashable, WireValue {
    public var skill: String
    public var minimum: UInt8?
    public var maximum: UInt8?
    /// Whether a cascade may drop it before the other skills.
    public var isSupplementary: Bool

    public init(
        skill: String, minimum: UInt8? = nil, maximum: UInt8? = nil, isSupplementary: Bool = false
    ) {
        self.isSupplementary = isSupplementary
        self.skill = skill
        self.minimum = minimum
        self.maximum = maximum
    }

    package func admits(_ level: UInt8) -> Bool { level >= minimum ?? 0 && level <= maximum ?? 50 }

    public func encode(into writer: inout ByteWriter) {
        writer.write(skill)
        writer.write(minimum ?? .max)
        writer.write(maximum ?? .max)
        writer.write(isSupplementary)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        skill = try reader.readString()
        let minimum = try reader.read(UInt8.self)
        let maximum = try reader.read(UInt8.self)
        self.minimum = minimum == .max ? nil : minimum
        self.maximum = maximum == .max ? nil : maximum
        isSupplementary = try reader.readFlag()
    }
}

/// A skill that an agent holds. The default level is 1.0, which is stored as 10.
public struct HeldSkill: Sendable, Hashable, WireValue {  // wire: since=23
    public var skill: String
    public var level: UInt8

    public init(skill: String, level: UInt8 = 10) {
        self.skill = skill
        self.level = level
    }
}

extension Array where Element == HeldSkill {
    /// Returns whether every requested skill is held at a level in its range (`allSkills` in routing-semantics 3). A
    /// missing skill never matches.
    public func satisfies(_ requests: [SkillRequest]) -> Bool {
        requests.allSatisfy { request in
            contains { held in
                held.skill == request.skill && request.admits(held.level)
            }
        }
    }

    /// Returns the sum of the levels of the requested skills, in tenths.
    package func levels(of requests: [SkillRequest]) -> Int {
        reduce(0) { sum, held in requests.contains { $0.skill == held.skill } ? sum + Int(held.level) : sum }
    }
}
