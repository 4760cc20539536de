"""Fits scikit-learn's logistic regression at its defaults. Runs in .build/scikit-learn.

Standard input is a JSON object with `signs` and `reached` to learn from, and `queries`, which are lists of signs too.
Standard output is the probability of each query.
"""

import json
import sys

from sklearn.linear_model import LogisticRegression
from sklearn.preprocessing import MultiLabelBinarizer

given = json.load(sys.stdin)
columns = MultiLabelBinarizer().fit(given["signs"])
model = LogisticRegression(max_iter=1000).fit(columns.transform(given["signs"]), given["reached"])
print(json.dumps(model.predict_proba(columns.transform(given["queries"]))[:, 1].tolist()))
