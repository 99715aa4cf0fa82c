"""Ordinal for Python: `ordinal.scheduler` runs job schedulers, and `ordinal.store` is the client of the store."""

from pkgutil import extend_path

# A program may generate its own code from the .proto files, whose packages are below this one.
__path__ = extend_path(__path__, __name__)
