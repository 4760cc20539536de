"""The holidays that are read from iCalendar files."""

from datetime import UTC, date, datetime, timedelta

import pytest

from support.api import refused

YEAR = datetime.now(UTC).year + 2
# As Outlook defines a zone.
WESTERN_EUROPE = """BEGIN:VTIMEZONE
TZID:W. Europe Standard Time
BEGIN:STANDARD
DTSTART:16011028T030000
RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10
TZOFFSETFROM:+0200
TZOFFSETTO:+0100
END:STANDARD
BEGIN:DAYLIGHT
DTSTART:16010325T020000
RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3
TZOFFSETFROM:+0100
TZOFFSETTO:+0200
END:DAYLIGHT
END:VTIMEZONE"""
OUTLOOK_ZONE = 'TZID="W. Europe Standard Time"'
CHRISTMAS = "DTSTART;VALUE=DATE:{Y}1225"


def calendar(*events):
    """`{Y}` in a line is a coming year."""
    parts = ["\n".join(["BEGIN:VEVENT", *lines, "END:VEVENT"]) for lines in events]
    text = "\n".join(["BEGIN:VCALENDAR", "VERSION:2.0", WESTERN_EUROPE, *parts, "END:VCALENDAR\n"])
    return text.replace("{Y}", str(YEAR)).replace("\n", "\r\n").encode()


@pytest.fixture
def send(stack):
    def send(content, zone="Europe/London"):
        return stack.admin.request("POST", "/holiday-previews", content=content, params={"timeZone": zone})

    return send


def spans(response):
    assert response.status_code == 200, response.text
    return [f"{each['start']} {each['end']}".replace(f"{YEAR}-", "") for each in response.json()["holidays"]]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ([CHRISTMAS, "DTEND;VALUE=DATE:{Y}1227"], ["12-25T00:00 12-27T00:00"]),
        ([CHRISTMAS], ["12-25T00:00 12-26T00:00"]),
        (["DTSTART:{Y}1225", "DTEND:{Y}1225"], ["12-25T00:00 12-26T00:00"]),
        ([CHRISTMAS, "DURATION:P3D"], ["12-25T00:00 12-28T00:00"]),
        (["DTSTART:{Y}0701T110000Z", "DTEND:{Y}0701T160000Z"], ["07-01T12:00 07-01T17:00"]),
        (["DTSTART:{Y}0701T110000", "DURATION:PT90M"], ["07-01T11:00 07-01T12:30"]),
        (["DTSTART;TZID=America/New_York:{Y}0701T090000", "DURATION:PT1H"], ["07-01T14:00 07-01T15:00"]),
        (["DTSTART;TZID=/mozilla.org/1/Europe/Berlin:{Y}0701T130000", "DURATION:PT1H"], ["07-01T12:00 07-01T13:00"]),
        ([f"DTSTART;{OUTLOOK_ZONE}:{{Y}}0701T130000", "DURATION:PT1H"], ["07-01T12:00 07-01T13:00"]),
        ([f"DTSTART;{OUTLOOK_ZONE}:{{Y}}1224T130000", "DURATION:PT1H"], ["12-24T12:00 12-24T13:00"]),
        (
            [f"DTSTART;{OUTLOOK_ZONE}:{{Y}}1225T000000", "DURATION:P1D", "X-MICROSOFT-CDO-ALLDAYEVENT:TRUE"],
            ["12-25T00:00 12-26T00:00"],
        ),
        (
            ["DTSTART:{Y}1224T230000Z", "DTEND:{Y}1225T230000Z", "X-MICROSOFT-CDO-ALLDAYEVENT:TRUE"],
            ["12-25T00:00 12-26T00:00"],
        ),
        (
            [CHRISTMAS, "RRULE:FREQ=DAILY;COUNT=4", "EXDATE;VALUE=DATE:{Y}1226,{Y}1227"],
            ["12-25T00:00 12-26T00:00", "12-28T00:00 12-29T00:00"],
        ),
        (
            [
                CHRISTMAS,
                "RRULE:FREQ=DAILY;COUNT=3",
                f"EXDATE;{OUTLOOK_ZONE}:{{Y}}1226T000000",
                "EXDATE:{Y}1226T230000Z",
            ],
            ["12-25T00:00 12-26T00:00"],
        ),
        ([CHRISTMAS, "RDATE;VALUE=DATE:{Y}1228"], ["12-25T00:00 12-26T00:00", "12-28T00:00 12-29T00:00"]),
        (
            ["DTSTART;TZID=Asia/Tokyo:{Y}1201T200000", "DURATION:PT1H", "RRULE:FREQ=DAILY;UNTIL={Y}1202T110000Z"],
            ["12-01T11:00 12-01T12:00", "12-02T11:00 12-02T12:00"],
        ),
    ],
)
def test_an_event_is_read_on_the_organizations_clock(send, lines, expected):
    assert spans(send(calendar(lines))) == expected


