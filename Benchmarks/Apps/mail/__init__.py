"""Mails accepted a second beside Postfix alone, the rate at which they are routed, and the memory of a 25 MB mail.

Postfix's load generator sends the same load to both servers, which commit to the same disk before they reply. Postfix
then discards each mail, and Tandem routes it. MAILS, SESSIONS and NODES change the size of a run.
"""

import base64
import os
import subprocess
import time

from figures import Figure, progress, setting
from support.centre import Centre
from support.feed import postgres_client
from support.inbox import Inbox, raw_mail
from support.memory import PeakGrowth
from support.postfix import ENVIRONMENT, PACKAGE, Postfix
from support.stack import Stack

BODY_BYTES = 4_096
LARGE_BYTES = 25_000_000
STALL_SECONDS = 60


def accepted_rate(postfix: Postfix, port: int, recipient: str, count: int) -> float:
    command = ["env", *ENVIRONMENT, f"MAIL_CONFIG={postfix.directory}", str(PACKAGE / "usr/sbin/smtp-source"), "-d"]
    command += ["-l", str(BODY_BYTES), "-M", "bench.test", "-t", recipient]
    sessions, start = min(setting("SESSIONS", 20), count), time.monotonic()
    senders = []
    for index in range(sessions):
        share = ["-f", f"customer{index}@bench.test", "-m", str(len(range(index, count, sessions)))]
        senders.append(subprocess.Popen([*command, *share, f"127.0.0.1:{port}"]))
    if {sender.wait() for sender in senders} != {0}:
        raise RuntimeError("smtp-source failed")
    return count / (time.monotonic() - start)


def wait_until_routed(stack: Stack, inbox: Inbox, count: int) -> int:
    """Returns the number of mails that are in conversations, once it is complete or has stopped rising."""
    query = f"SELECT count(number) FROM channel_incoming WHERE account = 'mailboxes/{inbox.id}'"
    routed, changed = 0, time.monotonic()
    while routed < count and time.monotonic() < changed + STALL_SECONDS:
        time.sleep(0.5)
        if (now := int(postgres_client(stack, "psql", "-Atc", query))) > routed:
            routed, changed = now, time.monotonic()
    return routed


def large_mail_memory(stack: Stack, centre: Centre) -> float:
    """Returns how far one mail raises the peak resident size of a new instance, in MB."""
    inbox = Inbox(centre, "large")
    content = base64.encodebytes(os.urandom(LARGE_BYTES * 57 // 78)).decode()
    body = f"--a\n\nA film\n--a\nContent-Type: video/mp4\nContent-Transfer-Encoding: base64\n\n{content}--a--"
    memory = PeakGrowth(stack.process("apps").pid)
    inbox.deliver(raw_mail(body, Content_Type="multipart/mixed; boundary=a"))
    inbox.expect("A film")
    return memory.megabytes()


def run() -> list[Figure]:
    count = setting("MAILS", 3_000)
    with Postfix({"bench.test": "discard:"}, on_disk=True) as postfix:
        progress(f"{count} mails to Postfix, after a run that starts its processes")
        accepted_rate(postfix, postfix.port, "orders@bench.test", 100)
        peer = accepted_rate(postfix, postfix.port, "orders@bench.test", count)
        postfix.stop()
        with Stack(nodes=setting("NODES", 3), on_disk=True) as stack, Centre(stack, stack.url) as centre:
            progress(f"One mail of 25 MB and {count} small ones to Tandem")
            memory, inbox = large_mail_memory(stack, centre), Inbox(centre)
            start = time.monotonic()
            own = accepted_rate(postfix, stack.smtp_port, inbox.address, count)
            routed = wait_until_routed(stack, inbox, count)
            seconds = time.monotonic() - start
    return [
        Figure("mail.postfix.accepted", peer, "mails/s"),
        Figure("mail.tandem.accepted", own, "mails/s"),
        Figure("mail.accepted.ratio", own / peer, "times", target=0.5, is_minimum=True),
        Figure("mail.tandem.routed", routed / seconds, "mails/s"),
        Figure("mail.routed.ratio", routed / seconds / own, "times", target=0.25, is_minimum=True),
        Figure("mail.lost", count - routed, "mails", target=0, is_guarantee=True),
        Figure("mail.large.memory", memory, "MB", target=100),
    ]
