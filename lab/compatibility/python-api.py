"""Prints the public API of the package `ordinal` on the search path, as the lines that the class Surface reads."""

import enum
import importlib
import inspect
import pkgutil
import re
from collections.abc import Iterator
from typing import Any

import ordinal

Facts = Iterator[tuple[str, str]]
MODULES = [
    importlib.import_module(each.name)
    for each in pkgutil.walk_packages(ordinal.__path__, "ordinal.")
    if "._" not in each.name
]
EXPORTS = {f"{module.__name__}.{name}": getattr(module, name) for module in MODULES for name in module.__all__}
PROTOCOLS = {"__bool__", "__contains__", "__enter__", "__exit__", "__getitem__", "__iter__", "__len__", "__next__"}


def is_ours(value: Any) -> bool:
    return inspect.isclass(value) and value.__module__.startswith("ordinal.")


def is_private(value: Any) -> bool:
    return is_ours(value) and value not in EXPORTS.values()


def of_signature(name: str, function: Any) -> Facts:
    parameters = [each for each in inspect.signature(function).parameters.values() if each.name not in ("self", "_cls")]
    if any(is_private(each.annotation) for each in parameters):
        return  # No user can call it.
    required = []
    for position, each in enumerate(parameters):
        if each.kind in (each.VAR_POSITIONAL, each.VAR_KEYWORD):
            yield f"{name}({each.kind.description})", "accepted"
            continue
        if each.kind != each.KEYWORD_ONLY:
            yield f"{name}({each.name}) position", str(position)
        if each.kind != each.POSITIONAL_ONLY:
            yield f"{name}({each.name}) keyword", "accepted"
        if each.default is each.empty:
            required.append(each.name)
        else:
            yield f"{name}({each.name}) default", "a function" if callable(each.default) else repr(each.default)
    yield f"{name}()", " ".join(["needs:", *required])


def of_members(name: str, owner: Any) -> Facts:
    assigned = re.findall(r"\bself\.(\w+)(?:: [^=\n]+)? = ", inspect.getsource(owner))
    for member in {*vars(owner), *inspect.get_annotations(owner), *assigned}:
        value = getattr(owner, member, None)
        if member in PROTOCOLS:
            yield f"{name}.{member}", "method"
        elif member.startswith("_"):
            continue
        elif isinstance(value, enum.Enum):
            yield f"{name}.{member}", repr(value.value)
        elif inspect.isfunction(value) or inspect.ismethod(value):
            yield from of_signature(f"{name}.{member}", value)
        else:
            yield f"{name}.{member}", "attribute"


def of_class(name: str, value: Any) -> Facts:
    for base in reversed(value.__mro__[:-1]):
        if is_ours(base):
            yield from of_members(name, base)
        if base is not value and not is_private(base):
            yield f"{name} base {base.__name__}", "inherited"
    if issubclass(value, tuple):
        yield f"{name} unpacks to", " ".join(vars(value)["_fields"])
        yield from of_signature(name, value.__new__)
    elif inspect.isfunction(value.__init__) and not issubclass(value, enum.Enum):
        yield from of_signature(name, value.__init__)


def of_package() -> Facts:
    for name, value in EXPORTS.items():
        yield name, "exported"
        if is_ours(value):
            yield from of_class(name, value)
        elif inspect.isfunction(value):
            yield from of_signature(name, value)


for subject, fact in sorted(dict(of_package()).items()):
    print(subject, "=", fact)
