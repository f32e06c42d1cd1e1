"""Runs the cases in client/cases, which the clients for Go and TypeScript run too."""

import asyncio
import dataclasses
import itertools
import json
import pprint
import re
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import httpx
import pytest
import requests
from fakes import DEAD_ADDR, DEADLINE
from libraries import LIBRARIES, with_async_httpx
from requests.structures import CaseInsensitiveDict

from grantd import AsyncGrantd, GrantdError, verify_webhook
from grantd._codec import decode, encode_value
from grantd._refusals import verdict_of
from grantd.models import APIErrors

FILES = {
    path.stem: json.loads(path.read_text("utf-8")) for path in sorted(Path(__file__).parents[2].glob("cases/*.json"))
}
ANSWERS = FILES.pop("refusals")["answers"]


@pytest.mark.parametrize("answer", ANSWERS, ids=lambda answer: answer["name"])
def test_refusal(answer):
    rule = None if answer.get("rule") is None else decode(APIErrors, answer["rule"])
    headers = CaseInsensitiveDict(answer.get("headers"))
    verdict = verdict_of(rule, answer["status"], headers, answer.get("body", "").encode())
    assert (verdict == "refused") == answer["refused"]


def combinations(case):
    each = case.get("each", {})
    for values in itertools.product(*each.values()):
        yield pytest.param(case, dict(zip(each, values, strict=True)), id=", ".join([case["name"], *values]))


@pytest.mark.parametrize("send", LIBRARIES)
@pytest.mark.parametrize(
    ("case", "values"), [each for file in FILES.values() for case in file["cases"] for each in combinations(case)]
)
def test_case(dev, tenant, broken_url, monkeypatch, case, values, send):
    runner = Runner(dev, tenant, send, monkeypatch)
    runner.variables |= {"broken_url": broken_url, "dead_url": DEAD_ADDR}
    runner.variables |= runner.substitute(values)
    try:
        for number, step in enumerate(case["steps"], 1):
            print(f"step {number}: {step}")
            runner.run(step)
    finally:
        runner.close()


