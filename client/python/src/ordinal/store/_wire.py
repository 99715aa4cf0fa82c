"""The store's messages and calls, built from their descriptors."""

from functools import cache
from importlib.resources import files
from typing import Any, TypeAlias

from google.protobuf import descriptor_pb2, descriptor_pool, message_factory

Message: TypeAlias = Any

_PACKAGE = "ordinal.store.v1"
# A pool of its own cannot collide with code that the program has generated.
_POOL: Any = descriptor_pool.DescriptorPool()
for _file in descriptor_pb2.FileDescriptorSet.FromString(
    (files("ordinal.store") / "descriptors.binpb").read_bytes()
).file:
    _POOL.AddSerializedFile(_file.SerializeToString())

_factory: Any = message_factory
# GetMessageClass has replaced GetPrototype after protobuf 4.21.
_class_of = getattr(_factory, "GetMessageClass", None) or _factory.MessageFactory(_POOL).GetPrototype


@cache
def message_type(name: str) -> Any:
    return _class_of(_POOL.FindMessageTypeByName(f"{_PACKAGE}.{name}"))


def message(name: str, /, **fields: object) -> Message:
    """Builds a message. A dictionary stands for a nested one, and None for an absent field."""
    return message_type(name)(**fields)


def stub(kind: Any, method: str) -> Any:
    """Returns a call such as `Store/Read`. `kind` is the channel's method for it, such as `unary_unary`."""
    service, name = method.split("/")
    descriptor = _POOL.FindServiceByName(f"{_PACKAGE}.{service}").methods_by_name[name]
    request, reply = message_type(descriptor.input_type.name), message_type(descriptor.output_type.name)
    return kind(f"/{_PACKAGE}.{method}", request.SerializeToString, reply.FromString)
