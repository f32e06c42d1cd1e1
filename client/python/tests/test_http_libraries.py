"""requests and httpx, beyond what the shared cases cover."""

import asyncio
import gzip
import io
import json
import pickle
import random
from types import SimpleNamespace

import httpx
import pytest
import requests
from fakes import DEAD_ADDR, DEADLINE, Answer
from libraries import LIBRARIES, TLS, with_httpx, with_requests

from grantd import AsyncGrantd, Grantd, GrantdError, NeedsReauthError
from grantd._credential import is_below

each_library = pytest.mark.parametrize("send", LIBRARIES)


@each_library
@pytest.mark.parametrize("proxy", [False, True])
def test_a_grant_that_expires_and_is_revoked(dev, account, send, proxy):
    url = account.api_url("contacts?page=2")
    assert send(account, url, proxy=proxy).json()["query"] == {"page": "2"}
    dev.expire(account)
    assert send(account, url, "POST", body="Ada", proxy=proxy).json()["body"] == "Ada"
    assert dev.counts(account)["provider_refreshes"] == 1
    dev.revoke(account)
    with pytest.raises(NeedsReauthError):
        send(account, url, proxy=proxy)
    dev.connect(account.name)
    assert send(account, url, proxy=proxy).status_code == 200


def connect_key(grantd, tenant, api, api_credential):
    """Return an account with the customer's API key "hush"."""
    integration = {"provider": "custom", "connect_by": "values", "api_base_url": f"{api.url}/api"}
    integration |= {"inputs": [{"name": "api_key", "title": "Key"}], "api_credential": api_credential}
    grantd.request("PUT", f"/v1/integrations/{tenant}", body=integration)
    credentials = {"type": "api_key", "api_key": "hush"}
    grantd.request(
        "POST", "/v1/accounts", body={"tenant": tenant, "id": "a", "integration": tenant, "credentials": credentials}
    )
    return grantd.account(f"{tenant}/a")


@each_library
def test_many_refusals_of_a_key_cause_one_read_a_second(dev, grantd, tenant, serve, clock, send):
    account = connect_key(grantd, tenant, serve(lambda _: Answer(status=401)), "?key={api_key}")
    for _ in range(12):
        assert send(account, account.api_url("things")).status_code == 401
        clock.now += 0.3
    assert dev.counts(account)["token_requests"] == 4


@each_library
@pytest.mark.parametrize("target", ["/api/next", "/apix", "elsewhere"])
def test_a_key_in_a_header_follows_only_redirects_within_the_api(grantd, tenant, serve, send, target):
    elsewhere = serve(lambda _: Answer())
    location = elsewhere.url if target == "elsewhere" else target
    api = serve(lambda r: Answer(status=302, headers={"Location": location}) if r.path == "/api/first" else Answer())
    account = connect_key(grantd, tenant, api, "X-Key: {api_key}")

    assert send(account, f"{api.url}/api/first").status_code == 200

    keys = [request.headers["X-Key"] for request in api.requests + elsewhere.requests]
    assert keys == ["hush", "hush" if target == "/api/next" else None]


@each_library
def test_the_grantd_key_does_not_follow_a_redirect_out_of_the_proxy(connect, serve, send):
    elsewhere = serve(lambda _: Answer())
    api = serve(lambda _: Answer(status=302, headers={"Location": elsewhere.url}))
    send(connect(api_base_url=api.url), f"{api.url}/file", proxy=True)
    assert [request.headers["Authorization"] for request in elsewhere.requests] == [None]


@each_library
def test_a_redirect_that_returns_to_the_api_gets_no_credential(dev, connect, serve, send):
    hops = {"/api/first": "/outside", "/outside": "/api/last"}
    api = serve(
        lambda r: Answer(status=302, headers={"Location": hops[r.path]}) if r.path in hops else Answer(status=401)
    )
    account = connect(api_base_url=f"{api.url}/api")
    assert send(account, account.api_url("first")).status_code == 401
    assert ["Authorization" in request.headers for request in api.requests] == [True, False, False]
    assert dev.counts(account)["refresh_requests"] == 0