class Runner:
    """Runs the steps of one case. With httpx's AsyncClient, it also uses AsyncGrantd."""

    def __init__(self, dev, tenant, send, monkeypatch):
        self.dev, self.send, self.monkeypatch = dev, send, monkeypatch
        self.variables = {
            "tenant": tenant,
            "addr": dev.addr,
            "key": dev.key.reveal(),
            "provider_url": dev.provider_url,
            "api_url": dev.api_url,
            "elsewhere_url": dev.provider_url.replace("127.0.0.1", "localhost"),
        }
        self.feed = None
        self.tokens = {}
        self.do_client()

    def close(self):
        if self.feed:
            self.feed.close()
        for outage in ("token", "api", "grantd"):
            self.dev.control("DELETE", f"/outages/{outage}")

    def run(self, step):
        step = self.substitute(step)
        operation = getattr(self, f"do_{step.pop('do')}")
        expect, error, save = step.pop("expect", {}), step.pop("error", None), step.pop("save", {})
        times = step.pop("times", 1)
        with ThreadPoolExecutor(times) as pool:
            outcomes = [pool.submit(operation, **step) for _ in range(times)]
        for outcome in outcomes:
            if error is not None:
                with pytest.raises(GrantdError) as raised:
                    outcome.result()
                assert_matches(error, vars(raised.value))
                continue
            result = to_json(outcome.result())
            assert_matches(expect, result)
            for variable, path in save.items():
                self.variables[variable] = str(at(result, path))

    def substitute(self, value):
        if isinstance(value, dict):
            return {name: self.substitute(item) for name, item in value.items()}
        if isinstance(value, list):
            return [self.substitute(item) for item in value]
        return re.sub(r"\$\{(\w+)\}", lambda m: self.variables[m[1]], value) if isinstance(value, str) else value

    @property
    def grantd(self):
        return self.client if self.send is with_async_httpx else self.client.sync

    def account(self, name, narrowing):
        account = self.grantd.account(name)
        return account.narrow(**narrowing) if narrowing else account

    def do_control(self, path, method="POST", body=None):
        return self.dev.control(method, path, body=body)

    def do_admin(self, path, method="POST", body=None):
        headers = {"Authorization": f"Bearer {self.dev.key.reveal()}"}
        answer = requests.request(method, self.dev.addr + path, json=body, headers=headers, timeout=DEADLINE)
        assert answer.ok, answer.text
        return answer.json() if answer.content else None

    def do_client(self, key=None, addrs=None, timeout=DEADLINE):
        self.settings = {"addr": addrs or self.dev.addr, "key": key or self.dev.key, "timeout": timeout}
        self.client = AsyncGrantd(**self.settings)

    def do_token(self, account, narrowing=None, min_ttl=None, max_age=None):
        if max_age is not None and "max_age" not in self.settings:
            self.settings["max_age"] = max_age
            self.client = AsyncGrantd(**self.settings)
        token = finish(self.account(account, narrowing).token(min_ttl=min_ttl))
        self.tokens[account, str(narrowing), token.generation] = token
        return token

    def do_refused(self, account, generation, narrowing=None):
        token = finish(self.account(account, narrowing).refused(self.tokens[account, str(narrowing), generation]))
        self.tokens[account, str(narrowing), token.generation] = token
        return token

    def do_request(self, account, narrowing=None, **request):
        answer = self.send(self.account(account, narrowing), **request)
        is_json = "json" in answer.headers.get("content-type", "")
        return {"status": answer.status_code, "json": answer.json() if is_json else None}

    def do_proxy(self, account, path, **request):
        return self.do_request(account, url=self.grantd.account(account).proxy_url + path, proxy=True, **request)

    def do_call(self, way, account, deadline=DEADLINE, **request):
        try:
            if way == "token":
                finish(self.account(account, request.get("narrowing")).token(timeout=deadline))
                return {"status": 200}
            result = self.do_request(
                account, url=f"{self.dev.api_url}/things", proxy=way == "proxy", timeout=deadline, **request
            )
        except (TimeoutError, requests.Timeout, httpx.TimeoutException) as error:
            raise GrantdError("deadline", "the timeout has passed") from error
        return result | {"has_body": request.get("body", "") in str(result)}

    def do_suspend(self, seconds):
        wall = time.time
        self.monkeypatch.setattr(time, "time", lambda: wall() + seconds)

    def do_find(self, **query):
        return {"account": finish(self.grantd.find(**query)).name}

    def do_link(self, body):
        return finish(self.grantd.link(**body))

    def do_confirm_link(self, body):
        return finish(self.grantd.confirm_link(**{"user": None, **body}))

    def do_link_result(self, **step):
        return finish(self.grantd.link_result(step["id"]))

    def do_info(self, account):
        finish(self.grantd.account(account).info())

    def do_disconnect(self, account):
        finish(self.grantd.account(account).disconnect())

    def do_delete_user(self, tenant, user):
        finish(self.grantd.request("DELETE", f"/v1/tenants/{tenant}/users/{user}"))

    def do_clear_cache(self, account):
        self.grantd.account(account).clear_cache()

    def do_session(self, body):
        return finish(self.grantd.session(**body))

    def do_mint_key(self, body):
        return finish(self.grantd.mint_key(**body))

    def do_exchange(self, account, body):
        return finish(self.grantd.account(account).exchange(**body))

    def do_follow(self, **filters):
        self.feed = self.client.follow(**filters)

    def do_next(self):
        return finish(asyncio.wait_for(anext(self.feed), DEADLINE))

    def do_event(self, account, **step):
        feed = self.client.events(after="start", account=account, types=[step["type"]])
        try:
            assert finish(asyncio.wait_for(anext(feed), DEADLINE)).type == step["type"]
        finally:
            feed.close()

    def do_verify_webhook(self, body, headers, secrets, now):
        return verify_webhook(body, headers, secrets, now=now)

    def do_verify_provider_webhook(self, integration, headers, body=None, body_hex="", **request):
        raw = bytes.fromhex(body_hex) if body is None else body
        return finish(self.grantd.verify_provider_webhook(integration, raw, headers, **request))

    def do_prints(self, account):
        account = self.grantd.account(account)
        token = finish(account.token())
        things = [token, dataclasses.asdict(token), account, vars(account), self.grantd, vars(self.grantd)]
        text = "".join(f"{thing} {thing!r} {pprint.pformat(thing)}" for thing in things)
        for secret in (token.access_token, token.api_key, self.dev.key):
            assert not secret or secret.reveal() not in text


def finish(result):
    return asyncio.run(result) if asyncio.iscoroutine(result) else result


def to_json(result):
    def encode(value):
        return vars(value) if dataclasses.is_dataclass(value) else encode_value(value)

    return json.loads(json.dumps(result, default=encode))


def at(value, path):
    for name in path.split("."):
        value = value[int(name) if isinstance(value, list) else name]
    return value


def assert_matches(pattern, value):
    if isinstance(pattern, dict):
        for name, member in pattern.items():
            assert_matches(member, value.get(name))
    elif isinstance(pattern, list):
        for member, item in zip(pattern, value, strict=True):
            assert_matches(member, item)
    elif pattern is None:
        assert value in (None, "", [], {}), value  # A model has an empty value for a field that is absent.
    else:
        assert value == pattern
