"""The preview of a PDF runs nothing and loads nothing, although Debian's PDF.js has no fix for CVE-2024-4367."""

import pytest
from playwright.sync_api import expect

from support.desktop_page import DesktopPage
from support.json_server import JsonServer, Reply
from support.mail_replies import ZOE, orders_mailbox, serve

mailbox = orders_mailbox()
DRAW_WITH_EVALUATION = """async (content) => {
    const pdf = await pdfjsLib.getDocument({ data: new Uint8Array(content), isEvalSupported: true }).promise;
    const page = await pdf.getPage(1);
    const canvasContext = document.createElement("canvas").getContext("2d");
    await page.render({ canvasContext, viewport: page.getViewport({ scale: 1 }) }).promise;
    return window.wasRun;
}"""


def encrypted(content, key):
    """The cipher of Adobe's Type 1 Font Format, chapter 7."""
    result = bytearray()
    for byte in b"Xxxx" + content:
        result.append(byte ^ (key >> 8))
        key = ((result[-1] + key) * 52845 + 22719) % 65536
    return bytes(result)


def font_file():
    """Returns a Type 1 font with a triangle for A. It has no matrix, so that of the PDF applies."""
    head = b"%!PS-AdobeFont-1.0: Mark\n/FontName /Mark def\n/Encoding StandardEncoding def\ncurrentfile eexec\n"
    # 0 100 hsbw, 0 hmoveto, 100 hlineto, 100 vlineto, closepath, endchar
    outline = encrypted(bytes([139, 239, 13, 139, 22, 239, 6, 239, 7, 9, 14]), 4330)
    glyphs = b"".join(b"/%s %d RD %s ND\n" % (name, len(outline), outline) for name in (b".notdef", b"A"))
    body = encrypted(b"/Private 1 dict dup begin\n/CharStrings 2 dict dup begin\n" + glyphs + b"end\n", 55665)
    return stream(head + body, b"/Length1 %d/Length2 %d/Length3 0" % (len(head), len(body)))


def stream(content, fields=b""):
    return b"<</Length %d%s>> stream\n%s\nendstream" % (len(content), fields, content)


def active_pdf(url):
    """Returns a PDF whose scripts and font matrix set `window.wasRun`, and whose actions and picture use the URL."""
    script = b"<</S/JavaScript/JS(window.wasRun = 1; app.alert\\(1\\))/Next<</S/URI/URI(%s)>>>>" % url.encode()
    objects = [
        b"<</Type/Catalog/Pages 2 0 R/OpenAction %s/Names<</JavaScript<</Names[(a) %s]>>>>>>" % (script, script),
        b"<</Type/Pages/Kids[3 0 R]/Count 1>>",
        b"<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R/AA<</O %s>>" % script
        + b"/Annots[<</Subtype/Link/Rect[0 0 595 842]/A %s>>]" % script
        + b"/Resources<</Font<</F 5 0 R>>/XObject<</P 7 0 R>>>>>>",
        # Text that also clips is drawn from its outlines, which is the code that PDF.js would compile.
        stream(b"/P Do BT /F 24 Tf 4 Tr 72 760 Td (A) Tj ET"),
        b"<</Type/Font/Subtype/Type1/BaseFont/Mark/FirstChar 65/LastChar 65/Widths[100]"
        b"/FontMatrix[0.001 0 0 0.001 0 (0\\); window.wasRun = 1; \\(0)]"
        b"/FontDescriptor<</Type/FontDescriptor/FontName/Mark/Flags 32/FontBBox[0 0 100 100]/FontFile 6 0 R>>>>",
        font_file(),
        stream(
            b"\0",
            b"/Subtype/Image/Width 1/Height 1/BitsPerComponent 8/ColorSpace/DeviceGray/F<</FS/URL/F(%s)>>"
            % url.encode(),
        ),
    ]
    body = b"".join(b"%d 0 obj %s endobj\n" % each for each in enumerate(objects, 1))
    return b"%PDF-1.4\n" + body + b"trailer <</Root 1 0 R>>"


@pytest.mark.parametrize("has_policy", [True, False])
def test_a_pdf_runs_nothing_and_loads_nothing(people, mailbox, has_policy):
    with JsonServer() as remote:
        remote.respond = lambda _: Reply(b"")
        pdf = active_pdf(remote.url)
        question = mailbox.compose(ZOE, "See")
        question.add_attachment(pdf, "application", "pdf", filename="Note.pdf")
        agent = serve(mailbox, question)
        page = people.signed_in(agent.user, f"/desktop/{agent.conversation}", bypass_csp=not has_policy)
        opened = []
        page.on("dialog", opened.append)
        page.on("popup", opened.append)

        DesktopPage(page).act("Preview Note.pdf")
        sheet = page.get_by_role("figure", name="Page 1 of 1")
        expect(sheet).to_have_text("A")
        sheet.locator("canvas").click()

        assert (page.evaluate("window.wasRun"), opened, remote.requests, people.errors) == (None, [], [], [])
        # The policy alone stops the font's code too. Without either defence it runs, so the file is a real test.
        assert page.evaluate(DRAW_WITH_EVALUATION, list(pdf)) == (None if has_policy else 1)
        people.errors[:] = [error for error in people.errors if "unsafe-eval" not in error]
