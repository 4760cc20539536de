import TextFiles

/// Turns the paragraphs and tables of a Word document into blocks, as they read with all tracked changes accepted.
struct WordBody {
    typealias Element = WordFile.Element

    /// A field such as `HYPERLINK "https://example.com"`, which runs can start and end anywhere.
    private struct Field {
        var instruction = ""
        var showsResult = false

        var link: String? {
            let words = instruction.split { $0 == "\"" || $0.isWhitespace }
            return words.first == "HYPERLINK" ? words.dropFirst().first.map(String.init) : nil
        }
        var isContents: Bool { instruction.drop(while: \.isWhitespace).hasPrefix("TOC") }
    }

    private struct Paragraph {
        let styles: [Element]
        var text = StyledText()
        var size = 0
        /// The content of its text boxes.
        var boxes: [Element] = []
    }

    private static let fieldLimit = 20

    private let styles: WordStyles
    private var numbering: WordNumbering
    private let links: [String: String]
    private var notes: [String: Element] = [:]
    private var blocks: [Document.Block] = []
    private var fields: [Field] = []
    /// The text before a paragraph mark that is deleted or hidden.
    private var carried = StyledText()
    private var byteCount = 0
    private var bytesBySize: [Int: Int] = [:]
    /// The font sizes of the paragraphs, by their text.
    private var sizes: [String: Int] = [:]
    private var hasPictures = false

    init(styles: WordStyles, numbering: WordNumbering, links: [String: String], notes: [Element]) {
        self.styles = styles
        self.numbering = numbering
        self.links = links
        for note in notes.flatMap(\.children) { self.notes["\(note.name)Reference \(note.tag["id"] ?? "")"] = note }
    }

    mutating func add(_ element: Element) throws(TextFileError) {
        blocks += blocks(of: element)
        guard byteCount <= Document.textLimit else { throw .tooMuchText }
    }

    func document() throws(TextFileError) -> Document {
        guard !blocks.isEmpty else {
            throw TextFileError(
                "the document has no text" + (hasPictures ? ", only pictures; run text recognition (OCR) on it" : ""))
        }
        let hasHeadings = blocks.contains { ($0.level ?? 0) > 0 }
        return Document(
            blocks: hasHeadings ? blocks : withGuessedHeadings(),
            warnings: hasPictures ? ["Pictures are left out."] : [])
    }

    /// Many authors make a line bold or large instead of giving it a style.
    private func withGuessedHeadings() -> [Document.Block] {
        let body = bytesBySize.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key ?? 0
        return blocks.map { block in
            guard case .paragraph(let text) = block, let size = sizes[text.plain], size > body + 1 || text.isBold,
                text.plain.last.map(".,;:".contains) == false
            else { return block }
            return .heading(level: 100_000 - size, text)
        }
    }

    private mutating func blocks(of element: Element) -> [Document.Block] {
        switch element.name {
        case "p": paragraph(element)
        case "tbl": table(element)
        case "del", "sdtPr": []
        case "sdt" where element["sdtPr"]?["docPartObj"]?["docPartGallery"]?.value == "Table of Contents": []
        default: element.children.flatMap { blocks(of: $0) }
        }
    }

    private mutating func paragraph(_ element: Element) -> [Document.Block] {
        var paragraph = Paragraph(styles: styles.chain(of: element), text: carried)
        carried = StyledText()
        read(element.children, link: nil, into: &paragraph)
        let mark = element["pPr"]?["rPr"]
        if mark?["del"] != nil || mark?["vanish"]?.isOn == true { swap(&carried, &paragraph.text) }
        let isShown = !paragraph.text.isBlank && !styles.isContents(element)
        return (isShown ? [block(element, paragraph)] : []) + paragraph.boxes.flatMap { blocks(of: $0) }
    }

    private mutating func block(_ element: Element, _ paragraph: Paragraph) -> Document.Block {
        let text = paragraph.text
        let depth = styles.property(of: element) { $0["numPr"]?["ilvl"]?.number } ?? 0
        let marker = styles.property(of: element) { $0["numPr"]?["numId"]?.value }
            .flatMap { numbering.next(in: $0, level: depth) }
        if let level = styles.headingLevel(of: element), text.plain.count <= 300 { return .heading(level: level, text) }
        switch marker {
        case .bullet: return .item(depth: depth, number: nil, text)
        case .number(let number): return .item(depth: depth, number: number, text)
        case .label(let label):
            var labelled = StyledText(label)
            labelled.append(word: text)
            return .item(depth: depth, number: nil, labelled)
        case nil:
            if let typed = ListMarker(startOf: text.plain), !typed.isAmbiguous { return typed.item(text, depth: 0) }
            if text.plain.count <= 150 { sizes[text.plain] = paragraph.size }
            return .paragraph(text)
        }
    }

    private mutating func read(_ elements: [Element], link: String?, into paragraph: inout Paragraph) {
        for element in elements {
            switch element.name {
            case "pPr", "del", "sdtPr": break
            case "sdt" where element["sdtPr"]?["showingPlcHdr"] != nil: break
            case "r": read(run: element, link: link, into: &paragraph)
            case "hyperlink":
                let target = element.tag["id"].flatMap { links[$0] }
                let anchor = element.tag["anchor"].map { "#" + $0 } ?? ""
                read(element.children, link: target.map { $0 + anchor }, into: &paragraph)
            case "fldSimple":
                read(element.children, link: Field(instruction: element.tag["instr"] ?? "").link, into: &paragraph)
            case "f":
                // An equation's fraction.
                paragraph.text.append(" ")
                read(element.all("num"), link: link, into: &paragraph)
                paragraph.text.append("/")
                read(element.all("den"), link: link, into: &paragraph)
            case "sup":
                paragraph.text.append("^")
                read(element.children, link: link, into: &paragraph)
            default: read(element.children, link: link, into: &paragraph)
            }
        }
    }

