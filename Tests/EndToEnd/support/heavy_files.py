"""Files within the allowed sizes that make a parser allocate as much as possible."""

import io
import zipfile


def calendar(*lines: str) -> bytes:
    return "\r\n".join(["BEGIN:VCALENDAR", "BEGIN:VEVENT", *lines, "END:VEVENT", "END:VCALENDAR", ""]).encode()


def raw_workbook(rows: bytes, after_rows: bytes = b"", strings: bytes = b"", styles: bytes = b"") -> bytes:
    """Returns a workbook whose parts have this XML."""

    def relationships(**targets: str) -> bytes:
        listed = (f'<Relationship Id="{kind}" Type="a/{kind}" Target="{path}"/>' for kind, path in targets.items())
        return f"<Relationships>{''.join(listed)}</Relationships>".encode()

    parts = {
        "_rels/.rels": relationships(officeDocument="xl/workbook.xml"),
        "xl/_rels/workbook.xml.rels": relationships(worksheet="1.xml", sharedStrings="2.xml", styles="3.xml"),
        "xl/workbook.xml": b'<workbook><sheets><sheet name="One" id="worksheet"/></sheets></workbook>',
        "xl/1.xml": b"<worksheet><sheetData>%b</sheetData>%b</worksheet>" % (rows, after_rows),
        "xl/2.xml": b"<sst>%b</sst>" % strings,
        "xl/3.xml": b"<styleSheet><cellXfs>%b</cellXfs></styleSheet>" % styles,
    }
    result = io.BytesIO()
    with zipfile.ZipFile(result, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, content in parts.items():
            archive.writestr(name, content)
    return result.getvalue()
