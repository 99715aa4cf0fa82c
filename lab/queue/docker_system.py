"""A Docker engine of its own, with one image that has `true`."""

import http.client
import json
import os
import re
import socket
import subprocess
import tarfile
from collections import Counter
from contextlib import closing
from typing import Any

from rig import Processes, for_each

IMAGE, MEMORY_MIB = "tiny:1", 32
# Engines before and since version 28 log a call in different words.
LOGGED_CALL = re.compile(r'(?:Calling|handling) ([A-Z]+) (?:request.* request-url="?)?(?:/v[\d.]+)?(/[^?" \n]*)')
OBJECT_NAME = re.compile(r"^(/\w+/)(?!json$|create$)[^/]+")


class Docker:
    def __init__(self, processes: Processes, slots: int, logs_calls: bool) -> None:
        self._folder = folder = processes.folder
        self._slots = slots
        os.environ["DOCKER_HOST"] = f"unix://{folder}/docker.sock"
        settings = {
            "hosts": [os.environ["DOCKER_HOST"]],
            **{name: f"{folder}/{name}" for name in ["containerd", "data-root", "exec-root", "pidfile"]},
            "iptables": False,
            "ip6tables": False,
            "debug": logs_calls,
        }
        (folder / "daemon.json").write_text(json.dumps(settings))
        places = [f"--root={folder}/root", f"--state={folder}/state", f"--address={settings['containerd']}"]
        processes.start_other("containerd", ["containerd", "--config=/dev/null", *places])
        processes.start_other("engine", ["dockerd", "--config-file=daemon.json"])
        processes.until(lambda: self._call("GET", "json") == [])
        with tarfile.open(folder / "image.tar", "w", dereference=True) as image:
            image.add("/bin/busybox", "bin/true")
        subprocess.run(["docker", "import", folder / "image.tar", IMAGE], check=True, stdout=subprocess.DEVNULL)

    def run_tasks(self, name: str, count: int) -> None:
        """The engine alone: four calls for each container."""
        for_each(self._run, (f"{name}-{number}" for number in range(count)), self._slots)

    def _run(self, name: str) -> None:
        request = {"Image": IMAGE, "Cmd": ["true"], "HostConfig": {"Memory": MEMORY_MIB << 20}}
        self._call("POST", f"create?name={name}", request)
        self._call("POST", f"{name}/start")
        if code := self._call("POST", f"{name}/wait")["StatusCode"]:
            raise ChildProcessError(f"the container {name} has ended with code {code}")
        self._call("DELETE", name)

    def _call(self, method: str, path: str, body: object = None) -> Any:
        with closing(http.client.HTTPConnection("engine")) as link:
            link.sock = socket.socket(socket.AF_UNIX)
            link.sock.settimeout(300)
            link.sock.connect(str(self._folder / "docker.sock"))
            text = None if body is None else json.dumps(body)
            link.request(method, f"/containers/{path}", text, {"Content-Type": "application/json"})
            reply = link.getresponse()
            if reply.status >= 400:
                raise OSError(f"Docker refuses {method} {path}: {reply.read().decode()}")
            return json.loads(reply.read() or "null")

    def containers(self) -> int:
        """Those that are not removed yet. Asking the engine would count as a call."""
        return len(list((self._folder / "data-root/containers").iterdir()))

    def calls(self) -> Counter[str]:
        """All calls so far, by kind."""
        found = LOGGED_CALL.findall((self._folder / "engine.log").read_text())
        return Counter(method + " " + OBJECT_NAME.sub(r"\1*", path) for method, path in found)
