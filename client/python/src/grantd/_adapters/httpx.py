"""The adapter for httpx."""

from collections.abc import AsyncGenerator, Callable, Generator, Sequence
from typing import Any

import httpx

from .._background import Pending
from .._codec import decode_error
from .._credential import BASE_URL_HEADER, Credential, api_url, moved, rest_of
from .._errors import ERROR_HEADER
from .._proxy import Route
from .._refusals import Verdict, needs_body, verdict_of
from .._tokens import TokenCache
from ..models import Token
from .caller import arguments_of, wrap_proxy_transport
from .httpx_body import Body
from .httpx_failover import ROUTE, Failover
from .httpx_peek import peek, peek_async


class TokenAuth(httpx.Auth):
    """Adds an account's credential to the requests for its API, and replaces a refused token."""

    def __init__(self, tokens: TokenCache, base_urls: Sequence[str]) -> None:
        self._tokens = tokens
        self._base_urls = base_urls

    def sync_auth_flow(self, request: httpx.Request) -> Generator[httpx.Request, httpx.Response]:
        body = Body(request)
        token = _in_time(request, self._tokens.get()).wait()
        response = yield self._authorized(request, token, _Guard)
        self._redact(token, response)
        head = peek(response) if _needs_body(token, response) else b""
        if verdict := self._verdict(token, response, head):
            replacement = _in_time(request, self._tokens.replacement(token, verdict)).wait()
            url = self._repeat_at(response, token, replacement) if replacement else None
            if replacement and url and body.rewind(response.request):
                response = yield _copy(response.request, url, Credential.of(replacement, self._base_urls), _Guard)
                self._redact(replacement, response)

    async def async_auth_flow(self, request: httpx.Request) -> AsyncGenerator[httpx.Request, httpx.Response]:
        body = Body(request)
        token = await _in_time(request, self._tokens.get())
        response = yield self._authorized(request, token, _AsyncGuard)
        self._redact(token, response)
        head = await peek_async(response) if _needs_body(token, response) else b""
        if verdict := self._verdict(token, response, head):
            replacement = await _in_time(request, self._tokens.replacement(token, verdict))
            url = self._repeat_at(response, token, replacement) if replacement else None
            if replacement and url and body.rewind(response.request):
                response = yield _copy(response.request, url, Credential.of(replacement, self._base_urls), _AsyncGuard)
                self._redact(replacement, response)

    def _authorized(self, request: httpx.Request, token: Token, guard: type[_Guard]) -> httpx.Request:
        credential, url = Credential.of(token, self._base_urls), str(request.url)
        if request.url.is_relative_url:
            url = api_url(token, url, self._base_urls)
        return _copy(request, url, credential, guard)

    def _repeat_at(self, refusal: httpx.Response, refused: Token, token: Token) -> str | None:
        """Return the URL at which a refused request may be repeated with a new token, if there is one."""
        url = moved(str(refusal.url), refused.details.api_base_urls, token.details.api_base_urls)
        return url if Credential.of(token, self._base_urls).covers(url) else None

    def _redact(self, token: Token, response: httpx.Response) -> None:
        """Remove the credential from the URLs of a response, which appear in error messages."""
        credential = Credential.of(token, self._base_urls)
        if credential.query:
            for each in (*response.history, response):
                each.request.url = httpx.URL(credential.redact(str(each.url)))

    def _verdict(self, token: Token, response: httpx.Response, head: bytes) -> Verdict | None:
        credential, guard = Credential.of(token, self._base_urls), response.request.extensions.get("trace")
        stayed_in_api = isinstance(guard, _Guard) and not guard.has_left and credential.covers(str(response.url))
        if not (stayed_in_api and credential.is_in(response.request.headers)):
            return None
        return verdict_of(token.api_errors, response.status_code, response.headers, head)


