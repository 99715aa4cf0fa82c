"""Three servers of Nomad, with nodes that only register."""

import json
import socket
import uuid

import msgpack

from rig import OPENER, Processes, Size, for_each, http

RPC_OFFSET = 100
SERF_OFFSET = 200
UNUSED_OFFSET = 50


class Nomad:
    def __init__(self, processes: Processes, first_port: int, schedulers: int) -> None:
        self._pool = ""
        self._placed_before = 0
        for number in range(3):
            file = processes.folder / f"server-{number}.json"
            settings = configuration(first_port + number, first_port, schedulers)
            file.write_text(json.dumps(settings | {"data_dir": str(file.with_suffix(""))}))
            processes.start(file.stem, "agent", "-config", str(file))
        leader = processes.until(lambda: http(first_port, "/v1/status/leader"))
        self._port = int(leader.split(":")[1]) - RPC_OFFSET
        processes.until(lambda: http(self._port, "/.well-known/jwks.json")["keys"])

    def begin_round(self, name: str) -> None:
        self._pool = name
        self._placed_before += self.placed()
        http(self._port, "/v1/node/pools", {"Name": name})

    def add_node(self, node: Size) -> None:
        core = {"ID": 0, "Grade": True, "BaseSpeed": node.cpu}
        network = {"Mode": "host", "Device": "lo", "IP": "127.0.0.1", "CIDR": "127.0.0.1/32", "MBits": 1000}
        record = {
            "ID": str(uuid.uuid4()),
            "SecretID": str(uuid.uuid4()),
            "Name": node.name,
            "Datacenter": "dc1",
            "Status": "ready",
            "NodePool": self._pool,
            "Attributes": {"kernel.name": "linux", "nomad.version": "1.11.3"},
            "Drivers": {"exec": {"Detected": True, "Healthy": True}},
            "ReservedResources": {},
            "NodeResources": {
                "Processors": {"Topology": {"Nodes": b"\0", "Cores": [core]}},
                "Memory": {"MemoryMB": node.memory},
                "Disk": {"DiskMB": 10**7},
                "Networks": [network],
            },
        }
        # Nodes can register only by RPC. The first byte chooses that protocol.
        with socket.create_connection(("127.0.0.1", self._port + RPC_OFFSET), timeout=120) as link:
            head = msgpack.packb({"ServiceMethod": "Node.Register", "Seq": 1})
            link.sendall(b"\1" + head + msgpack.packb({"Node": record, "Region": "global"}))
            if error := next(msgpack.Unpacker(link.makefile("rb", 0)))["Error"]:
                raise ConnectionError(f"Nomad refused node {node.name}: {error}")

    def submit(self, jobs: list[Size]) -> None:
        self._pause(True)
        for_each(self._submit_one, jobs)

    def _submit_one(self, job: Size) -> None:
        resources = {"CPU": job.cpu, "MemoryMB": job.memory}
        task = {"Name": "t", "Driver": "exec", "Config": {"command": "true"}, "Resources": resources}
        groups = [{"Name": "g", "Tasks": [task]}]
        record = {"ID": job.name, "Type": "batch", "NodePool": self._pool, "TaskGroups": groups}
        http(self._port, "/v1/jobs", {"Job": record})

    def schedule(self) -> None:
        self._pause(False)

    def _pause(self, paused: bool) -> None:
        settings = {"SchedulerAlgorithm": "binpack", "PauseEvalBroker": paused}
        http(self._port, "/v1/operator/scheduler/configuration", settings)

    def progress(self) -> int:
        with OPENER.open(f"http://127.0.0.1:{self._port}/v1/allocations?per_page=1", timeout=120) as reply:
            return int(reply.headers["X-Nomad-Index"])

    def placed(self) -> int:
        return len(http(self._port, "/v1/allocations?task_states=false")) - self._placed_before


def configuration(port: int, first_port: int, schedulers: int) -> dict[str, object]:
    ports = {"http": port, "rpc": port + RPC_OFFSET, "serf": port + SERF_OFFSET}
    peers = [f"127.0.0.1:{first_port + SERF_OFFSET + number}" for number in range(2)]
    return {
        "name": f"s{port}",
        "bind_addr": "127.0.0.1",
        "log_level": "error",
        "ports": ports,
        "advertise": {name: f"127.0.0.1:{number}" for name, number in ports.items()},
        "limits": {"http_max_conns_per_client": 0, "rpc_max_conns_per_client": 0},
        # By default Nomad looks for updates and for Consul.
        "disable_update_check": True,
        "consul": {
            "address": f"127.0.0.1:{port + UNUSED_OFFSET}",
            "auto_advertise": False,
            "server_auto_join": False,
            "client_auto_join": False,
        },
        "server": {
            "enabled": True,
            "bootstrap_expect": 3,
            "min_heartbeat_ttl": "1h",
            "num_schedulers": schedulers,
            "server_join": {"retry_join": peers, "retry_interval": "1s"},
        },
    }
