"""A mailbox in Microsoft Graph, with the limits and errors of Microsoft's reference and its list of known issues."""

import base64
import itertools
import re
import threading
import time
import uuid
from dataclasses import dataclass
from datetime import datetime
from email.utils import getaddresses
from urllib.parse import quote, unquote, urlencode

from support.channels import Sent, StandIn
from support.json_server import Reply
from support.mail_consent import Entra, consent, redirect_of
from support.providers.mail import Mail, parse, text_of

REQUEST_LIMIT = 4 << 20
UPLOAD_MINIMUM = 3 << 20
IMMUTABLE = 'IdType="ImmutableId"'
SENDING_FAULTS = {
    "unavailable": (503, "ErrorServerBusy", "The server cannot service this request right now."),
    "rejected": (400, "ErrorInvalidRecipients", "At least one recipient is not valid."),
    "blocked": (403, "ErrorExceededMessageLimit", "Cannot send mail. Daily Message/Recipient limit exceeded."),
    "sendAs": (403, "ErrorSendAsDenied", "The user account does not have the right to send mail on behalf."),
}


def error(status, code, message="", **headers):
    return Reply({"error": {"code": code, "message": message}}, status, headers)


@dataclass
class Item:
    id: str
    content: bytes
    received: float
    folder: str
    # The number of its last change, by which a delta finds it.
    change: int = 0
    is_read: bool = False
    # Replaces the response to its download.
    refusal: Reply | None = None
    # Replace the names in its list of attachments, as during a scan by Defender.
    file_names: list[str] | None = None


