"""SIPp's scenarios.

A scenario cannot be controlled from outside, so these wait for commands: requests with invented methods and the
call's Call-ID, which the test sends straight to SIPp. SIPp copies the headers of its next message from the command.
"""

from support.telephony.media import EVENTS

# SIPp needs every status that it sends as a literal.
REFUSALS = (400, 403, 404, 408, 410, 480, 484, 486, 488, 500, 502, 503, 504, 600, 603)
UNVERIFIED = "403 Caller ID not verified"
TOO_FAST = "503 Trunk CPS limit exceeded"
# The status line of each response that a test can choose.
STATUS_LINES = {status: f"{status} Refused" for status in REFUSALS} | {line: line for line in (UNVERIFIED, TOO_FAST)}

_VIA = "Via: SIP/2.0/[transport] [local_ip]:[local_port];branch=[branch]"
_CONTACT = "Contact: <sip:carrier@[local_ip]:[local_port];transport=[transport]>"
_DIALOG = ("[last_From:]", "[last_To:]", "Call-ID: [call_id]")
_TARGET = "sip:[field1]@[remote_ip]:[remote_port]"


def _send(*lines, media_port=None, attributes=""):
    body = []
    if media_port:
        lines = (*lines, _CONTACT, "Content-Type: application/sdp")
        body = [
            *("v=0", "o=- 1 1 IN IP4 [local_ip]", "s=-", "c=IN IP4 [local_ip]", "t=0 0"),
            f"m=audio {media_port} RTP/AVP 0 {EVENTS}",
            *("a=rtpmap:0 PCMU/8000", f"a=rtpmap:{EVENTS} telephone-event/8000", f"a=fmtp:{EVENTS} 0-15"),
        ]
    text = "\n".join([*lines, "Content-Length: [len]", "", *body])
    return f"<send {attributes}><![CDATA[\n{text}\n]]></send>"


def _request(method, target, sequence, *headers, via=_VIA, **options):
    return _send(
        f"{method} {target} SIP/2.0", via, *headers, f"CSeq: {sequence} {method}", "Max-Forwards: 70", **options
    )


def _response(status, *headers, cseq="[last_CSeq:]", to="[last_To:]", **options):
    return _send(
        f"SIP/2.0 {status}", "[last_Via:]", "[last_From:]", to, "Call-ID: [call_id]", cseq, *headers, **options
    )


def _on(message, label=None, attributes=""):
    """Accepts a request or a status as one of several alternatives, and continues at the label."""
    kind = "response" if isinstance(message, int) else "request"
    jump = f'next="{label}"' if label else ""
    return f'<recv {kind}="{message}" optional="true" {jump} {attributes}/>'


def _with_media_port(command, attributes=""):
    """Accepts a command, and stores its media port as `[$port]`."""
    action = '<ereg regexp="[0-9]+" search_in="hdr" header="Media-Port:" assign_to="port"/>'
    return f'<recv request="{command}" {attributes}><action>{action}</action></recv>'


def refusal_command(response):
    return f"REFUSE{list(STATUS_LINES).index(response):02}"


def _label(name):
    return f'<label id="{name}"/>'


def _connected(media_port):
    """Returns the steps of an answered call, up to the scenario's end."""
    return [
        _label("connected"),
        *(_on("ACK"), _on("INVITE", "reinvited"), _on("HANGUP", "hang_up"), _on("TRANSFER", "refer")),
        '<recv request="BYE"/>',
        _response("200 OK", attributes='next="end"'),
        _label("reinvited"),
        _response("200 OK", media_port=media_port, attributes='next="connected"'),
        _label("refer"),
        _request("REFER", "[next_url]", 9, *_DIALOG, _CONTACT, "[last_Refer-To:]"),
        _on(603, "connected"),
        '<recv response="202" next="connected"/>',
        _label("hang_up"),
        _request("BYE", "[next_url]", 10, *_DIALOG, attributes='retrans="500"'),
        '<recv response="200"/>',
        _label("end"),
        "<nop/>",
    ]


def _scenario(steps):
    return "\n".join(['<?xml version="1.0" encoding="UTF-8"?>', "<scenario>", *steps, "</scenario>", ""])


def calling(has_credentials, headers):
    """Returns the scenario of a caller. Its fields are the caller's number, the called number and the media port.

    SIPp acknowledges a refusal by itself, as it does for every response that a scenario does not expect.
    """
    dialog = ("From: <sip:[field0]@[local_ip]>;tag=[pid]-[call_number]", f"To: <{_TARGET}>", "Call-ID: [call_id]")
    extra = [f"{name}: {value}" for name, value in headers.items()]

    def invite(sequence, *more):
        return [
            _request(
                "INVITE", _TARGET, sequence, *dialog, *extra, *more, media_port="[field2]", attributes='retrans="500"'
            ),
            *(_on(100), _on(180), _on(183), _on("HANGUP", "cancel")),
        ]

    answer = '<recv response="200" rrs="true" next="answered"/>'
    steps = invite(1)
    if has_credentials:
        steps += [_on(401, "challenged", 'auth="true"'), _on(407, "challenged", 'auth="true"'), answer]
        steps += [_label("challenged"), _request("ACK", _TARGET, 1, *_DIALOG, via="[last_Via:]")]
        steps += invite(2, "[authentication]")
    steps += [
        answer,
        _label("cancel"),
        _request("CANCEL", _TARGET, "[last_cseq_number]", *_DIALOG, via="[last_Via:]"),
        _on(200),
        '<recv response="487"/>',
        _request("ACK", _TARGET, "[last_cseq_number]", *_DIALOG, via="[last_Via:]", attributes='next="end"'),
        _label("answered"),
        _request("ACK", "[next_url]", "[last_cseq_number]", *_DIALOG),
    ]
    return _scenario(steps + _connected("[field2]"))


def answering():
    """Returns the scenario that responds to OPTIONS, and treats an INVITE as the commands say."""
    tagged = "[last_To:];tag=[pid]-[call_number]"
    steps = [
        _on("OPTIONS", "options"),
        '<recv request="INVITE" rrs="true"/>',
        _response("100 Trying"),
        _label("offered"),
        *(_on("RING", "ring"), _on("CANCEL", "cancelled")),
        *(_on(command, command) for command in map(refusal_command, STATUS_LINES)),
        _with_media_port("PLAY", 'optional="true" next="play"'),
        _with_media_port("ANSWER"),
        _response("200 OK", to=tagged, media_port="[$port]", attributes='next="connected"'),
        _label("ring"),
        _response("180 Ringing", _CONTACT, to=tagged, attributes='next="offered"'),
        _label("play"),
        _response("183 Session Progress", to=tagged, media_port="[$port]", attributes='next="offered"'),
        _label("options"),
        _response("200 OK", to=tagged, attributes='next="end"'),
    ]
    for response, line in STATUS_LINES.items():
        steps += [_label(refusal_command(response)), _response(line, to=tagged, attributes='next="refused"')]
    steps += [
        _label("cancelled"),
        _response("200 OK", to=tagged),
        _response("487 Request Terminated", to=tagged, cseq="CSeq: [last_cseq_number] INVITE"),
        _label("refused"),
        '<recv request="ACK" next="end"/>',
    ]
    return _scenario(steps + _connected("[$port]"))
