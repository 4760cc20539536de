import AppCore
import ChildProcesses
import Foundation

/// A JPEG of a stored picture, for a receiver that cannot use its format or its size. libvips makes it on demand.
///
/// It is never stored, so it is readable, redacted and erased with its original. Its id is that of the original,
/// followed by the longest side in pixels and `.jpg`.
package struct PictureCopy: Sendable, Hashable {
    package static let contentType = "image/jpeg"
    /// Largest first.
    private static let sides = [4_096, 2_048, 1_024, 512]
    /// Enough for a photo of 50 megapixels.
    private static let limits = ChildLimits(memory: 1 << 30, processorSeconds: 20, output: 32 << 20)
    /// Nil for a picture that cannot be converted. Sending one message needs its copy several times.
    private static let recent = ExpiringCache<PictureCopy, [UInt8]?>(lifetime: 120, capacity: 16)

    let original: String
    private let side: Int

    private init(of original: String, side: Int) {
        self.original = original
        self.side = side
    }

    /// Returns nil for the id of a stored file.
    init?(id: String) {
        let parts = id.split(separator: ".")
        guard parts.count == 3, parts[2] == "jpg", let side = Int(parts[1]), Self.sides.contains(side) else {
            return nil
        }
        self.init(of: String(parts[0]), side: side)
    }

    /// Returns the id of the stored file, also for that of a copy.
    package static func original(of id: String) -> String { PictureCopy(id: id)?.original ?? id }

    /// Returns the largest copy that has at most this many bytes, or nil if the file cannot be converted.
    package static func of(_ file: StoredFile, within bytes: Int, _ services: Services) async throws -> StoredFile? {
        for side in sides {
            guard let content = try await Self(of: file.id, side: side).content(services) else { return nil }
            guard content.count <= bytes else { continue }
            return StoredFile(
                id: "\(file.id).\(side).jpg", name: name(for: file.name), contentType: contentType, size: content.count,
                url: file.url)
        }
        return nil
    }

    static func name(for original: String) -> String {
        "\(original.lastIndex(of: ".").map { original[..<$0] } ?? original[...]).jpg"
    }

    /// Returns nil if the original is missing, is no picture, is damaged or exceeds a limit.
    func content(_ services: Services) async throws -> [UInt8]? {
        try await Self.recent.value(for: self, now: services.now) {
            guard let content = try await services.files.get(original), FileType.isPicture(content) else { return nil }
            return try await FileWork.pictures.run { try converted(content) }
        }
    }

    /// Turns the picture upright, puts white behind it, and leaves out its metadata, such as the place of a photo.
    private func converted(_ content: [UInt8]) throws -> [UInt8]? {
        // libvips reads BMP only through ImageMagick, which it marks as unsafe, so Netpbm unpacks that format.
        let isBMP = FileType.isBMP(content)
        let unpacking = "[ -x /usr/bin/bmptopnm ] || exit 127; /usr/bin/bmptopnm \(ChildProcess.inheritedPath) | "
        let source = isBMP ? ["thumbnail_source", "[descriptor=0]"] : ["thumbnail", ChildProcess.inheritedPath]
        // Warnings would land inside the picture.
        let script = "exec 2>/dev/null; " + (isBMP ? unpacking : "") + #"exec "$@""#
        let options = [".jpg[Q=85,strip,background=255]", "\(side)", "--size=down", "--export-profile=srgb"]
        let command = ["/bin/sh", "-c", script, "sh", "/usr/bin/vips", "--vips-concurrency=1"] + source + options
        let (status, output) = try Self.limits.run(command, on: content)
        guard status != -1, status >> 8 != 127 else {
            throw Problem.unavailable(
                "The server cannot convert pictures. Ask the operator to install libvips-tools and netpbm.")
        }
        return status == 0 && !output.isEmpty ? Array(output) : nil
    }
}
