import MessageStore

/// The pictures that a channel's customers see as such. Any other is sent as a JPEG.
package struct PictureLimits: Sendable {
    /// Nil for those that every browser shows.
    private let types: [String]?
    private let bytes: Int

    package init(types: [String]? = nil, bytes: Int = .max) {
        self.types = types
        self.bytes = bytes
    }

    func shows(_ file: StoredFile) -> Bool {
        // A scan can have several pages, and a copy has only the first.
        let isShown = types?.contains(file.contentType) ?? FileType.isWebPicture(file.contentType)
        return (isShown || file.contentType == "image/tiff") && file.size <= bytes
    }

    func byteLimit(within limits: ContentLimits) -> Int { min(bytes, limits.fileBytes) }
}

extension ChannelContext {
    /// Returns the file itself, or a ``PictureCopy`` if the channel can use only that.
    func usable(_ file: StoredFile, within limits: ContentLimits) async throws -> StoredFile {
        guard file.contentType.hasPrefix("image/"), limits.takes(PictureCopy.contentType) else { return file }
        let pictures = account.pictures
        if limits.takes(file.contentType), file.size <= limits.fileBytes {
            if pictures.shows(file) { return file }
            if limits.stickers, try await sticker(in: file) != nil { return file }
        }
        return try await PictureCopy.of(file, within: pictures.byteLimit(within: limits), services) ?? file
    }
}
