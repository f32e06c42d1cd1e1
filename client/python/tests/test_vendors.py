"""The vendors' real SDKs, against a real node and fakes of the vendors' APIs."""

import io
import re
import time
from urllib.parse import parse_qs

import pytest
from adapters import github, graph
from botocore.config import Config
from botocore.exceptions import ClientError
from fakes import Answer
from google.auth.exceptions import RefreshError
from google.auth.transport.requests import AuthorizedSession
from google.auth.transport.urllib3 import AuthorizedHttp
from libraries import with_async_httpx, with_httpx, with_requests
from simple_salesforce import Salesforce, SalesforceGeneralError
from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from grantd import Grantd, GrantdError, NeedsReauthError, is_needs_reauth


# google-auth regards a token as expired 225 seconds early.
@pytest.mark.parametrize("token_ttl", ["1h", "200s"])
def test_google(dev, connect, token_ttl, clock):
    account = connect(provider="google", token_ttl=token_ttl)
    with AuthorizedSession(account.google_credentials()) as session:
        assert session.get(account.api_url("files")).json()["account"] == account.name
        assert session.credentials.valid
        assert "authorization" not in session.get(f"{dev.provider_url}/echo").json()["headers"]

        dev.expire(account)
        assert session.get(account.api_url("files")).status_code == 200
        assert session.get(account.api_url("files?refuse=always")).status_code == 401
        assert dev.counts(account)["refresh_requests"] == 1

        clock.now += 61
        url = account.api_url("files")
        dev.revoke(account)
        with pytest.raises(RefreshError) as raised:
            session.get(url)
        assert is_needs_reauth(raised.value)


SENDS_WITH_GOOGLE = {
    "generator": lambda session, url: session.post(url, data=(chunk for chunk in [b"Ada"])),
    "file": lambda session, url: session.post(url, data=io.BytesIO(b"Ada")),
    "form": lambda session, url: session.post(url, files={"file": ("name", io.BytesIO(b"Ada"))}),
    "urllib3": lambda session, url: AuthorizedHttp(session.credentials).urlopen("POST", url, iter([b"Ada"])),
}


@pytest.mark.parametrize("send", SENDS_WITH_GOOGLE.values(), ids=list(SENDS_WITH_GOOGLE))
def test_google_does_not_send_a_body_that_is_used_up(dev, connect, serve, send):
    api = serve(lambda request: Answer(status=200 if dev.accepts(request.headers["Authorization"]) else 401))
    account = connect(provider="google", api_base_url=api.url)
    url = account.api_url("upload")
    dev.expire(account)
    with AuthorizedSession(account.google_credentials()) as session:
        with pytest.raises(RefreshError, match="cannot be sent twice") as raised:
            send(session, url)
        assert raised.value.retryable
        send(session, url)
    assert [b"Ada" in request.body for request in api.requests] == [True, True]
    assert dev.accepts(api.requests[1].headers["Authorization"])


def test_google_repeats_a_body_that_is_in_memory(dev, account):
    url = account.api_url("upload")
    dev.expire(account)
    with AuthorizedSession(account.google_credentials()) as session:
        assert session.post(url, data={"name": "Ada"}).json()["body"] == "name=Ada"


def test_google_libraries_that_refresh_first_report_nothing(dev, account):
    credentials = account.google_credentials()
    assert not credentials.valid
    credentials.refresh(None)
    assert dev.accepts(credentials.token)
    assert dev.counts(account)["refresh_requests"] == 0


