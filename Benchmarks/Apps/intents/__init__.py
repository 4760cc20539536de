"""Intent classification on Banking77 beside scikit-learn's LinearSVC, without a model and with MiniLM's embeddings.

TANDEM_DATA names the folder with banking77-train.csv and banking77-test.csv. Training times leave out reading the files
and fetching embeddings. ROUNDS (1) repeats the training: Tandem and the peer take turns, and the medians count.
"""

import csv
import json
import os
import statistics
import subprocess
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path

import httpx

from figures import Figure, progress, setting
from support.api import Json
from support.processes import ROOT, program
from support.real_models import RealModels, real_models

PEER = [ROOT / ".build/scikit-learn/bin/python", Path(__file__).with_name("peer.py")]
TEXTS_PER_REQUEST = 256


def embed(texts: Sequence[str], models: RealModels) -> list[list[float]]:
    vectors = []
    with httpx.Client(base_url=models.url, trust_env=False, timeout=300) as client:
        for start in range(0, len(texts), TEXTS_PER_REQUEST):
            body = {"model": models.embedding_model, "input": texts[start : start + TEXTS_PER_REQUEST]}
            response = client.post("/embeddings", json=body).raise_for_status()
            vectors += [item["embedding"] for item in response.json()["data"]]
    return vectors


def peer_examples(path: Path, models: RealModels | None) -> Json:
    with path.open(newline="", encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    texts = [row["text"] for row in rows]
    inputs: Json = {"vectors": embed(texts, models)} if models else {"texts": texts}
    return {"categories": [row["category"] for row in rows], **inputs}


def peer(files: Mapping[str, Path], models: RealModels | None) -> Callable[[], Json]:
    job = json.dumps({name: peer_examples(path, models) for name, path in files.items()})
    return lambda: json.loads(subprocess.check_output(PEER, input=job, text=True))


def tandem(files: Mapping[str, Path], models: RealModels | None) -> Callable[[], Json]:
    command: list[str | Path] = [program("tandem-apps"), "intents", "evaluate"]
    command += ["--train", files["train"], "--test", files["test"]]
    command += ["--embeddings", models.url] if models else []
    return lambda: json.loads(subprocess.check_output(command))


def compare(case: str, accuracy_target: float, files: Mapping[str, Path], models: RealModels | None) -> list[Figure]:
    run_tandem, run_peer = tandem(files, models), peer(files, models)
    ours, theirs = zip(*((run_tandem(), run_peer()) for _ in range(setting("ROUNDS", 1))), strict=True)

    def median(rounds: Sequence[Json], field: str) -> float:
        return statistics.median(float(result[field]) for result in rounds)

    our_seconds, their_seconds = median(ours, "trainingSeconds"), median(theirs, "trainingSeconds")
    name = f"intents.{case}"
    return [
        Figure(f"{name}.accuracy.tandem", 100 * median(ours, "accuracy"), "%", accuracy_target, is_minimum=True),
        Figure(f"{name}.accuracy.scikit_learn", 100 * median(theirs, "accuracy"), "%"),
        Figure(f"{name}.calibration_error", 100 * median(ours, "calibrationError"), "%"),
        Figure(f"{name}.training.tandem", our_seconds, "s"),
        Figure(f"{name}.training.scikit_learn", their_seconds, "s"),
        Figure(f"{name}.training.ratio", our_seconds / their_seconds, "times", 1),
    ]


def run() -> list[Figure]:
    folder = os.environ.get("TANDEM_DATA", "")
    files = {name: Path(folder, f"banking77-{name}.csv") for name in ("train", "test")}
    if not folder or not all(path.is_file() for path in files.values()):
        progress("Skipping intents: TANDEM_DATA names no folder with banking77-train.csv and banking77-test.csv")
        return []
    subprocess.run([ROOT / "Scripts/setup", "scikit-learn"], check=True)
    progress("Training on n-grams")
    figures = compare("ngrams", 91, files, None)
    progress("Training with MiniLM's embeddings")
    with real_models() as models:
        return figures + compare("minilm", 93.5, files, models)
