"""Ordinal for Python: `ordinal.scheduler` runs job schedulers, and `ordinal.store` is the client of the store."""