@pytest.mark.parametrize(
    ("start", "rule", "kept"),
    [
        ("20101225", "FREQ=YEARLY", "FREQ=YEARLY"),
        ("20101225", "FREQ=YEARLY;INTERVAL=1;BYMONTHDAY=25;BYMONTH=12;WKST=SU", "FREQ=YEARLY"),
        ("20100531", "FREQ=YEARLY;BYDAY=MO;BYMONTH=5;BYSETPOS=-1", "FREQ=YEARLY;BYMONTH=5;BYDAY=-1MO"),
        ("20101125", "FREQ=YEARLY;BYMONTH=11;BYDAY=4TH", "FREQ=YEARLY;BYMONTH=11;BYDAY=4TH"),
    ],
)
def test_a_yearly_event_stays_one_holiday(send, start, rule, kept):
    [holiday] = send(calendar([f"DTSTART;VALUE=DATE:{start}", f"RRULE:{rule}"])).json()["holidays"]

    assert holiday["recurrence"] == kept
    assert abs(date.fromisoformat(holiday["start"][:10]) - datetime.now(UTC).date()) < timedelta(372)


@pytest.mark.parametrize("occurrence", ["VALUE=DATE:{Y}1225", OUTLOOK_ZONE + ":{Y}1225T000000"])
def test_a_yearly_event_is_yearly_again_after_a_moved_occurrence(send, occurrence):
    series = ["UID:day", "DTSTART;VALUE=DATE:20101225", "RRULE:FREQ=YEARLY"]
    move = ["UID:day", f"RECURRENCE-ID;{occurrence}", "DTSTART;VALUE=DATE:{Y}1227"]

    *_, before, moved, after = send(calendar(series, move)).json()["holidays"]

    assert [(each["start"][:10], each.get("recurrence")) for each in (before, moved, after)] == [
        (f"{YEAR - 1}-12-25", None),
        (f"{YEAR}-12-27", None),
        (f"{YEAR + 1}-12-25", "FREQ=YEARLY"),
    ]


def test_a_past_exception_leaves_a_yearly_event_one_holiday(send):
    series = ["DTSTART;VALUE=DATE:20101225", "RRULE:FREQ=YEARLY", "EXDATE;VALUE=DATE:20201225"]

    assert [each["recurrence"] for each in send(calendar(series)).json()["holidays"]] == ["FREQ=YEARLY"]


def test_moved_cancelled_revised_and_past_events_are_not_added_as_they_were(send):
    response = send(
        calendar(
            ["UID:series", "DTSTART;VALUE=DATE:{Y}0301", "RRULE:FREQ=MONTHLY;COUNT=3"],
            ["UID:series", "RECURRENCE-ID;VALUE=DATE:{Y}0401", "DTSTART;VALUE=DATE:{Y}0402"],
            ["UID:series", "RECURRENCE-ID;VALUE=DATE:{Y}0501", "DTSTART;VALUE=DATE:{Y}0501", "STATUS:CANCELLED"],
            ["UID:revised", "SEQUENCE:2", "DTSTART;VALUE=DATE:{Y}0602"],
            ["UID:revised", "SEQUENCE:1", "DTSTART;VALUE=DATE:{Y}0601"],
            ["UID:past", "DTSTART;VALUE=DATE:20200101"],
            ["UID:reminder", "DTSTART:20200101T090000Z"],
        )
    )

    assert [span[:5] for span in spans(response)] == ["03-01", "04-02", "06-02"]
    assert (response.json()["pastEvents"], len(response.json()["skipped"])) == (2, 1)


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        ([CHRISTMAS, "STATUS:CANCELLED"], "cancelled"),
        ([], "no start"),
        (["DTSTART;VALUE=DATE:{Y}0230"], "does not exist"),
        (["DTSTART:tomorrow"], "DTSTART"),
        ([CHRISTMAS, "RRULE:every year"], "RRULE"),
        ([CHRISTMAS, "DTEND;VALUE=DATE:{Y}1220"], "does not end after"),
        ([CHRISTMAS, "DURATION:P400D"], "more than a year"),
        ([CHRISTMAS, "RRULE:FREQ=WEEKLY"], "too often"),
        (["DTSTART:{Y}1225T090000", "DURATION:PT1H", "RRULE:FREQ=SECONDLY"], "too often"),
        (["DTSTART;TZID=Moon:{Y}1225T090000", "DURATION:PT1H"], "Moon"),
    ],
)
def test_an_unusable_event_is_named_and_the_others_are_read(send, lines, reason):
    response = send(calendar(["SUMMARY:Odd", *lines], ["DTSTART;VALUE=DATE:{Y}0101"]))

    assert spans(response) == ["01-01T00:00 01-02T00:00"]
    [skipped] = response.json()["skipped"]
    assert skipped["name"] == "Odd"
    assert reason in skipped["reason"]


