"""Installs the webhook from its manifests, stands in for its Service, and reads its pools."""

import base64
import contextlib
import http.client
import json
import os
import pathlib
import random
import re
import socket
import socketserver
import subprocess
import threading
from typing import Any

from api import CORE, PORT, TOKEN, WORK, Failed, call, connect, do, pod_spec, resource, until

Json = dict[str, Any]
MANIFESTS = pathlib.Path(__file__).parents[2] / "packaging/release/kubernetes"
# Generous, because only a failing run waits this long.
PATIENCE = 240


def review_port(copy: int) -> int:
    """Copy 0 is the balancer."""
    return PORT + 4 * copy - 1 if copy else PORT + 1


def apply(manifest: str) -> None:
    fields = dict(re.findall(r"^(apiVersion|kind|  namespace): (\S+)$", manifest, re.MULTILINE))
    path = "/api/v1" if fields["apiVersion"] == "v1" else "/apis/" + fields["apiVersion"]
    if "  namespace" in fields:
        path += "/namespaces/" + fields["  namespace"]
    # No kubelet could run the Deployment's pods.
    dry_run = "&dryRun=All" if fields["kind"] == "Deployment" else ""
    with contextlib.closing(connect()) as connection:
        connection.request("POST", f"{path}/{fields['kind'].lower()}s?fieldValidation=Strict{dry_run}", manifest.encode(),
                           {"Authorization": "Bearer " + TOKEN, "Content-Type": "application/yaml"})
        answer = connection.getresponse()
        if answer.status != 201:
            raise Failed(f"the {fields['kind']} of the manifest: {answer.read().decode()}")


def install() -> None:
    """Applies webhook.yaml, and writes a kubeconfig with only the rights that it grants."""
    do("POST", "/api/v1/namespaces", resource("ordinal"))
    for manifest in (MANIFESTS / "webhook.yaml").read_text().split("\n---\n"):
        apply(manifest)
    request = {"spec": {"expirationSeconds": 86400}}
    token = do("POST", "/api/v1/namespaces/ordinal/serviceaccounts/ordinal-webhook/token", request)["status"]["token"]
    (WORK / "webhook.kubeconfig").write_text((WORK / "kubeconfig").read_text().replace(TOKEN, token))


def namespace() -> None:
    """For runs without the controller manager, which would make the service accounts."""
    do("POST", "/api/v1/namespaces", resource("test"))
    for name in ("test", "ordinal"):
        do("POST", f"/api/v1/namespaces/{name}/serviceaccounts", resource("default"))


def register(copy: str) -> None:
    """Applies webhook-registration.yaml with the address of a copy, and waits until the API server uses it."""
    authority = base64.b64encode((WORK / "pools/certs/ca.pem").read_bytes()).decode()
    manifest = (MANIFESTS / "webhook-registration.yaml").read_text().replace("CA_BUNDLE", authority)
    apply(re.sub(r"service: \{.*", f"url: https://127.0.0.1:{review_port(int(copy))}/", manifest))
    probe = resource("probe", spec=pod_spec({}, nodeName="nowhere"))
    until("the webhook refuses a pod", lambda: "denied the request" in str(call("POST", CORE + "/pods", probe, dryRun="All")), PATIENCE)


def monitor(copy: int, path: str) -> str:
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", review_port(copy) + 2, timeout=30)) as connection:
        connection.request("GET", path)
        answer = connection.getresponse()
        text = answer.read().decode()
    if answer.status != 200:
        raise Failed(text.strip())
    return text


def serving(*copies: str) -> None:
    for copy in copies:
        until(f"copy {copy} is ready", lambda: monitor(int(copy), "/ready"), PATIENCE)


def reviews(copy: int) -> dict[str, int]:
    found = re.findall(r'^ordinal_webhook_reviews_seconds_count\{result="(\w+)"} (\d+)', monitor(copy, "/metrics"), re.MULTILINE)
    return {result: int(count) for result, count in found}


def listed() -> list[Json]:
    command = [os.environ["ORDINAL"], "pools", "kubernetes/node/", "--json", *os.environ["POOLS_OPTIONS"].split()]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise Failed(done.stderr)
    return [json.loads(line) for line in done.stdout.splitlines()]


def pools() -> dict[str, Json]:
    """The capacity and use of each node's pool, without zeros."""
    return {row["key"]["text"].split("/")[-1]: {side: {name: amount for name, amount in row["pool"][side].items() if amount}
                                        for side in ("capacity", "used")} for row in listed()}


class Forwarder(socketserver.BaseRequestHandler):
    """Passes a connection to a copy that is ready."""

    def handle(self) -> None:
        for copy in random.sample([1, 2], 2):
            try:
                monitor(copy, "/ready")
                target = socket.create_connection(("127.0.0.1", review_port(copy)))
            except (Failed, OSError, http.client.HTTPException):
                continue
            with target:
                threading.Thread(target=self.pump, args=[target, self.request], daemon=True).start()
                self.pump(self.request, target)
            return

    @staticmethod
    def pump(source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(65536):
                sink.sendall(data)
        with contextlib.suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)


def balance() -> None:
    socketserver.ThreadingTCPServer.request_queue_size = 128
    socketserver.ThreadingTCPServer(("127.0.0.1", review_port(0)), Forwarder).serve_forever()
