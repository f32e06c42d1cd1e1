"""The adapter for requests."""

import contextlib
from collections.abc import Callable, Iterator, Sequence
from typing import Any
from urllib.parse import urljoin

from requests import PreparedRequest, Response
from requests.adapters import BaseAdapter
from requests.auth import AuthBase
from requests.exceptions import ConnectionError as ConnectionFailure
from requests.exceptions import ReadTimeout, RequestException, UnrewindableBodyError
from requests.utils import rewind_body
from urllib3.exceptions import ConnectTimeoutError, NewConnectionError

from .._background import Pending
from .._codec import decode_error
from .._credential import BASE_URL_HEADER, Credential, moved
from .._errors import ERROR_HEADER, also
from .._proxy import Route
from .._refusals import MAX_BODY, Verdict, needs_body, verdict_of
from .._tokens import TokenCache
from ..models import Token
from .caller import arguments_of, read_timeout, wrap_proxy_transport
from .requests_peek import peek


class TokenAuth(AuthBase):
    """Adds an account's credential to the requests for its API, and replaces a refused token."""

    def __init__(self, tokens: TokenCache, base_urls: Sequence[str]) -> None:
        self._tokens = tokens
        self._base_urls = base_urls

    def __call__(self, request: PreparedRequest) -> PreparedRequest:
        token = _wait(self._tokens.get(), request, arguments_of("requests.sessions", "request").get("timeout"))
        request.url = self.address(token, request.url or "")
        if self._credential(token).covers(request.url):
            self.attach(token, request)
            request.register_hook("response", _Exchange(self, token).on_response)
        return request

    def address(self, token: Token, url: str) -> str:  # noqa: ARG002
        """Return where a request for a URL goes. A subclass can correct the addresses of its library."""
        return url

    def attach(self, token: Token, request: PreparedRequest) -> None:
        """Put the token into a request that may have it."""
        request.url = self._credential(token).apply(request.url or "", request.headers)

    def detach(self, request: PreparedRequest) -> None:
        """Remove the token from the further places where a subclass puts it."""

    def refuses(self, response: Response) -> bool:  # noqa: ARG002
        """Report whether an answer refuses the token in a way that only a subclass knows."""
        return False

    def _credential(self, token: Token) -> Credential:
        return Credential.of(token, self._base_urls)


class _Exchange:
    """One request with its redirects. It is repeated at most once."""

    def __init__(self, auth: TokenAuth, token: Token) -> None:
        self._auth = auth
        self._token = token
        self._repeated = False

    def on_response(self, response: Response, **options: Any) -> Response:
        try:
            if not self._repeated and (verdict := self._verdict(response, stream=options.get("stream", False))):
                response = self._repeat(response, verdict, options)
        except BaseException:
            response.close()
            raise
        credential = self._auth._credential(self._token)
        _guard_redirect(credential, response, self._auth.detach)
        _redact(credential, response)
        return response

    def _verdict(self, response: Response, *, stream: bool) -> Verdict | None:
        credential, rule = self._auth._credential(self._token), self._token.api_errors
        if not (credential.covers(response.url) and credential.is_in(response.request.headers)):
            return None
        if self._auth.refuses(response):
            return "refused"
        head = b""
        if needs_body(rule, response.status_code, response.headers):
            head = peek(response) if stream else response.content
        return verdict_of(rule, response.status_code, response.headers, head)

    def _repeat(self, refusal: Response, verdict: Verdict, options: dict[str, Any]) -> Response:
        request = refusal.request
        token = _wait(self._auth._tokens.replacement(self._token, verdict), request, options.get("timeout"))
        if token is None:
            return refusal
        url = moved(request.url or "", self._token.details.api_base_urls, token.details.api_base_urls)
        if not self._auth._credential(token).covers(url) or not _rewind(request):
            return refusal
        refused, self._token, self._repeated = self._token, token, True
        refusal.close()
        # The request is changed in place, because requests builds a redirect from that object.
        refusal.request = request.copy()
        _redact(self._auth._credential(refused), refusal)
        request.url = url
        self._auth.attach(token, request)
        response = refusal.connection.send(request, **options)
        response.history.append(refusal)
        return response


class ProxyAuth(AuthBase):
    """Sends requests through grantd's proxy, and raises the errors of grantd itself."""

    def __init__(self, route: Callable[[], Route]) -> None:
        self._route = route

    def __call__(self, request: PreparedRequest) -> PreparedRequest:
        route = self._route()
        session = arguments_of("requests.sessions", "prepare_request").get("self")
        wrap_proxy_transport(session, "get_adapter", _Failover)
        request.url = route.credential.apply(route.url(request.url or "", request.headers), request.headers)
        request.register_hook("response", _ProxyHook(route))
        return request


