"""The files of a model, from a local folder or from the Hugging Face hub."""

import os
import re
import sys
from pathlib import Path

import huggingface_hub
import onnxruntime
from tokenizers import CompiledTokenizer, Tokenizer, Truncation

from .errors import StartError

HUB_NAME = re.compile(r"\w[\w.-]*/\w[\w.-]*")


class ModelFiles:
    """A model's files. `source` is a folder if one of that name exists, and otherwise a name on the hub."""

    def __init__(self, source: str) -> None:
        self.source = source
        self._is_folder = os.path.isdir(source)
        if not self._is_folder and not HUB_NAME.fullmatch(source):
            raise StartError(f"'{source}' is neither a folder nor a hub name of the form OWNER/MODEL.")
        # The model's name in requests.
        self.name = os.path.basename(os.path.abspath(source))

    def path(self, file: str) -> Path:
        """Returns the path of a file. Contacts the hub only for a file that is not in the hub client's cache."""
        if self._is_folder:
            if not (path := Path(self.source, file)).is_file():
                raise StartError(f"The model's folder lacks {path}.")
            return path
        if isinstance(cached := huggingface_hub.try_to_load_from_cache(self.source, file), str):
            return Path(cached)
        print(f"== Downloading {file} of {self.source}", file=sys.stderr)
        try:
            return Path(huggingface_hub.hf_hub_download(self.source, file))
        except Exception as error:
            message = f"Cannot download {file} of {self.source}. Check the name and the network, or use a folder."
            raise StartError(f"{message}\n{error.__cause__ or error}") from None

    # Both libraries raise errors that have no common class but Exception.

    def tokenizer(self, max_tokens: int | None = None) -> CompiledTokenizer:
        """Loads the tokenizer. It never pads, and truncates only at `max_tokens`, whatever its file specifies."""
        path = self.path("tokenizer.json")
        try:
            tokenizer = Tokenizer.from_file(path)
            tokenizer.padding = None
            tokenizer.truncation = Truncation(max_tokens) if max_tokens else None
            return tokenizer.compile()
        except Exception as error:
            raise StartError(f"{path} is not a tokenizer: {error}") from None

    def session(self) -> onnxruntime.InferenceSession:
        path = self.path("onnx/model.onnx")
        options = onnxruntime.SessionOptions()
        # Spinning threads would take processor time from Tandem on a shared machine.
        options.add_session_config_entry("session.intra_op.allow_spinning", "0")
        try:
            return onnxruntime.InferenceSession(path, options, providers=["CPUExecutionProvider"])
        except Exception as error:
            raise StartError(f"Cannot load {path}: {error}") from None
