"""A small model server with the OpenAI-compatible HTTP interface. See docs/operator/models.md.

To add an endpoint, write a module with the two functions of `endpoint.Feature`, and list it in `__main__.FEATURES`.
"""

import os

# OpenBLAS's threads spin while they wait for each other, which makes chat several times slower on a busy machine.
# NumPy reads this variable when it is imported.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