@each_library
def test_a_key_in_the_query_is_not_in_the_response(grantd, tenant, serve, send):
    moved = Answer(status=302, headers={"Location": "/api/last?page=2&key=hush"})
    api = serve(lambda r: moved if "first" in r.path else Answer(status=400))
    answer = send(connect_key(grantd, tenant, api, "?key={api_key}"), f"{api.url}/api/first")
    assert api.requests[0].path == "/api/first?key=hush"
    with pytest.raises((requests.HTTPError, httpx.HTTPStatusError), match="page=2") as raised:
        answer.raise_for_status()
    assert "hush" not in str([raised.value, *((each.url, each.request.url) for each in (answer, *answer.history))])


@each_library
def test_the_proxy_refuses_a_url_that_is_not_the_providers(connect, serve, send):
    api, elsewhere = serve(lambda _: Answer()), serve(lambda _: Answer())
    with pytest.raises(GrantdError, match="invalid_request"):
        send(connect(api_base_url=f"{api.url}/api"), f"{elsewhere.url}/out", proxy=True)
    assert api.requests + elsewhere.requests == []


@each_library
def test_a_redirect_within_the_api_stays_in_the_proxy(connect, serve, send):
    moved = Answer(status=302, headers={"Location": "/api/last"})
    api = serve(lambda r: moved if r.path == "/api/first" else Answer())
    assert send(connect(api_base_url=f"{api.url}/api"), f"{api.url}/api/first", proxy=True).status_code == 200
    assert [request.path for request in api.requests] == ["/api/first", "/api/last"]


@each_library
def test_a_redirect_does_not_send_a_body_that_is_used_up(connect, serve, send):
    api = serve(lambda r: Answer(status=307, headers={"Location": "/last"}) if r.path == "/first" else Answer())
    account = connect(api_base_url=api.url)
    with pytest.raises((requests.RequestException, httpx.StreamConsumed)):
        send(account, account.api_url("first"), "POST", body="Ada", stream=True)
    assert [request.body for request in api.requests] == [b"Ada"]


def test_httpx_takes_a_path_with_a_colon_after_a_slash(account):
    with httpx.Client(auth=account.httpx_auth(), verify=TLS, timeout=DEADLINE) as client:
        assert client.get("/documents:batchGet").json()["path"] == "/api/documents:batchGet"


@each_library
def test_base_urls_adds_an_address(dev, account, send):
    url = f"{dev.provider_url}/echo"
    assert "authorization" not in send(account, url).json()["headers"]
    assert "authorization" in send(account, url, base_urls=[url]).json()["headers"]


@each_library
def test_a_compressed_refusal_of_unknown_length_with_status_200(dev, connect, serve, send):
    def slack(request):
        body = (
            {"ok": True} if dev.accepts(request.headers["Authorization"]) else {"ok": False, "error": "token_expired"}
        )
        return Answer(
            gzip.compress(json.dumps(body).encode()), headers={"Content-Encoding": "gzip", "Content-Length": None}
        )

    account = connect(provider="slack", api_base_url=serve(slack).url)
    dev.expire(account)
    assert send(account, account.api_url("auth.test")).json() == {"ok": True}


def test_httpx_streams_an_answer_whole_after_looking_at_its_beginning(connect, serve):
    body = json.dumps({"ok": True, "text": "x" * 300_000}).encode()
    account = connect(
        provider="slack", api_base_url=serve(lambda _: Answer(body, headers={"Content-Length": None})).url
    )
    with (
        httpx.Client(auth=account.httpx_auth(), verify=TLS, timeout=DEADLINE) as client,
        client.stream("GET", "x") as got,
    ):
        assert b"".join(got.iter_raw()) == body


