"""How the wait for a rate limit changes a request. The shared cases show the wait itself."""

import io

import httpx
import pytest
import requests

from grantd import Grantd


@pytest.fixture
def account():
    return Grantd("http://127.0.0.1:1", "key").account("t/a")


def test_the_wait_is_added_to_the_read_timeout_of_httpx(account):
    sent = []
    transport = httpx.MockTransport(lambda request: sent.append(request) or httpx.Response(200))
    with httpx.Client(auth=account.httpx_auth(proxy=True, rate_limit_wait="1m"), transport=transport) as client:
        client.get("https://api.example/things")
        client.get("https://api.example/things", timeout=None)
    assert [request.extensions["timeout"]["read"] for request in sent] == [65, None]
    assert sent[0].extensions["timeout"]["connect"] == 5


@pytest.mark.parametrize("case", [(5, (5, 65)), ((1, 5), (1, 65)), ((1, None), (1, None)), (None, None)])
def test_the_wait_is_added_to_the_read_timeout_of_requests(account, case):
    given, expected = case
    timeouts = []

    class Adapter(requests.adapters.HTTPAdapter):
        def send(self, request, **options):
            timeouts.append(options["timeout"])
            response = requests.Response()
            response.status_code, response.request, response.raw = 200, request, io.BytesIO()
            return response

    with requests.Session() as session:
        session.mount("http://", Adapter())
        session.auth = account.requests_auth(proxy=True, rate_limit_wait=60)
        session.get("https://api.example/things", timeout=given)
    assert timeouts == [expected]


def test_a_wait_needs_the_proxy(account):
    for auth in (account.requests_auth, account.httpx_auth):
        with pytest.raises(ValueError, match="proxy=True"):
            auth(rate_limit_wait="30s")
