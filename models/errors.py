"""Errors that the operator or a client can correct."""


class StartError(Exception):
    """A reason why the server cannot start."""


class RequestError(Exception):
    """A refused request. `param` names the field at fault, and `code` is for programs."""

    def __init__(self, message: str, param: str | None = None, code: str = "invalid_value", status: int = 400) -> None:
        super().__init__(message)
        self.param = param
        self.code = code
        self.status = status

    def body(self) -> dict[str, object]:
        kind = "server_error" if self.status >= 500 else "invalid_request_error"
        return {"error": {"message": str(self), "type": kind, "param": self.param, "code": self.code}}
