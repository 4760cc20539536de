"""Trains and tests scikit-learn's LinearSVC at its defaults, and prints `accuracy` and `trainingSeconds` as JSON.

Runs in .build/scikit-learn. Standard input is a JSON object with `train` and `test`. Each has `categories`, and either
`texts` or `vectors`.
"""

import json
import sys
import time

import numpy as np
from sklearn.feature_extraction.text import TfidfVectorizer
from sklearn.pipeline import make_pipeline, make_union
from sklearn.svm import LinearSVC


def main() -> None:
    job = json.load(sys.stdin)
    train, test = job["train"], job["test"]
    if "vectors" in train:
        model = LinearSVC()
        train_inputs, test_inputs = np.array(train["vectors"]), np.array(test["vectors"])
    else:
        words = TfidfVectorizer(ngram_range=(1, 2), sublinear_tf=True)
        characters = TfidfVectorizer(analyzer="char_wb", ngram_range=(2, 5), sublinear_tf=True)
        model = make_pipeline(make_union(words, characters), LinearSVC())
        train_inputs, test_inputs = train["texts"], test["texts"]
    start = time.perf_counter()
    model.fit(train_inputs, train["categories"])
    seconds = time.perf_counter() - start
    print(json.dumps({"accuracy": model.score(test_inputs, test["categories"]), "trainingSeconds": seconds}))


if __name__ == "__main__":
    main()
