import CYtnef
import Foundation

/// The properties of an Outlook message or attachment, as libytnef decodes them.
///
/// The library gets one attribute at a time. On a whole file it gives up at a long subject or file name, and leaks
/// memory for each repeated attribute.
struct MAPIProperties: Codable, Sendable {
    enum Tag: UInt32, Codable {
        case body = 0x1000
        case compressedRTF = 0x1009
        case html = 0x1013
        case displayName = 0x3001
        case object = 0x3701
        case longFileName = 0x3707
        case contentType = 0x370E
        case contentId = 0x3712
        case internetCodePage = 0x3FDE
    }

    private static let unicodeType: UInt32 = 0x1F
    private static let rtfLimit = 4 << 20
    private static let rtfHeaderSize = 16

    private var values: [Tag: Data] = [:]
    /// The body as RTF (MS-OXRTFCP), up to its limit.
    private(set) var rtf: Data?
    /// False if the library stopped early, as it does at a value above 512 KiB. The earlier values are still there.
    private(set) var isComplete = true

    init() {}

    /// Only the child of ``MAPIDecoding`` may call this.
    /// - Parameter attribute: with its header and checksum.
    init(decodingInThisProcess attribute: Data) {
        let stream: [UInt8] = TNEF.signature + [1, 0] + Array(attribute)
        var parsed = TNEFStruct()
        isComplete = tnef_parse(stream, stream.count, &parsed) != 0
        defer { tnef_release(&parsed) }
        for list in [parsed.MapiProperties, parsed.starting_attach.MAPI] {
            for property in UnsafeBufferPointer(start: list.properties, count: Int(list.count)) {
                guard property.custom == 0, let tag = Tag(rawValue: property.id >> 16),
                    let value = property.data?.pointee, let start = value.data
                else { continue }
                // The library converts Unicode to UTF-8, but keeps the former size.
                let isUnicode = property.id & 0xFFFF == Self.unicodeType
                let size =
                    isUnicode ? strlen(UnsafeRawPointer(start).assumingMemoryBound(to: CChar.self)) : Int(value.size)
                let bytes = Array(UnsafeBufferPointer(start: start, count: size))
                values[tag] = Data(isUnicode ? Self.joiningSurrogates(bytes) : bytes)
            }
        }
        // A few bytes can expand to the limit, and only the message has a body.
        guard let compressed = values.removeValue(forKey: .compressedRTF), parsed.MapiProperties.count > 0 else {
            return
        }
        rtf = Self.decompressed(Array(compressed)).map { Data($0) }
    }

    subscript(tag: Tag) -> [UInt8]? { values[tag].map { Array($0) } }

    private static func decompressed(_ stream: [UInt8]) -> [UInt8]? {
        var data = stream
        guard data.count > Self.rtfHeaderSize else { return nil }
        if data[8...].starts(with: "MELA".utf8) { return Array(data.dropFirst(Self.rtfHeaderSize)) }
        let size = data[4..<8].littleEndian
        guard data[8...].starts(with: "LZFu".utf8), (1...Self.rtfLimit).contains(size) else { return nil }
        // The library reads past the end of a stream that is cut off. Zeros are literals, and these outlast the output.
        data += [UInt8](repeating: 0, count: 2 * size + 8)
        data.replaceSubrange(0..<4, with: withUnsafeBytes(of: UInt32(data.count - 4).littleEndian) { Array($0) })
        return data.withUnsafeMutableBufferPointer { input in
            var compressed = variableLength(data: input.baseAddress, size: Int32(input.count))
            var count: Int32 = 0
            guard let output = DecompressRTF(&compressed, &count) else { return nil }
            defer { free(output) }
            return Array(UnsafeBufferPointer(start: output, count: Int(count)))
        }
    }

    /// The library encodes each half of a surrogate pair by itself, which is not valid UTF-8.
    private static func joiningSurrogates(_ bytes: [UInt8]) -> [UInt8] {
        var units: [UInt16] = []
        for byte in bytes {
            if byte & 0xC0 == 0x80, let last = units.popLast() {
                units.append(last << 6 | UInt16(byte & 0x3F))
            } else {
                units.append(UInt16(byte < 0x80 ? byte : byte < 0xE0 ? byte & 0x1F : byte & 0x0F))
            }
        }
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }
}

extension ArraySlice<UInt8> {
    /// The unsigned number in the first four bytes.
    var littleEndian: Int { prefix(4).reversed().reduce(0) { $0 << 8 | Int($1) } }
}
