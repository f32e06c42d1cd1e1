"""Each library with the line that docs/use/python.md shows, and the answers of a fake of its API."""

import asyncio
import json
from collections.abc import Callable
from typing import NamedTuple

import google_auth_httplib2
from botocore.config import Config
from fakes import Answer
from github import Github
from google.auth.transport.requests import AuthorizedSession
from google.auth.transport.urllib3 import AuthorizedHttp
from libraries import LIBRARIES
from msgraph import GraphServiceClient
from simple_salesforce import Salesforce
from slack_sdk import WebClient


class Adapter(NamedTuple):
    package: str
    provider: str
    client: Callable
    """Takes the account and the API's address, and returns a call that reads the text `Ada`."""
    answer: Answer = Answer({"ok": True, "name": "Ada", "displayName": "Ada"}, headers={"ETag": "Ada"})
    refusal: Answer = Answer({"message": "Bad credentials"}, 401)
    denial: Answer | None = Answer({"message": "Insufficient scope"}, 403)


def plain(send, proxy):
    def client(account, api):
        return lambda: name_in(send(account, f"{api}/me", proxy=proxy))

    return Adapter(send.__name__.rpartition("_")[2], "github-app", client)


def name_in(response):
    response.raise_for_status()
    return response.json()["name"]


def google_requests(account, api):
    session = AuthorizedSession(account.google_credentials())
    return lambda: name_in(session.get(api))


def google_urllib3(account, api):
    http = AuthorizedHttp(account.google_credentials())
    return lambda: json.loads(http.request("GET", api).data)["name"]


def google_httplib2(account, api):
    http = google_auth_httplib2.AuthorizedHttp(account.google_credentials())
    return lambda: json.loads(http.request(api)[1])["name"]


def salesforce(account, _):
    client = Salesforce(**account.salesforce())
    return lambda: client.restful("me")["name"]


def slack(account, api):
    client = account.slack(WebClient(base_url=f"{api}/"))
    return lambda: client.auth_test()["name"]


def graph(account, api):
    client = GraphServiceClient(request_adapter=account.graph_adapter())
    client.request_adapter.base_url = api
    return lambda: asyncio.run(client.me.get()).display_name


def github(account, api):
    client = Github(auth=account.github_auth(), base_url=api, seconds_between_requests=None)
    return lambda: client.get_user().name


def boto3(account, api):
    config = Config(s3={"addressing_style": "path"}, retries={"total_max_attempts": 1})
    s3 = account.boto3_session(region_name="eu-west-1").client("s3", endpoint_url=api, config=config)
    return lambda: s3.get_object(Bucket="bucket", Key="k")["ETag"]


ADAPTERS = {
    **{send.__name__: plain(send, proxy=False) for send in LIBRARIES},
    **{f"{send.__name__}, proxy": plain(send, proxy=True) for send in LIBRARIES},
    "google requests": Adapter("google-auth", "google", google_requests),
    "google urllib3": Adapter("google-auth", "google", google_urllib3),
    "google httplib2": Adapter("google-auth-httplib2", "google", google_httplib2),
    "salesforce": Adapter(
        "simple-salesforce", "salesforce", salesforce, refusal=Answer([{"errorCode": "INVALID_SESSION_ID"}], 401)
    ),
    "slack": Adapter(
        "slack_sdk",
        "slack",
        slack,
        refusal=Answer({"ok": False, "error": "token_expired"}),
        denial=Answer({"ok": False, "error": "missing_scope"}),
    ),
    "graph": Adapter("msgraph-sdk", "microsoft", graph),
    "github": Adapter("PyGithub", "github-app", github),
    "boto3": Adapter(
        "boto3", "aws-login", boto3, refusal=Answer(b"<Error><Code>ExpiredToken</Code></Error>", 400), denial=None
    ),
}