def test_salesforce(dev, connect, serve):
    def org(request):
        header = "X-SFDC-Session" if "/async/" in request.path else "Authorization"
        if not dev.accepts(request.headers[header]):
            return Answer([{"errorCode": "INVALID_SESSION_ID", "message": "Session expired or invalid"}], 401)
        return Answer({"id": "job", "totalSize": 1, "done": True, "records": []})

    url = serve(org).url
    account = connect(provider="salesforce", api_base_url=url, facts={"instance_url": url})
    assert account.token().access_token.reveal() not in str(account.salesforce())
    salesforce = Salesforce(**account.salesforce())
    assert salesforce.query("SELECT Id FROM Contact")["totalSize"] == 1

    dev.expire(account)
    assert salesforce.Contact.create({"LastName": "Lovelace"})["done"]
    assert salesforce.bulk.Contact._get_job("job")["id"] == "job"
    assert dev.counts(account)["provider_refreshes"] == 1

    dev.revoke(account)
    with pytest.raises(NeedsReauthError):
        salesforce.query("SELECT Id FROM Contact")


def test_salesforce_follows_an_org_that_has_moved(dev, connect, serve):
    def org(name):
        def answer(request):
            if not dev.accepts(request.headers["Authorization"]):
                return Answer([{"errorCode": "INVALID_SESSION_ID"}], 401)
            return Answer({"org": name})

        return serve(answer).url

    account = connect(provider="salesforce", api_base_url=org("old"))
    salesforce = Salesforce(**account.salesforce())
    dev.integration(account.token().details.integration, provider="salesforce", api_base_url=org("new"))
    dev.expire(account)
    assert [salesforce.limits()["org"] for _ in range(2)] == ["new", "new"]


def soap(content, status=200):
    envelope = '<s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>{}</s:Body></s:Envelope>'
    return Answer(envelope.format(content).encode(), status, {"Content-Type": "text/xml"})


def soap_result(operation, result=""):
    return soap(f'<{operation}Response xmlns="http://soap.sforce.com/2006/04/metadata">{result}</{operation}Response>')


def soap_fault(code):
    return soap(f"<s:Fault><faultcode>sf:{code}</faultcode><faultstring>{code}: no</faultstring></s:Fault>", 500)


def session_id(request):
    return re.search(r"sessionId>([^<]*)<", request.body.decode())[1]


DEPLOYED = soap_result("deploy", "<result><id>job</id><state>Queued</state></result>")


def deploy(salesforce):
    return salesforce.deploy(io.BytesIO(b"zip"), sandbox=True)["asyncId"]


def test_salesforce_metadata_replaces_a_refused_token_in_the_body(dev, connect, serve):
    answers = [DEPLOYED, soap_fault("INVALID_TYPE")]

    def org(request):
        return answers.pop(0) if dev.accepts(f"Bearer {session_id(request)}") else soap_fault("INVALID_SESSION_ID")

    account = connect(provider="salesforce", api_base_url=serve(org).url)
    salesforce = Salesforce(**account.salesforce())
    dev.expire(account)
    assert deploy(salesforce) == "job"
    assert dev.counts(account)["refresh_requests"] == 1

    with pytest.raises(SalesforceGeneralError, match="INVALID_TYPE"):
        deploy(Salesforce(**Grantd(dev.addr, dev.key).account(account.name).salesforce()))
    assert dev.counts(account)["refresh_requests"] == 1


@pytest.mark.parametrize("leaves_the_org", [False, True])
def test_salesforce_metadata_keeps_the_token_in_the_org_after_a_redirect(connect, serve, leaves_the_org):
    def answer(request):
        there = f"{(other if leaves_the_org else org).url}/there"
        return DEPLOYED if request.path == "/there" else Answer(status=307, headers={"Location": there})

    org, other = serve(answer), serve(answer)
    account = connect(provider="salesforce", api_base_url=org.url)
    assert deploy(Salesforce(**account.salesforce())) == "job"
    token = account.token().access_token.reveal()
    assert [session_id(each) for each in org.requests + other.requests] == [token, "" if leaves_the_org else token]