class Microsoft365(StandIn):
    """`user` signs in, and has Full Access if it is in `members`. `outbox` has the parsed mails that were sent."""

    kind = "mailboxes"
    channel = "email"
    credential = "clientSecret"
    block_reason = "Daily Message/Recipient limit"
    # Graph may return fewer than the client prefers.
    page_size = 2
    replaces_message_ids = False
    cloud = "global"
    compose, send, write, new_customer, expect = Mail.compose, Mail.send, Mail.write, Mail.new_customer, Mail.expect

    def __enter__(self):
        self.address = self.user = self.centre.email(self.name.lower().replace(" ", "-"))
        self.members = {self.address}
        self.entra = Entra(redirect_of(self.centre))
        self.items, self.drafts, self.folders = {}, {}, {"inbox": "Posteingang"}
        self.consent = None
        # Each is the response to one request whose path ends with its key.
        self.next_replies = {}
        self.most_at_once = 0
        self._first_ids, self._uploads, self._links = {}, {}, {}
        self._changes = itertools.count(1)
        self._in_flight = []
        self._lock = threading.RLock()
        return super().__enter__()

    def application(self):
        provider = {"name": "microsoft", "clientId": self.entra.client_id, "signInUrl": self.url, "graphUrl": self.url}
        provider |= {} if self.cloud == "global" else {"cloud": self.cloud}
        return {"address": self.address, "provider": provider, "clientSecret": self.entra.client_secret}

    def sign_in(self, **fields):
        result = consent(self.centre.admin, self.application() | fields, self.user)
        assert result["state"] == "connected", result
        self.consent = result["id"]

    def settings(self):
        if not self.consent:
            self.sign_in()
        return self.application() | {"consent": self.consent, "pollSeconds": 1, "sending": {"quoteHistory": False}}

    def deliver(self, mail, age=0, folder="inbox", refusal=None):
        """Takes a mail or its bytes. `age` is in seconds."""
        with self._lock:
            content = mail if isinstance(mail, bytes) else mail.as_bytes()
            id = f"AAkALg{len(self.items):06}-_AAA="
            self.items[id] = Item(id, content, time.time() - age, folder, next(self._changes), refusal=refusal)
        return mail

    def change(self, item, **fields):
        with self._lock:
            vars(item).update(fields, change=next(self._changes))

    def expire_links(self):
        self._links.clear()

    def sent(self):
        return [mail.sent for mail in self.outbox]

    def respond(self, request):
        if match := re.fullmatch(r"/([^/]+)/oauth2/v2.0/(authorize|token)", request.path):
            assert match[1] == self.address.split("@")[1]
            return self.entra.screen(request) if match[2] == "authorize" else self.entra.token(request)
        self._in_flight.append(None)
        try:
            self.most_at_once = max(self.most_at_once, len(self._in_flight))
            time.sleep(0.02 if request.method == "POST" else 0)
            with self._lock:
                return self._graph(request, unquote(request.path))
        finally:
            self._in_flight.pop()

    def _graph(self, request, path):
        if len(request.content) > REQUEST_LIMIT:
            return error(413, "BadRequest", "The maximum request length supported is 4MB.")
        if path in self._uploads:
            return self._upload(request, *self._uploads[path])
        user = self.entra.tokens.get(request.headers.get("authorization", "").removeprefix("Bearer "))
        if not user:
            return error(401, "InvalidAuthenticationToken", "Lifetime validation failed, the token is expired.")
        if ending := next((each for each in self.next_replies if path.endswith(each)), None):
            return self.next_replies.pop(ending)
        if path == "/v1.0/me":
            return Reply({"mail": user.title(), "userPrincipalName": f"{user.split('@')[0]}@tenant.example"})
        assert IMMUTABLE in request.headers["prefer"]
        root, owner, rest = re.fullmatch(r"(/v1.0/(?:me|users/([^/]+)))/(.+)", path).groups()
        owner = owner or user
        if owner != user and (owner != self.address or user not in self.members):
            return error(403, "ErrorAccessDenied", "Access is denied. Check credentials and try again.")
        if rest.startswith("mailFolders"):
            assert owner == self.address
            return self._folder(request, root, rest)
        if rest == "messages":
            return self._create(request, owner)
        id, _, action = rest.removeprefix("messages/").partition("/")
        if (draft := self.drafts.get(id)) is not None and draft.owner == owner:
            return self._draft(request, id, action, user)
        if (item := self.items.get(id)) is None or owner != self.address or item.folder == "purged":
            return error(404, "ErrorItemNotFound", "The specified object was not found in the store.")
        if action == "$value":
            return item.refusal or Reply(item.content, headers={"Content-Type": "text/plain"})
        if action == "attachments":
            names = item.file_names or [part.get_filename() for part in parse(item.content).iter_attachments()]
            return Reply({"value": [{"name": name} for name in names]})
        self.change(item, is_read=request.json["isRead"])
        return Reply({"id": id})

    def _list(self, request, root, rest):
        """Lists a folder without a delta."""
        since = datetime.fromisoformat(re.fullmatch(r"receivedDateTime ge (\S+)", request.query["$filter"])[1])
        assert request.query["$orderby"] == "receivedDateTime desc" and int(request.query["$top"]) <= 1000
        folder, skip = rest.split("/")[1], int(request.query.get("$skip", 0))
        found = [item for item in self.items.values() if item.folder == folder and item.received >= since.timestamp()]
        found.sort(key=lambda item: -item.received)
        page = {"value": [self._entry(item, folder) for item in found[skip:][: self.page_size]]}
        if found[skip + self.page_size :]:
            query = urlencode(request.query | {"$skip": skip + self.page_size}, quote_via=quote)
            page["@odata.nextLink"] = f"{self.url}{root}/{rest}?{query}"
        return Reply(page)

    def _folder(self, request, root, rest):
        if rest.endswith("/messages"):
            return self._list(request, root, rest)
        if not rest.endswith("/messages/delta"):
            name = re.fullmatch(r"displayName eq '((?:[^']|'')*)'", request.query["$filter"])[1].replace("''", "'")
            return Reply({"value": [{"id": id} for id, each in self.folders.items() if each == name]})
        folder = rest.split("/")[1]
        token = request.query.get("$skiptoken") or request.query.get("$deltatoken")
        if token and token not in self._links:
            return error(410, "SyncStateNotFound", "The sync state generation is not found.")
        entries, until = self._links[token] if token else (None, 0)
        if entries is None:
            changed = [item for item in self.items.values() if item.change > until and (token or item.folder == folder)]
            entries, until = [self._entry(item, folder) for item in reversed(changed)], next(self._changes)
        size = min(self.page_size, int(re.search(r"odata.maxpagesize=(\d+)", request.headers["prefer"])[1]))
        following = uuid.uuid4().hex
        self._links[following] = (entries[size:] or None, until)
        link, name = ("nextLink", "skiptoken") if entries[size:] else ("deltaLink", "deltatoken")
        return Reply({"value": entries[:size], f"@odata.{link}": f"{self.url}{root}/{rest}?${name}={following}"})

    @staticmethod
    def _entry(item, folder):
        if item.folder != folder:
            return {"id": item.id, "@removed": {"reason": "deleted"}}
        return {"id": item.id, "receivedDateTime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(item.received))}

    def _create(self, request, owner):
        assert request.headers["content-type"] == "text/plain"
        mail = parse(base64.b64decode(request.content, validate=True))
        if self.replaces_message_ids:
            mail.replace_header("Message-ID", f"<{uuid.uuid4().hex}@PROD.OUTLOOK.example>")
        mail.owner, mail.added = owner, []
        self.drafts[id := f"AAkALg{uuid.uuid4().hex}="] = mail
        return Reply({"id": id, "internetMessageId": mail["Message-ID"].strip(), "isDraft": True}, 201)

    def _draft(self, request, id, action, user):
        mail = self.drafts[id]
        if request.method == "DELETE":
            del self.drafts[id]
            return Reply(b"", 204)
        if action == "attachments":
            assert request.json["@odata.type"] == "#microsoft.graph.fileAttachment"
            mail.added.append(request.json | {"content": base64.b64decode(request.json["contentBytes"])})
            return Reply({"id": "attachment"}, 201)
        if action == "attachments/createUploadSession":
            item = request.json["AttachmentItem"]
            if self.cloud in ("usGovernment", "usDefense"):
                return error(400, "BadRequest", "Resource not found for the segment 'createUploadSession'.")
            if mail.owner != user:
                return error(403, "ErrorAccessDenied", "Access is denied. Check credentials and try again.")
            if item["size"] < UPLOAD_MINIMUM:
                return error(400, "ErrorAttachmentSizeShouldNotBeLessThanMinimumSize")
            self._uploads[path := f"/api/v2.0/AttachmentSessions('{uuid.uuid4().hex}')"] = (
                mail,
                item | {"content": b""},
            )
            return Reply({"uploadUrl": f"{self.url}{path}?authtoken=1", "nextExpectedRanges": ["0-"]}, 201)
        assert action == "send" and request.headers["content-length"] == "0"
        if self.fault:
            return error(*SENDING_FAULTS[self.fault])
        fields = [str(value) for name in ("To", "Cc", "Bcc") for value in mail.get_all(name, [])]
        mail.recipients = [address for _, address in getaddresses(fields)]
        files = [part.get_payload(decode=True) for part in mail.iter_attachments()]
        files += [each["content"] for each in mail.added if not each["isInline"]]
        mail.sent = Sent(mail.recipients[0], text_of(mail), mail["Message-ID"].strip("<> "), files)
        self.outbox.append(self.drafts.pop(id))
        return Reply(b"", 202)

    @staticmethod
    def _upload(request, mail, item):
        start = len(item["content"])
        if "authorization" in request.headers:
            return error(401, "InvalidAudienceForResource")
        if request.headers["content-range"] != f"bytes {start}-{start + len(request.content) - 1}/{item['size']}":
            return error(400, "InvalidStart")
        item["content"] += request.content
        if len(item["content"]) < item["size"]:
            return Reply({"nextExpectedRanges": [str(len(item["content"]))]})
        mail.added.append(item)
        return Reply(b"", 201)


CONTRACT = [Microsoft365]