@pytest.mark.parametrize(
    "save",
    [
        lambda file: file,
        lambda file: b"\xef\xbb\xbf" + file,
        lambda file: file.replace(b"\r\n", b"\n").rstrip(),
        lambda file: file.replace(b"\r\n", b"\r\n\r\n"),
        lambda file: file.replace(b"\xc3\xbc", b"\xc3\r\n \xbc").replace(b"DTSTART;V", b"DTST\r\n\tART;V"),
        lambda file: file.decode().encode("utf-16"),
        lambda file: file + file,
    ],
    ids=["plain", "mark", "unix", "blank lines", "folded", "utf-16", "twice"],
)
def test_the_way_of_saving_makes_no_difference(send, save):
    alarm = ["BEGIN:VALARM", "ACTION:DISPLAY", "SUMMARY:Reminder", "TRIGGER:-PT15M", "END:VALARM"]
    file = calendar([r"SUMMARY;LANGUAGE=de:Büro zu\, <b>ganz</b>", CHRISTMAS, "DESCRIPTION:", *alarm])

    [holiday] = send(save(file)).json()["holidays"]

    assert (holiday["name"], holiday["start"]) == ("Büro zu, <b>ganz</b>", f"{YEAR}-12-25T00:00")


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (b"", "no iCalendar"),
        (b"date,name\n2027-12-25,Christmas", "no iCalendar"),
        (b"PK\x03\x04", "archive"),
        (calendar([CHRISTMAS])[:-30], "ends in the middle"),
        (b"BEGIN:VCALENDAR\n" * 100, "do not match"),
        (calendar(*[[f"SUMMARY:{number}", CHRISTMAS] for number in range(1_100)]), "more than 1000"),
    ],
    ids=["empty", "table", "archive", "cut", "nested", "long"],
)
def test_a_file_that_is_no_whole_calendar_is_refused_with_the_cause(send, content, cause):
    assert cause in refused(send(content), 422, "unreadable-calendar")["detail"]


def test_a_large_file_and_an_unknown_zone_are_refused(send):
    refused(send(b" " * ((2 << 20) + 1)), 413)
    refused(send(calendar(), "Moon"), 400)


def test_googles_observances_are_recognized_in_any_language(send):
    observances = [
        "Observance",
        r"Gedenktag\nUm sie auszublenden\, rufen Sie die Google Kalender-Einstellungen auf > Feiertage",
        r"Celebración en Madrid\nPara ocultarlas\, ve a Configuración en Google Calendar > Festivos en España",
        r"مناسبة\nلإخفاء المناسبات، انتقل إلى إعدادات تقويم Google > العطلات",
        "Högtid\\nDölj dem i inställningarna för Google Kalender\u00a0> Helgdagar",
        *["Journée d\u2019observance", "Ricorrenza", "Viering", "Data comemorativa", "祭日"],
    ]
    holidays = [
        *["Gesetzlicher Feiertag", "祝日", "Celebración de la empresa: cerrado"],
        r"Día festivo\nLa fecha es provisional y puede cambiar.",
        r"Closed for training\nJoin with Google Meet <https://meet.example/abc>",
    ]
    texts = observances + holidays
    events = [[f"SUMMARY:{number}", CHRISTMAS, f"DESCRIPTION:{text}"] for number, text in enumerate(texts)]

    found = send(calendar(*events)).json()["holidays"]

    assert {texts[int(each["name"])]: each["isObservance"] for each in found} == {
        text: text in observances for text in texts
    }