def test_salesforce_metadata_gives_zeep_the_present_token_until_the_org_moves(dev, connect, serve):
    org = serve(lambda _: soap_result("listMetadata"))
    account = connect(provider="salesforce", api_base_url=org.url)
    salesforce = Salesforce(**account.salesforce())
    salesforce.metadata_url = org.url  # The library writes https:// before any instance.
    token = account.refused(account.token())
    salesforce.mdapi.list_metadata([])

    dev.integration(token.details.integration, provider="salesforce", api_base_url=f"{org.url}/new")
    account.refused(token)
    with pytest.raises(GrantdError, match="no_api_base_url"):
        salesforce.mdapi.list_metadata([])
    assert [session_id(each) for each in org.requests] == [token.access_token.reveal()]


@pytest.fixture
def slack(dev, connect, serve):
    def api(request):
        if not dev.accepts(request.headers["Authorization"]):
            return Answer({"ok": False, "error": "token_expired"})
        if request.path == "/api/chat.postMessage":
            return Answer({"ok": False, "error": "channel_not_found"})
        last = b"cursor" in request.body
        return Answer({"ok": True, "response_metadata": {"next_cursor": "" if last else "2"}})

    return connect(provider="slack", api_base_url=f"{serve(api).url}/api")


def test_slack(dev, slack):
    client = slack.slack(WebClient())
    assert client.auth_test()["ok"]
    with pytest.raises(SlackApiError, match="channel_not_found"):
        client.chat_postMessage(channel="C1", text="Hello")
    assert dev.counts(slack)["refresh_requests"] == 0

    dev.expire(slack)
    assert client.auth_test()["ok"]
    dev.revoke(slack)
    with pytest.raises(NeedsReauthError):
        client.auth_test()


def test_slack_token_expires_between_two_pages(dev, slack):
    pages = iter(slack.slack(WebClient()).users_list())
    assert next(pages)["ok"]
    dev.expire(slack)
    assert [page["ok"] for page in iter(lambda: next(pages, None), None)] == [True]


def test_slack_does_not_send_a_file_twice(dev, slack):
    client = slack.slack(WebClient())
    dev.expire(slack)
    with pytest.raises(SlackApiError, match="token_expired"):
        client.users_setPhoto(image=io.BytesIO(b"picture"))
    assert client.users_setPhoto(image=io.BytesIO(b"picture"))["ok"]


def test_slack_leaves_the_callers_own_token_alone(dev, slack):
    with pytest.raises(SlackApiError):
        slack.slack(WebClient(base_url=slack.api_url())).auth_test(token="xoxp-other")
    assert dev.counts(slack)["refresh_requests"] == 0


def test_slack_refuses_another_host(dev, slack):
    with pytest.raises(GrantdError, match="not below"):
        slack.slack(WebClient(base_url=dev.provider_url)).auth_test()


def test_graph_keeps_its_middleware_for_a_repeated_request(dev, connect, serve):
    api = serve(lambda request: Answer({}, 200 if dev.accepts(request.headers["Authorization"]) else 401))
    account = connect(provider="microsoft", api_base_url=api.url)
    account.token()
    dev.expire(account)
    graph(account, api.url)()
    assert [request.path for request in api.requests] == ["/me", "/me"]


def test_github_sends_no_token_to_another_server(account, serve):
    elsewhere = serve(lambda _: Answer({"name": "Ada"}))
    github(account, elsewhere.url)()
    assert [request.headers["Authorization"] for request in elsewhere.requests] == [None]


# boto3 is missing here, because it needs another kind of account. test_boto3 has its redirect.
CALLS = {
    "requests": lambda account: with_requests(account, account.api_url("x")),
    "httpx": lambda account: with_httpx(account, account.api_url("x")),
    "async httpx": lambda account: with_async_httpx(account, account.api_url("x")),
    "google": lambda account: AuthorizedSession(account.google_credentials()).get(account.api_url("x")),
    "google urllib3": lambda account: AuthorizedHttp(account.google_credentials()).request("GET", account.api_url("x")),
    "salesforce": lambda account: Salesforce(**account.salesforce()).restful("x"),
    "salesforce bulk": lambda account: Salesforce(**account.salesforce()).bulk.Contact._get_job("job"),
    "graph": lambda account: graph(account, account.api_url())(),
    "slack": lambda account: account.slack(WebClient()).auth_test(),
    "slack pages": lambda account: list(account.slack(WebClient()).users_list()),
}