    private mutating func read(run: Element, link: String?, into paragraph: inout Paragraph) {
        let inherited = paragraph.styles
        func isOn(_ name: String) -> Bool { styles.property(name, ofRun: run, inherited: inherited)?.isOn == true }
        // As plain text, a crossed-out price would read as valid.
        let isHidden = ["vanish", "strike", "dstrike"].contains(where: isOn)
        let isBold = isOn("b")
        let alignment = styles.property("vertAlign", ofRun: run, inherited: inherited)?.value
        let baseline: Baseline? = alignment == "superscript" ? .raised : alignment == "subscript" ? .lowered : nil
        for element in run.children where byteCount <= Document.textLimit {
            follow(element)
            guard !isHidden, fields.allSatisfy({ $0.showsResult && !$0.isContents }) else { continue }
            // A word with a reading aid, such as furigana, has runs of its own. The aid would split it for a search.
            if element.name == "ruby" { read(element.all("rubyBase"), link: link, into: &paragraph) }
            var text = text(of: element, boxes: &paragraph.boxes)
            if let baseline, element.name == "t" { text = baseline.written(text) }
            paragraph.text.append(text, link: link ?? fields.last?.link, isBold: isBold)
            byteCount += text.utf8.count + ((link ?? fields.last?.link)?.utf8.count ?? 0)
            guard !text.allSatisfy(\.isWhitespace) else { continue }
            let size = styles.size(ofRun: run, inherited: inherited)
            bytesBySize[size, default: 0] += text.utf8.count
            paragraph.size = paragraph.size == 0 ? size : min(paragraph.size, size)
        }
    }

    private mutating func follow(_ element: Element) {
        switch (element.name, element.tag["fldCharType"]) {
        case ("fldChar", "begin") where fields.count < Self.fieldLimit: fields.append(Field())
        case ("fldChar", "separate") where !fields.isEmpty: fields[fields.count - 1].showsResult = true
        case ("fldChar", "end"): _ = fields.popLast()
        case ("instrText", _) where !fields.isEmpty && fields[fields.count - 1].instruction.utf8.count < 4_000:
            fields[fields.count - 1].instruction += element.text
        default: break
        }
    }

    private mutating func text(of element: Element, boxes: inout [Element]) -> String {
        switch element.name {
        case "t": return element.text
        case "tab", "ptab": return " "
        case "br", "cr": return "\n"
        case "noBreakHyphen": return "-"
        case "sym":
            return ["F0FC": "✓", "F0FE": "☑", "F0FB": "✗", "F0FD": "☒"][element.tag["char"]?.uppercased()] ?? ""
        case "footnoteReference", "endnoteReference":
            // An article has no foot, so the note stands in its place. Notes cannot refer to notes.
            let key = "\(element.name) \(element.tag["id"] ?? "")"
            guard let note = notes.removeValue(forKey: key) else { return "" }
            var reader = WordBody(styles: styles, numbering: numbering, links: links, notes: [])
            return " (\(reader.blocks(of: note).map(\.text.plain).joined(separator: " ")))"
        case "drawing", "pict", "object", "AlternateContent":
            let found = Self.boxes(in: element)
            hasPictures = hasPictures || found.isEmpty
            boxes += found
            return ""
        default: return ""
        }
    }

    private static func boxes(in element: Element) -> [Element] {
        element.name == "txbxContent" ? [element] : element.children.flatMap(boxes)
    }

    /// Returns the rows or cells, also those within content controls.
    private static func children(_ name: String, of element: Element) -> [Element] {
        element.children.flatMap { $0.name == name ? [$0] : $0.name == "del" ? [] : children(name, of: $0) }
    }

    private mutating func table(_ element: Element) -> [Document.Block] {
        let rows = Self.children("tr", of: element).filter { $0["trPr"]?["del"] == nil && $0["trPr"]?["hidden"] == nil }
        var content: [Document.Block] = []
        var grid: [[StyledText]] = []
        for row in rows {
            let skipped = min(max(row["trPr"]?["gridBefore"]?.number ?? 0, 0), Document.columnLimit)
            var cells = [StyledText](repeating: StyledText(), count: skipped)
            for cell in Self.children("tc", of: row) where cell["tcPr"]?["cellDel"] == nil {
                let own = blocks(of: cell)
                content += own
                var text = own.reduce(into: StyledText()) { $0.append(word: $1.text) }
                // Each row must make sense alone, so a merged cell is repeated downwards.
                if let merge = cell["tcPr"]?["vMerge"], merge.value != "restart", cells.count < grid.last?.count ?? 0 {
                    text = grid[grid.count - 1][cells.count]
                    byteCount += text.spans.reduce(0) { $0 + $1.text.utf8.count }
                }
                let span = min(max(cell["tcPr"]?["gridSpan"]?.number ?? 1, 1), Document.columnLimit)
                cells += [text] + repeatElement(StyledText(), count: span - 1)
            }
            grid.append(Array(cells.prefix(Document.columnLimit + 1)))
        }
        // Such a table only arranges the page.
        if grid.count == 1 || grid.allSatisfy({ $0.count == 1 }) { return content }
        return Document.table(grid, hasHeadings: rows.first?["trPr"]?["tblHeader"]?.isOn == true)
    }
}
