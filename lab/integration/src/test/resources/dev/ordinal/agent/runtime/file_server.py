"""Mounts a FUSE file system with the one file `table` at the given folder, and serves it until stdin ends.

After a line on stdin it takes requests without answering, so their callers cannot be killed.
"""

import ctypes
import errno
import os
import select
import struct
import sys

LOOKUP, FORGET, GETATTR, OPEN, READ, INIT, OPENDIR, READDIR, INTERRUPT, BATCH_FORGET = 1, 2, 3, 14, 15, 26, 27, 28, 36, 42
ROOT, TABLE, TEXT = 1, 2, b"orders\n"


def attributes(node):
    mode = 0o40755 if node == ROOT else 0o100644
    return struct.pack("6Q10I", node, len(TEXT), 0, 0, 0, 0, 0, 0, 0, mode, 1, 0, 0, 0, 4096, 0)


def answer(operation, node, body):
    """Returns the bytes of an answer, or the number of an error."""
    if operation == INIT:
        return struct.pack("4I2HI", 7, 22, 0, 0, 0, 0, 4096)
    if operation == LOOKUP:
        return struct.pack("4Q2I", TABLE, 0, 0, 0, 0, 0) + attributes(TABLE) if body == b"table\0" else errno.ENOENT
    if operation == GETATTR:
        return bytes(16) + attributes(node)
    if operation in (OPEN, OPENDIR):
        return bytes(16)
    if operation == READ:
        return TEXT[struct.unpack_from("2Q", body)[1] :]
    return b"" if operation == READDIR else errno.ENOSYS


device = os.open("/dev/fuse", os.O_RDWR)
options = f"fd={device},rootmode=40000,user_id=0,group_id=0,allow_other"
if ctypes.CDLL(None).mount(b"test", os.fsencode(sys.argv[1]), b"fuse", ctypes.c_ulong(0), options.encode()):
    sys.exit("the mount has failed")
print("mounted", flush=True)
silent = False
while True:
    if 0 in select.select([0, device], [], [])[0]:
        if not os.read(0, 100):
            break
        silent = True
        print("silent", flush=True)
        continue
    request = os.read(device, 1 << 20)
    _, operation, unique, node = struct.unpack_from("2I2Q", request)
    if operation in (FORGET, BATCH_FORGET, INTERRUPT):
        continue
    if silent:
        print("ignored", flush=True)
    else:
        result = answer(operation, node, request[40:])
        error, data = (-result, b"") if isinstance(result, int) else (0, result)
        os.write(device, struct.pack("IiQ", 16 + len(data), error, unique) + data)
