"""Signed calls to cluster managers, with failover."""

import configparser
import json
import logging
import ssl
import time
from collections.abc import Mapping, Sequence
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from pathlib import Path
from urllib.parse import urlsplit

from .._backoff import pauses
from .._settings import split
from ._messages import Json

LOG = logging.getLogger("ordinal.scheduler")
CONNECT_SECONDS = 10
ANSWER_SECONDS = 30
WARNING_PAUSE_SECONDS = 60
ANY_REGION = "us-east-1"
_PASSING = (HTTPStatus.REQUEST_TIMEOUT, HTTPStatus.TOO_MANY_REQUESTS)


class ManagerError(Exception):
    """A manager refuses the scheduler or a malformed plan, or none is trusted. A retry does not help."""


def endpoints(variables: Mapping[str, str]) -> list[str]:
    """Returns the URLs of the managers. A profile names one, so its other servers follow with the same port."""
    urls = split(variables.get("AWS_ENDPOINT_URL_ECS") or variables.get("AWS_ENDPOINT_URL", "http://127.0.0.1:7500"))
    port = urls[0].rpartition(":")[2] if len(urls) == 1 else ""
    servers = [f"https://{each.rpartition(':')[0]}:{port}" for each in split(variables.get("ORDINAL_ADDRESSES", ""))]
    return list(dict.fromkeys(urls + servers)) if port and urls[0] in servers else urls


def _aws_profile(variables: Mapping[str, str]) -> dict[str, str]:
    """Reads only files. The search of botocore would also ask a metadata service."""
    name = variables.get("AWS_PROFILE", "default")
    found: dict[str, str] = {}
    for variable, usual in (("AWS_CONFIG_FILE", "config"), ("AWS_SHARED_CREDENTIALS_FILE", "credentials")):
        parser = configparser.RawConfigParser(strict=False)
        if variable in variables or "HOME" in variables:
            parser.read(variables.get(variable) or Path(variables["HOME"], ".aws", usual), encoding="utf-8")
        for section in filter(parser.has_section, (name, f"profile {name}")):
            found.update(parser[section])
    return found


def _key(variables: Mapping[str, str]) -> tuple[str, str] | None:
    names = "AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"
    id, secret = map(variables.get, names)
    if not (id and secret):
        id, secret = map(_aws_profile(variables).get, map(str.lower, names))
    return (id, secret) if id and secret else None


def _token_file(variables: Mapping[str, str]) -> Path | None:
    """An agent sets both variables for a task with a role. A token that only AWS's names is not meant for managers."""
    name = variables.get("AWS_WEB_IDENTITY_TOKEN_FILE")
    return Path(name) if name and name == variables.get("ORDINAL_ROLE_TOKEN_FILE") else None


def _tls(variables: Mapping[str, str]) -> ssl.SSLContext:
    certificate = variables.get("ORDINAL_TLS_CERT")
    trusted = (
        variables.get("ORDINAL_TLS_CA")
        or certificate
        or variables.get("AWS_CA_BUNDLE")
        or _aws_profile(variables).get("ca_bundle", "system")
    )
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    try:
        if trusted == "system":
            context.load_default_certs()
        else:
            context.load_verify_locations(trusted)
        if certificate:
            context.load_cert_chain(certificate, variables.get("ORDINAL_TLS_KEY"))
    except OSError as error:
        files = " or ".join(dict.fromkeys([trusted, certificate or trusted]))
        raise ManagerError(f"cannot read {files} ({error}); correct ORDINAL_TLS_* or AWS_CA_BUNDLE") from error
    return context


class Managers:
    """Stays with one manager while that one answers."""

    def __init__(self, urls: Sequence[str], variables: Mapping[str, str]) -> None:
        if not urls or not all(url.startswith(("http://", "https://")) for url in urls):
            raise ValueError(f"the managers are {list(urls)}; give URLs such as https://HOST:7500")
        self._urls = list(dict.fromkeys(url.rstrip("/") + "/" for url in urls))
        self._variables = variables
        self._key = _key(variables)
        self._connection: HTTPConnection | None = None
        self._quiet_until: dict[str, float] = {}

    def call(self, operation: str, request: Json) -> Json:
        """Retries until a manager answers. A repeated plan is safe, because its committed items are stale."""
        body = json.dumps(request).encode()
        backoff = pauses(0.1, 5)
        while True:
            failures = []
            for url in list(self._urls):
                try:
                    return self._exchange(url, operation, body)
                except (OSError, HTTPException, json.JSONDecodeError) as failure:
                    failures.append(failure)
                    self._leave(url, failure)
            if all(isinstance(each, ssl.SSLCertVerificationError) for each in failures):
                raise ManagerError(f"{self._urls[0]} is not trusted ({failures[0]}); set AWS_CA_BUNDLE")
            time.sleep(next(backoff))

    def close(self) -> None:
        if self._connection:
            self._connection.close()
            self._connection = None

    def _leave(self, url: str, failure: Exception) -> None:
        self.close()
        self._urls.append(self._urls.pop(0))
        if time.monotonic() >= self._quiet_until.get(url, 0):
            self._quiet_until[url] = time.monotonic() + WARNING_PAUSE_SECONDS
            LOG.warning("the manager %s does not answer: %s", url, failure)

    def _exchange(self, url: str, operation: str, body: bytes) -> Json:
        parts = urlsplit(url)
        if self._connection is None:
            self._connection = (
                HTTPSConnection(parts.netloc, timeout=CONNECT_SECONDS, context=_tls(self._variables))
                if parts.scheme == "https"
                else HTTPConnection(parts.netloc, timeout=CONNECT_SECONDS)
            )
        self._connection.request("POST", parts.path, body, self._headers(url, operation, body))
        self._connection.sock.settimeout(ANSWER_SECONDS)
        response = self._connection.getresponse()
        text = response.read().decode(errors="replace")
        if response.status >= HTTPStatus.INTERNAL_SERVER_ERROR or response.status in _PASSING:
            raise HTTPException(f"status {response.status}, {text[:200]!r}")
        if response.status != HTTPStatus.OK and not text.startswith("{"):
            raise ManagerError(f"{url} answers with status {response.status}, {text[:200]!r}; is it a manager?")
        answer: Json = json.loads(text)
        if response.status != HTTPStatus.OK:
            raise ManagerError(f"{answer.get('__type', response.status)}: {answer.get('message', text)}")
        return answer

    def _headers(self, url: str, operation: str, body: bytes) -> dict[str, str]:
        headers = {
            "Host": urlsplit(url).netloc,
            "Content-Type": "application/x-amz-json-1.1",
            "X-Amz-Target": f"AmazonEC2ContainerServiceV20141113.{operation}",
        }
        if self._key is None:
            file = _token_file(self._variables)
            return headers | {"Authorization": f"Bearer {file.read_text().strip()}"} if file else headers
        # A replay needs only the standard library.
        from botocore.auth import SigV4Auth
        from botocore.awsrequest import AWSRequest
        from botocore.credentials import Credentials

        request = AWSRequest("POST", url, headers, body)
        SigV4Auth(Credentials(*self._key), "ecs", ANY_REGION).add_auth(request)
        return dict(request.headers)
