"""The way of a request through grantd's proxy, whichever library sends it."""

from collections.abc import Iterator, MutableMapping
from typing import Any
from urllib.parse import urlsplit

from . import _evidence
from ._credential import BASE_URL_HEADER, Credential, join, rest_of
from ._duration import encode_duration
from ._errors import GrantdError
from ._nodes import Attempt, Nodes

WAIT_HEADER = "Grantd-Rate-Limit-Wait"


class Route:
    """The addresses of one account at the proxies of all nodes, for one request."""

    def __init__(self, nodes: Nodes, path: str, rate_limit_wait: float = 0) -> None:
        nodes.require()
        self._nodes = nodes
        self._path = path
        self.rate_limit_wait = rate_limit_wait
        self.credential = Credential(
            [addr + path for addr in nodes.addrs],
            {"Authorization": nodes.authorization},
            default_headers={WAIT_HEADER: encode_duration(rate_limit_wait)} if rate_limit_wait else {},
        )

    def url(self, url: str, headers: MutableMapping[str, Any]) -> str:
        """Return the address at the present node for a provider's URL, a path below its API, or a `proxy_url`.

        A URL's origin goes into the headers, so that the proxy refuses one that is not the provider's.
        In the path, the proxy would take such a URL for a path below the API.
        """
        bases = self.credential.bases
        rest = rest_of(url, [*bases, *(addr + self._path for addr in self._nodes.former_addrs)])
        if rest is not None:
            return bases[0] + rest
        parts = urlsplit(url)
        if parts.netloc:
            # Without the slash, the proxy would not make the URLs of redirects and links lead through itself.
            headers[BASE_URL_HEADER] = f"{parts.scheme}://{parts.netloc}/"
            url = parts._replace(scheme="", netloc="").geturl()
        return join(bases[0], url)

    def noted(self, error: GrantdError) -> GrantdError:
        """Return an error of the proxy, after the account's cache has learned of it."""
        _evidence.apply(self._nodes.caches, _evidence.of_error(self._path, error))
        return error

    def attempts(self, method: str, url: str) -> Iterator[tuple[Attempt, str]]:
        """Yield the attempt and the URL for each node, or nothing if the URL is not the proxy's."""
        rest = rest_of(url, self.credential.bases)
        if rest is not None:
            for attempt in self._nodes.attempts(method):
                yield attempt, attempt.node.addr + self._path + rest
