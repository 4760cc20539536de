"""Shared set-up of the end-to-end tests, the screenshots and the benchmarks."""

import sys

# Many containers set PYTHONDONTWRITEBYTECODE. Each worker of each run would then compile all tests again.
sys.dont_write_bytecode = False