def in_chunks(*parts):
    """Return an answer whose body has these chunks. An empty one ends it."""
    body = b"".join(b"%x\r\n%s\r\n" % (len(part), part) for part in parts)
    return Answer(body, headers={"Content-Length": None, "Transfer-Encoding": "chunked"})


def streamed(account, session=requests):
    return session.get(account.api_url("x"), auth=account.requests_auth(), stream=True, timeout=DEADLINE)


FRAMINGS = {
    "length": Answer,
    "until closed": lambda body: Answer(body, headers={"Content-Length": None}),
    "chunks": lambda body: in_chunks(body[:10], body[10:], b""),
}


@pytest.mark.parametrize("frame", FRAMINGS.values(), ids=FRAMINGS)
@pytest.mark.parametrize("size", [1, 300_000])
def test_requests_finds_a_refusal_in_a_stream_and_leaves_other_answers_whole(dev, connect, serve, frame, size):
    body = json.dumps({"ok": True, "text": random.Random(1).randbytes(size).hex()}).encode()

    def slack(request):
        works = dev.accepts(request.headers["Authorization"])
        answer = frame(gzip.compress(body if works else b'{"ok": false, "error": "token_expired"}'))
        answer.headers |= {"Content-Encoding": "gzip", "Set-Cookie": "seen=yes"}
        return answer

    account = connect(provider="slack", api_base_url=serve(slack).url)
    dev.expire(account)
    assert streamed(account).content == body
    with requests.Session() as session:
        assert gzip.decompress(streamed(account, session).raw.read()) == body
        assert session.cookies["seen"] == "yes"


@pytest.mark.parametrize("size", [10, 20_000])
def test_requests_gets_each_chunk_of_a_stream_that_breaks_off(connect, serve, size):
    parts = [b"a" * size, b"b"]
    account = connect(provider="slack", api_base_url=serve(lambda _: in_chunks(*parts)).url)
    got = bytearray()
    chunks = streamed(account).iter_content(None)
    with pytest.raises(requests.exceptions.ChunkedEncodingError):
        list(map(got.extend, chunks))
    assert got == b"".join(parts)


def test_requests_frees_the_connection_of_a_stream_that_is_closed(connect, serve):
    url = serve(lambda _: in_chunks(b"a" * 300_000, b"")).url
    account = connect(provider="slack", api_base_url=url)
    with requests.Session() as session:
        answer = streamed(account, session)
        pools = session.get_adapter(url).poolmanager.pools
        (free,) = (pools[key].pool for key in pools.keys())  # noqa: SIM118
        assert not free.full()
        answer.close()
        assert free.full()


@pytest.mark.parametrize(("regions", "is_refused"), [("eu", False), ("eu,us", True)])
def test_a_path_gets_no_base_url_if_organisations_differ_in_it(dev, tenant, serve, regions, is_refused):
    url = serve(lambda request: Answer(request.path)).url
    settings = {
        "api_base_url": url + "/{region}",
        "api_base_urls": [url + "/files"],
        "facts_request": {"url": url, "list_path": "sites", "fields": {"site": "id", "region": "region"}},
    }
    dev.control("POST", "/integrations", body={"id": tenant, "settings": settings})
    account = dev.connect(f"{tenant}/a", integration=tenant, facts={"site": "e,f", "region": regions})
    in_asyncio = AsyncGrantd(dev.addr, dev.key).account(account.name)
    for url_of in (
        account.api_url,
        lambda path: asyncio.run(in_asyncio.api_url(path)),
        lambda path: url + with_httpx(account, path).json(),
    ):
        if is_refused:
            with pytest.raises(GrantdError, match=f"no_api_base_url.*{url}/eu, {url}/us"):
                url_of("sites/f")
        else:
            assert url_of("sites/f") == f"{url}/eu/sites/f"
    assert "Authorization" in with_requests(account, f"{url}/eu/x").request.headers