class ProxyAuth(httpx.Auth):
    """Sends requests through grantd's proxy, and raises the errors of grantd itself."""

    def __init__(self, route: Callable[[], Route]) -> None:
        self._route = route

    def sync_auth_flow(self, request: httpx.Request) -> Generator[httpx.Request, httpx.Response]:
        route = self._route()
        response = yield _proxied(request, route, _Guard)
        if ERROR_HEADER in response.headers and route.credential.covers(str(response.url)):
            raise route.noted(decode_error(response.status_code, response.headers, response.read()))

    async def async_auth_flow(self, request: httpx.Request) -> AsyncGenerator[httpx.Request, httpx.Response]:
        route = self._route()
        response = yield _proxied(request, route, _AsyncGuard)
        if ERROR_HEADER in response.headers and route.credential.covers(str(response.url)):
            raise route.noted(decode_error(response.status_code, response.headers, await response.aread()))


def _proxied(request: httpx.Request, route: Route, guard: type[_Guard]) -> httpx.Request:
    client = arguments_of("httpx._client", "_send_handling_auth").get("self")
    wrap_proxy_transport(client, "_transport_for_url", lambda original, _: Failover(original))
    headers: dict[str, str] = {}
    copy = _copy(request, route.url(str(request.url), headers), route.credential, guard)
    copy.extensions = {**copy.extensions, ROUTE: route}
    timeouts = copy.extensions.get("timeout", {})
    if route.rate_limit_wait and timeouts.get("read") is not None:
        copy.extensions["timeout"] = {**timeouts, "read": timeouts["read"] + route.rate_limit_wait}
    copy.headers.update(headers)
    return copy


def _copy(request: httpx.Request, url: str, credential: Credential, guard: type[_Guard]) -> httpx.Request:
    """Return a copy of a request for a URL, with the credential if that URL may have it."""
    copy = httpx.Request(
        request.method, url, headers=request.headers, stream=request.stream, extensions=request.extensions
    )
    if hasattr(request, "options"):  # Without it, earlier versions of Microsoft's SDKs skip their middleware.
        vars(copy)["options"] = request.options
    if copy.url.netloc != request.url.netloc:
        copy.headers["Host"] = copy.url.netloc.decode("ascii")
    if isinstance(copy.stream, httpx.ByteStream):
        copy.read()
    if credential.covers(url):
        copy.url = httpx.URL(credential.apply(url, copy.headers))
        copy.extensions = {**copy.extensions, "trace": guard(credential, copy.extensions.get("trace"))}
    return copy


class _Guard:
    """Keeps the credential out of a redirect that leaves the API, and out of all redirects after it.

    By itself, httpx removes only the header Authorization, and only for another origin. An Auth
    does not see the redirects, but the extension `trace` sees each request before it is written.
    """

    def __init__(self, credential: Credential, inner: Callable[[str, dict[str, Any]], Any] | None) -> None:
        self._credential = credential
        # A request that is repeated still has the guard of its first attempt.
        self._inner: Callable[[str, dict[str, Any]], Any] | None = inner._inner if isinstance(inner, _Guard) else inner
        self._first: str | None = None
        self.has_left = False

    def __call__(self, event: str, info: dict[str, Any]) -> Any:
        # CONNECT opens the tunnel of a forward proxy, and has none of the request's headers.
        if event.endswith(".send_request_headers.started") and info["request"].method != b"CONNECT":
            request = info["request"]
            target = request.url.target.decode("latin-1")  # A forward proxy gets the whole URL here.
            url = bytes(request.url).decode("latin-1") if target[:1] == "/" else target
            rest = rest_of(url, self._credential.bases)  # It is the same at every node.
            if self._first is None:
                self._first = rest
            self.has_left = self.has_left or rest is None
            dropped = {name.lower() for name in self._credential.headers} if self.has_left else set()
            if self.has_left or rest != self._first:
                dropped.add(BASE_URL_HEADER.lower())
            request.headers = [each for each in request.headers if each[0].decode("latin-1").lower() not in dropped]
        return self._inner and self._inner(event, info)


class _AsyncGuard(_Guard):
    async def __call__(self, event: str, info: dict[str, Any]) -> None:
        if traced := super().__call__(event, info):
            await traced


def _in_time[T](request: httpx.Request, pending: Pending[T]) -> Pending[T]:
    """Wait for grantd no longer than the request would wait for its answer."""
    timeout = request.extensions.get("timeout", {}).get("read")
    return pending.within(timeout, lambda detail: httpx.ReadTimeout(detail, request=request))


def _needs_body(token: Token, response: httpx.Response) -> bool:
    return needs_body(token.api_errors, response.status_code, response.headers)
