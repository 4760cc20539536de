"""The body of a chat request."""

from dataclasses import dataclass

from .fields import Fields, checked_text

# For the messages and the reply together.
MAX_CONTEXT_TOKENS = 4096
DEFAULT_REPLY_TOKENS = 256
MAX_MESSAGES = 256
MAX_CONTENT_PARTS = 16
MAX_CONTENT_CHARACTERS = 32_768
MAX_STOP_SEQUENCES = 4
MAX_STOP_CHARACTERS = 256


@dataclass(frozen=True)
class Message:
    role: str
    content: str

    @classmethod
    def read(cls, fields: Fields) -> "Message":
        role = fields.choice("role", ["system", "developer", "user", "assistant"])
        fields.allow_only("role", "content", "name")
        if isinstance(content := fields.required("content"), list):
            parts = [Fields(*item) for item in fields.items("content", MAX_CONTENT_PARTS)]
            for part in parts:
                part.choice("type", ["text"])
            content = "\n".join(part.text("text", MAX_CONTENT_CHARACTERS) for part in parts)
        text = checked_text(content, fields.param("content"), MAX_CONTENT_CHARACTERS, may_be_empty=True)
        return cls("system" if role == "developer" else role, text)


@dataclass(frozen=True)
class ChatRequest:
    messages: list[Message]
    max_tokens: int | None
    temperature: float
    top_p: float
    seed: int | None
    stop: list[str]

    @classmethod
    def read(cls, fields: Fields) -> "ChatRequest":
        fields.allow_only(
            *(
                "model",
                "messages",
                "max_tokens",
                "max_completion_tokens",
                "temperature",
                "top_p",
                "seed",
                "stop",
                "user",
            ),
            stream=False,
            n=1,
            frequency_penalty=0,
            presence_penalty=0,
            response_format={"type": "text"},
        )
        limits = [fields.integer(name, 1, MAX_CONTEXT_TOKENS) for name in ("max_completion_tokens", "max_tokens")]
        return cls(
            messages=[Message.read(Fields(*item)) for item in fields.items("messages", MAX_MESSAGES)],
            max_tokens=limits[0] or limits[1],
            temperature=fields.number("temperature", 0, 2, default=1),
            top_p=fields.number("top_p", 0, 1, default=1),
            seed=fields.integer("seed", -(2**63), 2**63 - 1),
            stop=fields.texts("stop", MAX_STOP_SEQUENCES, MAX_STOP_CHARACTERS) if "stop" in fields else [],
        )
