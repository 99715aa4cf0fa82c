"""Three replicas of Ordinal and a manager, with agents that only acknowledge their tasks."""

import itertools
import json
import resource
import selectors
import socket
import subprocess
import sys
import threading
from typing import Any

from rig import Processes, Size, http

# The first byte of a WebSocket frame, and the meanings of the second (RFC 6455, section 5.2).
TEXT, PING, PONG = 0x81, 0x89, 0x8A
MASKED, LENGTH_16, LENGTH_64 = 0x80, 126, 127

# A manager uses half of its open files for connections. This share of them goes to agents.
AGENTS_PER_FILE = 0.45


class Ordinal:
    def __init__(self, processes: Processes, first_port: int, schedulers: int, nodes: int) -> None:
        self._processes = processes
        self._cluster = ""
        self._port = first_port + 30
        self._store = "--addresses=" + ",".join(f"127.0.0.1:{first_port + number}" for number in range(3))
        etcd_port = first_port + 20
        processes.start(
            "store", "up", "--port", str(first_port), "--etcd-port", str(etcd_port), "--no-console", "--data", "store"
        )
        processes.until(lambda: http(etcd_port, "/health"))
        agents_max = int(AGENTS_PER_FILE * resource.getrlimit(resource.RLIMIT_NOFILE)[0])
        ports = range(self._port, self._port + 1 + nodes // agents_max)
        for port in ports:
            self._start_manager(port)
        self._agents = itertools.cycle([Agents(port) for port in ports])
        for number in range(len(ports), schedulers):  # Each manager runs a copy.
            processes.start(f"scheduler-{number}", "batch", "run", self._store)

    def _start_manager(self, port: int) -> None:
        options = [self._store, f"--listen=127.0.0.1:{port}", "--instances-max=100000"]
        self._processes.start(f"manager-{port - self._port}", "manager", *options)
        self._processes.until(lambda: socket.create_connection(("127.0.0.1", port))).close()

    def call(self, operation: str, **body: object) -> Any:
        headers = {
            "X-Amz-Target": f"AmazonEC2ContainerServiceV20141113.{operation}",
            "Content-Type": "application/x-amz-json-1.1",
        }
        return http(self._port, "/", body, headers)

    def begin_round(self, name: str) -> None:
        self._cluster = name
        self._processes.until(lambda: self.call("CreateCluster", clusterName=name))

    def _where(self) -> list[str]:
        return [self._store, f"--cluster={self._cluster}"]

    def add_node(self, node: Size) -> None:
        amounts = {"CPU": node.cpu, "MEMORY": node.memory}
        resources = [{"name": name, "type": "INTEGER", "integerValue": amount} for name, amount in amounts.items()]
        answer = self.call("RegisterContainerInstance", cluster=self._cluster, totalResources=resources)
        next(self._agents).connect(self._cluster, answer["containerInstance"]["containerInstanceArn"])

    def submit(self, jobs: list[Size]) -> None:
        self._processes.run("cluster", "pause", "jobs", *self._where())
        self._submit(jobs)

    def _submit(self, jobs: list[Size], **fields: str) -> None:
        container = {"name": "t", "image": "x", "memory": 10}
        self.call("RegisterTaskDefinition", family="pod", containerDefinitions=[container])
        lines = "\n".join(json.dumps(job._asdict() | {"definition": "pod"} | fields) for job in jobs)
        self._processes.run("batch", "submit-file", "-", *self._where(), given=lines)

    def schedule(self) -> None:
        """The command prints a line after its commit. Jobs are placed while it exits, so this does not wait."""
        command = [str(self._processes.program), "cluster", "resume", "jobs", *self._where()]
        process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        assert process.stdout
        sys.stderr.write(process.stdout.readline())
        threading.Thread(target=process.communicate, daemon=True).start()

    def progress(self) -> int:
        return self.placed()

    def placed(self) -> int:
        return int(self.call("DescribeClusters", clusters=[self._cluster])["clusters"][0]["pendingTasksCount"])


class Agents:
    """Keeps a WebSocket to the manager for each node, on one thread."""

    def __init__(self, port: int) -> None:
        self._port = port
        self._links = selectors.DefaultSelector()
        threading.Thread(target=self._listen, daemon=True).start()

    def connect(self, cluster: str, arn: str) -> None:
        link = socket.create_connection(("127.0.0.1", self._port))
        request = [
            f"GET /acs/ws?clusterArn={cluster}&containerInstanceArn={arn} HTTP/1.1",
            f"Host: 127.0.0.1:{self._port}",
            "Upgrade: websocket",
            "Connection: Upgrade",
            "Sec-WebSocket-Version: 13",
            f"Sec-WebSocket-Key: {'A' * 22}==",
        ]
        link.sendall("\r\n".join([*request, "", ""]).encode())
        head = b""
        while not head.endswith(b"\r\n\r\n"):
            head += read(link, 1)
        if not head.startswith(b"HTTP/1.1 101"):
            raise ConnectionError(f"the manager refused an agent: {head.decode()}")
        self._links.register(link, selectors.EVENT_READ, (link, arn))

    def _listen(self) -> None:
        while True:
            for key, _ in self._links.select(0.1):
                try:
                    answer_frame(*key.data)
                except ConnectionError:
                    self._links.unregister(key.fileobj)


def answer_frame(link: socket.socket, arn: str) -> None:
    kind, length = read(link, 2)
    if length >= LENGTH_16:
        length = int.from_bytes(read(link, 8 if length == LENGTH_64 else 2), "big")
    body = read(link, length)
    if kind == PING:
        send(link, PONG, body)
    elif kind == TEXT and (frame := json.loads(body))["type"] == "PayloadMessage":
        payload = frame["message"]
        message = {"cluster": payload["clusterArn"], "containerInstance": arn, "messageId": payload["messageId"]}
        send(link, TEXT, json.dumps({"type": "AckRequest", "message": message}).encode())


def read(link: socket.socket, count: int) -> bytes:
    data = link.recv(count, socket.MSG_WAITALL) if count else b""
    if len(data) < count:
        raise ConnectionError("the manager closed an agent's connection")
    return data


def send(link: socket.socket, kind: int, body: bytes) -> None:
    """A mask of zeros leaves the body as it is."""
    extended = len(body).to_bytes(2, "big") if len(body) >= LENGTH_16 else b""
    link.sendall(bytes([kind, MASKED | min(len(body), LENGTH_16)]) + extended + bytes(4) + body)
