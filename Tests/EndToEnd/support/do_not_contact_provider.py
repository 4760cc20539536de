"""A stand-in for the service behind a do-not-contact list."""

from support.json_server import JsonServer, Reply

TOKEN = "token-of-the-registry"
FAULTS = ("down", "error", "garbled", "incomplete")


class DoNotContactProvider(JsonServer):
    """`blocked` has the further fields of each blocked address's result. `fault` is one of `FAULTS`, or None."""

    def __init__(self, outbound):
        super().__init__()
        self.blocked = {}
        self.fault = None
        self.list = outbound.do_not_contact("Registry", providerUrl=f"{self.url}/check", providerToken=TOKEN)

    def respond(self, request):
        if request.headers.get("authorization") != f"Bearer {TOKEN}":
            return Reply({}, 401)
        results = [
            {"address": address, "allowed": address not in self.blocked, **self.blocked.get(address, {})}
            for address in request.json["addresses"]
        ]
        match self.fault:
            case "down":
                raise ConnectionError
            case "error":
                return Reply({"results": results}, 500)
            case "garbled":
                return Reply(b"<html>Maintenance</html>")
            case "incomplete":
                return Reply({"results": results[1:]})
        return Reply({"results": results})
