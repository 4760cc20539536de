/// The upright lines of a page. They are read from a picture of it, so it does not matter how a program draws them.
final class RuledLines {
    /// A picture with one byte of grey for each pixel.
    private struct Picture {
        let width: Int
        let pixels: ArraySlice<UInt8>

        /// Reads a binary PGM file.
        init?(_ file: [UInt8]) {
            let header = file.prefix(64).split(maxSplits: 4) { $0 <= 32 }.prefix(4)
            let sizes = header.dropFirst().compactMap { Int(String(decoding: $0, as: UTF8.self)) }
            guard file.starts(with: "P5".utf8), sizes.count == 3, sizes[0] > 0, let end = header.last?.endIndex
            else { return nil }
            width = sizes[0]
            pixels = file.dropFirst(end + 1)
        }

        var height: Int { pixels.count / width }

        subscript(x: Int, y: Int) -> Int { Int(pixels[pixels.startIndex + y * width + x]) }
    }

    static let pixelsPerInch = 108
    /// Lines that are closer than this are one, in the units of ``PDFPage``.
    static let tolerance = 4 * PDFPage.unitsPerPoint
    private static let unitsPerPixel = PDFPage.unitsPerPoint * 72 / Double(pixelsPerInch)
    /// The least difference in grey between a line and the paper.
    private static let contrast = 20
    /// A line is at most this many pixels wide.
    private static let thickness = 4
    /// A line reaches this far above and below the middle of a text, in font sizes. No letter does.
    private static let reach = 0.6

    private let render: () -> [UInt8]
    private lazy var picture = Picture(render())

    /// - Parameter render: returns the page as a PGM file. It is called only if the page seems to have a table.
    init(render: @escaping () -> [UInt8]) { self.render = render }

    /// Returns the positions of the lines that pass a line of text, from left to right.
    func positions(across line: [PDFPage.Piece]) -> [Double] {
        guard let picture, let piece = line.first, picture.width > 2 * Self.thickness else { return [] }
        let top = Int((piece.middle - piece.size * Self.reach) / Self.unitsPerPixel)
        let bottom = Int((piece.middle + piece.size * Self.reach) / Self.unitsPerPixel)
        guard top >= 0, bottom < picture.height else { return [] }
        let middle = (top + bottom) / 2
        var found: [Double] = []
        for x in Self.thickness..<picture.width - Self.thickness {
            let grey = picture[x, middle]
            func differs(_ x: Int, _ y: Int) -> Bool { abs(picture[x, y] - grey) >= Self.contrast }
            // A shaded cell has strips between its letters too, but those widen above the letters.
            func standsOut(at y: Int) -> Bool { differs(x - Self.thickness, y) && differs(x + Self.thickness, y) }
            guard grey < 255 - Self.contrast, !(top...bottom).contains(where: { differs(x, $0) }),
                (top...bottom).count(where: standsOut) * 5 > (bottom - top) * 4
            else { continue }
            let position = Double(x) * Self.unitsPerPixel
            if position - (found.last ?? -.infinity) > Self.tolerance { found.append(position) }
        }
        return found
    }
}