def test_requests_rewinds_a_file(dev, account):
    dev.expire(account)
    file = io.BytesIO(b"skipped, sent")
    file.seek(9)
    answer = requests.put(account.api_url("file"), data=file, auth=account.requests_auth(), timeout=DEADLINE)
    assert answer.json()["body"] == "sent"


@pytest.mark.parametrize("in_form", [False, True])
@pytest.mark.parametrize("once", [False, True])
def test_httpx_rewinds_a_file_but_no_stream(dev, account, in_form, once):
    dev.expire(account)
    file = io.BytesIO(b"skipped, sent")
    file.seek(9)
    if once:
        file = SimpleNamespace(read=file.read) if in_form else iter(file.read, b"")
    body = {"files": {"file": file}} if in_form else {"content": file, "headers": {"Content-Length": "4"}}
    answer = httpx.put(account.api_url("file"), **body, auth=account.httpx_auth(), verify=TLS, timeout=DEADLINE)
    if once:
        assert (answer.status_code, dev.counts(account)["api_requests"]) == (401, 1)
    else:
        assert ("skipped, sent" if in_form else "sent") in answer.json()["body"].splitlines()


@each_library
def test_a_proxy_url_outlasts_its_node_also_with_a_redirect(dev, account, send):
    account = Grantd([DEAD_ADDR, dev.addr], dev.key).account(account.name)
    url = f"{account.proxy_url}/first?redirect={dev.api_url}/last"
    for _ in range(2):
        assert send(account, url, "POST", body="Ada", proxy=True).json()["path"] == "/api/last"


@each_library
def test_an_unreachable_proxy_is_also_an_error_of_the_library(send):
    account = Grantd(DEAD_ADDR, "key").account("t/a")
    with pytest.raises((requests.ConnectionError, httpx.ConnectError)) as raised:
        send(account, account.proxy_url, proxy=True)
    assert raised.value.request.method == "GET"
    assert pickle.loads(pickle.dumps(raised.value)).code == "unreachable"


def test_the_callers_transport_and_other_requests_are_left_alone():
    account = Grantd(DEAD_ADDR, "key").account("t/a")
    transport = httpx.MockTransport(lambda request: httpx.Response(200, json="Authorization" in request.headers))
    with httpx.Client(transport=transport) as client:
        assert client.get(account.proxy_url, auth=account.httpx_auth(proxy=True)).json() is True
        assert client.get(account.proxy_url).json() is False


def test_an_error_of_the_proxy_itself_is_raised(grantd, tenant, dev):
    with pytest.raises(GrantdError, match="not_found"):
        requests.get(dev.api_url, auth=grantd.account(f"{tenant}/none").requests_auth(proxy=True), timeout=DEADLINE)


@pytest.mark.parametrize(
    ("url", "below"),
    [
        ("https://api.example.com/v2", True),
        ("https://API.example.com:443/v2/a?b", True),
        ("https://api.example.com/v2/a/../b", True),
        ("https://api.example.com/v2x", False),
        ("https://api.example.com/v2/../admin", False),
        ("https://api.example.com/v2/%2e%2e/admin", False),
        ("http://api.example.com/v2", False),
        ("https://api.example.com:8443/v2", False),
        ("https://api.example.com:x/v2", False),
        ("https://api.example.com.example.org/v2", False),
        ("https://api.example.com@example.org/v2", False),
        ("https://example.org\\@api.example.com/v2", False),
    ],
)
def test_is_below(url, below):
    assert is_below(url, "https://api.example.com/v2/") == below


def test_a_sessions_adapter_for_the_proxy_can_still_be_configured(account):
    with requests.Session() as session:
        url, own = f"{account.proxy_url}/me", session.get_adapter(account.proxy_url)
        assert session.get(url, auth=account.requests_auth(proxy=True), timeout=DEADLINE).ok
        session.get_adapter(url).max_retries = session.get_adapter(url).max_retries.new(total=3)
        assert own.max_retries.total == 3