class _ProxyHook:
    """Reads the proxy's answers. It also carries the route, because a redirect keeps a request's hooks."""

    def __init__(self, route: Route) -> None:
        self.route = route

    def __call__(self, response: Response, **_: object) -> Response:
        if ERROR_HEADER in response.headers and self.route.credential.covers(response.url):
            raise self.route.noted(decode_error(response.status_code, response.headers, response.content))
        _guard_redirect(self.route.credential, response)
        return response


class _Failover:
    """Gives a request to the session's own adapter, for one node after the other.

    Applications also get this object from `Session.get_adapter`, so it shares that adapter's attributes.
    """

    _adapter_for: Callable[[str], BaseAdapter]

    def __init__(self, adapter_for: Callable[[str], BaseAdapter], url: str) -> None:
        vars(self).update(_adapter_for=adapter_for, _own=adapter_for(url))

    def __getattr__(self, name: str) -> Any:
        return getattr(vars(self).get("_own"), name)

    def __setattr__(self, name: str, value: object) -> None:
        setattr(self._own, name, value)

    def send(self, request: PreparedRequest, **options: Any) -> Response:
        routes = [hook.route for hook in request.hooks["response"] if isinstance(hook, _ProxyHook)]
        if routes and routes[-1].rate_limit_wait:
            options["timeout"] = _extended(options.get("timeout"), routes[-1].rate_limit_wait)
        for attempt, url in routes[-1].attempts(request.method or "", request.url or "") if routes else ():
            request.url = url
            try:
                response = self._adapter_for(url).send(request, **options)
            except ReadTimeout:
                attempt.give_up()  # The error stays as it is, because the provider may be the one that is slow.
                raise
            except ConnectionFailure as error:
                if not (attempt.failed("unreachable", sent=_may_be_sent(error)) and _rewind(request)):
                    raise also(error, attempt.node.unreachable(error)) from error
            else:
                cause = _overload_cause(response)
                if not (attempt.failed(response.headers.get(ERROR_HEADER), cause) and _rewind(request)):
                    return response
                response.close()
        return self._adapter_for(request.url or "").send(request, **options)


def _extended(timeout: object, seconds: float) -> object:
    """Return a timeout of requests that waits longer for the answer. A Timeout of urllib3 can be a total, and stays."""
    connect, read = timeout if isinstance(timeout, tuple) else (timeout, timeout)
    return (connect, read + seconds) if isinstance(read, int | float) else timeout


def _overload_cause(response: Response) -> str | None:
    """Return the `cause` of grantd's error `overloaded`. A body that breaks off has none."""
    if response.headers.get(ERROR_HEADER) != "overloaded":
        return None
    head = b""
    with response, contextlib.suppress(RequestException):
        for chunk in response.iter_content(MAX_BODY):
            head += chunk
            if len(head) >= MAX_BODY:
                break
    response._content = head  # _ProxyHook reads it again, and requests has no public way to put a body back.
    return decode_error(response.status_code, response.headers, head).wait_cause


def _may_be_sent(error: ConnectionFailure) -> bool:
    reasons = (getattr(cause, "reason", None) for cause in error.args)
    return not any(isinstance(reason, NewConnectionError | ConnectTimeoutError) for reason in reasons)


def _wait[T](pending: Pending[T], request: PreparedRequest, timeout: object) -> T:
    """Wait for grantd no longer than the request would wait for its answer."""
    return pending.within(read_timeout(timeout), lambda detail: ReadTimeout(detail, request=request)).wait()


def _guard_redirect(
    credential: Credential, response: Response, detach: Callable[[PreparedRequest], None] = lambda _: None
) -> None:
    """Change the request from which requests builds a redirect.

    By itself, requests removes only the header Authorization, and only for another host. After
    status 307 or 308, it sends a generator that it has used up as an empty body.
    """
    if not response.is_redirect:
        return
    request = response.request
    request.headers.pop(BASE_URL_HEADER, None)
    if not credential.covers(urljoin(response.url, response.headers["location"])):
        for name in credential.headers:
            request.headers.pop(name, None)
        detach(request)
    if not _rewind(request):
        request.body = _UsedUp()


class _UsedUp:
    """A body that fails if it is sent. A hook cannot raise instead, as the caller may not follow redirects."""

    def __iter__(self) -> Iterator[bytes]:
        raise UnrewindableBodyError("the request was redirected, but its body cannot be sent twice")


def _redact(credential: Credential, response: Response) -> None:
    """Remove the credential from the URLs of a response, which appear in error messages."""
    if credential.query:
        response.url = credential.redact(response.url)
        response.request = response.request.copy()  # The caller may send the original again.
        response.request.url = credential.redact(response.request.url or "")


def _rewind(request: PreparedRequest) -> bool:
    """Prepare the body to be sent again, and report whether that is possible."""
    if request.body is None or isinstance(request.body, str | bytes | bytearray):
        return True
    try:
        rewind_body(request)
    except UnrewindableBodyError:
        return False
    return True