@pytest.mark.parametrize("call", CALLS.values(), ids=list(CALLS))
def test_no_adapter_sends_the_token_to_another_server(connect, serve, call):
    pages = iter(["2"])
    elsewhere = serve(lambda _: Answer({"ok": True, "response_metadata": {"next_cursor": next(pages, "")}}))
    api = serve(lambda _: Answer(status=302, headers={"Location": elsewhere.url}))
    account = connect(api_base_url=api.url)

    call(account)

    token = account.token().access_token.reveal()
    assert {token in str(request.headers.items()) for request in api.requests} == {True}
    assert {token in str(request.headers.items()) for request in elsewhere.requests} == {False}


class Aws:
    """STS, which hands out sessions of a role, and S3, which accepts the newest of them."""

    def __init__(self):
        self.sessions = 0
        self.expired = set()
        self.trusts = True

    def __call__(self, request):
        if request.path == "/sts":
            assert parse_qs(request.body.decode())["Action"] == ["AssumeRole"]
            if not self.trusts or b"ExternalId=0123456789abcdef" not in request.body:
                return Answer({"Error": {"Code": "AccessDenied"}}, 403)
            self.sessions += 1
            role = {"AccessKeyId": f"ASIA{self.sessions}", "SecretAccessKey": "s", "SessionToken": "t"}
            role["Expiration"] = int(time.time()) + 3600
            return Answer({"AssumeRoleResponse": {"AssumeRoleResult": {"Credentials": role}}})
        key = re.search(r"Credential=(\w+)", request.headers["Authorization"])[1]
        if key in self.expired or not self.trusts:
            return Answer(b"<Error><Code>ExpiredToken</Code></Error>", 400)
        return Answer(headers={"ETag": f"{key} {request.body.decode()}"})


def test_boto3(grantd, tenant, serve, clock):
    aws = Aws()
    url = serve(aws).url
    integration = {"provider": "aws-login", "client_id": "own", "client_secret": "hush", "token_url": f"{url}/sts"}
    grantd.request("PUT", f"/v1/integrations/{tenant}", body=integration)
    values = {"role_arn": "arn:aws:iam::123456789012:role/reader", "external_id": "0123456789abcdef"}
    credentials = {"type": "values_exchange", "values": values}
    grantd.request(
        "POST", "/v1/accounts", body={"tenant": tenant, "id": "a", "integration": tenant, "credentials": credentials}
    )
    account = grantd.account(f"{tenant}/a")

    config = Config(s3={"addressing_style": "path"}, retries={"total_max_attempts": 1})
    s3 = account.boto3_session(region_name="eu-west-1").client("s3", endpoint_url=url, config=config)
    key, _ = s3.put_object(Bucket="bucket", Key="k", Body=b"one")["ETag"].split()

    aws.expired.add(key)
    next_key, body = s3.put_object(Bucket="bucket", Key="k", Body=io.BytesIO(b"two"))["ETag"].split()
    assert (next_key != key, body) == (True, "two")

    elsewhere = serve(lambda _: Answer())
    moved = serve(lambda _: Answer(status=302, headers={"Location": elsewhere.url}))
    session = account.boto3_session(region_name="eu-west-1")
    with pytest.raises(ClientError):
        session.client("dynamodb", endpoint_url=moved.url, config=config).list_tables()
    assert (len(moved.requests), elsewhere.requests) == (1, [])

    # grantd takes minutes to conclude that the role is gone. Until then, the caller sees the error of AWS.
    aws.trusts = False
    clock.now += 61
    with pytest.raises(ClientError, match="ExpiredToken"):
        s3.put_object(Bucket="bucket", Key="k", Body=b"three")


def test_boto3_needs_a_role(account):
    with pytest.raises(GrantdError, match="aws-login"):
        account.boto3_session().get_credentials().get_frozen_credentials()
