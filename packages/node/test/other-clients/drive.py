"""Drives a service with Python's standard library. Each check that fails ends the program."""
import gzip
import http.client
import json
import socket
import ssl
import sys
import urllib.error
import urllib.request
from decimal import Decimal
from urllib.parse import quote, urlencode, urlsplit

CERTIFICATE, RECORDS, SHOP_CERTIFICATE, SHOP = sys.argv[1:]
ADA = {"x-api-key": "key-of-ada"}


def tls(url):
    return ssl.create_default_context(cafile=CERTIFICATE if url.startswith(RECORDS) else SHOP_CERTIFICATE)


def ask(method, url, body=None, headers=None):
    """Returns status, headers and JSON. A body has the content type of a form, as urllib sends it."""
    data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
    request = urllib.request.Request(url, data, headers or {}, method=method)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls(url)))
    try:
        answer = opener.open(request, timeout=60)
    except urllib.error.HTTPError as error:
        answer = error
    text = answer.read()
    assert answer.headers["cache-control"] == "no-store", answer.headers
    return answer.status, answer.headers, json.loads(text, parse_float=Decimal) if text else None


def same(given, expected):
    assert given == expected, f"{given!r} is not {expected!r}"


def refused(answer, status, words):
    same(answer[0], status)
    assert words in answer[2]["error"]["message"], answer[2]


def record(key):
    return f"{RECORDS}/records/{quote(key, safe='')}"


def keys_and_numbers():
    keys = ["ada@example.org", "orders/2024/17", "Zoë", "+49 30 1234", "2026-01-02T03:04:05Z", "a%2Fb", "東京"]
    for key in keys:
        same(ask("PUT", record(key), {"value": key})[0], 200)
        same(ask("GET", record(key))[2]["value"], key)
    listed, after = [], {}
    while after is not None:
        page = ask("GET", f"{RECORDS}/records?{urlencode({'limit': 1, **after})}")[2]
        listed += [each["key"] for each in page["records"]]
        after = page["next"] and {"after": page["next"]}
    same(listed, sorted(keys, key=str.encode))
    ask("PUT", record("n"), b'{"value": [18446744073709551615, 99999999999999.99, 0.1]}')
    same(ask("GET", record("n"))[2]["value"], [2**64 - 1, Decimal("99999999999999.99"), Decimal("0.1")])
    same(ask("GET", record("n") + "/history")[2]["changes"][0]["value"][0], 2**64 - 1)


def bodies():
    for encoding in ["utf-8-sig", "utf-16"]:
        same(ask("PUT", record(encoding), '{"value": "Zoë"}\r\n'.encode(encoding))[0], 200)
        same(ask("GET", record(encoding))[2]["value"], "Zoë")
    packed = ask("PUT", record("z"), gzip.compress(b'{"value": 1}'), {"content-encoding": "gzip"})
    refused(packed, 415, "compressed")
    same(packed[1]["accept-encoding"], "identity")
    same(ask("PUT", record("once"), {"value": 1}, {"idempotency-key": "k"})[0], 200)
    refused(ask("PUT", record("once"), {"value": 2}, {"idempotency-key": "k"}), 422, "another request")


def conditions():
    url = record("guarded")
    same(ask("PUT", url, {"value": 1}, {"if-none-match": "*"})[0], 200)
    same(ask("PUT", url, {"value": 2}, {"if-none-match": "*"})[0], 412)
    etag = ask("GET", url)[1]["etag"]
    status, headers, body = ask("GET", url, None, {"if-none-match": etag})
    same((status, headers["etag"], headers["content-length"], body), (304, etag, None, None))
    same(ask("PUT", url, {"value": 3}, {"if-match": etag})[0], 200)
    same(ask("PUT", url, {"value": 4}, {"if-match": etag})[0], 412)
    same(ask("DELETE", url, None, {"if-match": etag})[0], 412)
    date = {"if-unmodified-since": "Thu, 01 Jan 2026 00:00:00 GMT"}
    refused(ask("PUT", url, {"value": 5}, date), 400, "if-unmodified-since")
    refused(ask("PUT", url + "?If=absent", {"value": 6}), 400, '"If"')
    same(ask("GET", url)[2]["value"], 3)
    refused(ask("DELETE", f"{SHOP}/carts/a", None, {**ADA, "if-match": '"2.1"'}), 400, "if-match")
    same(ask("GET", f"{SHOP}/search", None, {**ADA, "if-none-match": '"2.1"'})[0], 200)


def queries():
    query = {"owner": "Ada + Lovelace", "tag": ["a b", "c&d"]}
    same(ask("GET", f"{SHOP}/search?{urlencode(query, doseq=True)}", None, ADA)[2], query)
    same(ask("GET", f"{SHOP}/search?tag=a", None, ADA)[2], {"tag": ["a"]})
    refused(ask("GET", f"{SHOP}/search?owner=a&owner=b", None, ADA), 400, '"owner"')
    refused(ask("GET", f"{RECORDS}/records?prefix=a&prefix=b"), 400, "more than once")
    refused(ask("GET", f"{RECORDS}/tx?form=1"), 400, 'no parameter "form"')


def statuses():
    status, headers, _ = ask("GET", f"{SHOP}/search")
    same((status, headers["www-authenticate"]), (401, 'Sealane realm="sealane"'))
    status, headers, _ = ask("POST", record("n"), {})
    same((status, sorted(headers["allow"].split(", "))), (405, ["DELETE", "GET", "HEAD", "PUT"]))
    refused(ask("GET", record("x" * 5000)), 414, "4096")
    refused(ask("GET", record("n"), None, {"cookie": "x" * 20000}), 431, "16 KiB")


def one_connection():
    """A body after HEAD or 204 would be read as the next answer."""
    connection = http.client.HTTPSConnection(urlsplit(SHOP).netloc, context=tls(SHOP), timeout=60)

    def send(method, target):
        connection.request(method, target, headers=ADA)
        answer = connection.getresponse()
        return answer.status, answer.headers, answer.read()

    _, head, nothing = send("HEAD", "/search?owner=a")
    status, headers, body = send("DELETE", "/carts/a")
    same((nothing, status, headers["content-length"], body), (b"", 204, None, b""))
    same(json.loads(send("GET", f"/tx/{headers['sealane-tx-id']}")[2])["txId"], headers["sealane-tx-id"])
    same(len(send("GET", f"{SHOP}/search?owner=a")[2]), int(head["content-length"]))
    same(json.loads(send("GET", "/teams/../carts/a")[2]), {"team": "..", "id": "a"})


def not_http():
    address = urlsplit(SHOP)
    with tls(SHOP).wrap_socket(socket.create_connection((address.hostname, address.port), 60), server_hostname=address.hostname) as line:
        line.sendall(b"GET /a b HTTP/1.1\r\n\r\n")
        answer = http.client.HTTPResponse(line)
        answer.begin()
        same((answer.status, json.loads(answer.read())["error"]["code"]), (400, "malformed"))


for check in [keys_and_numbers, bodies, conditions, queries, statuses, one_connection, not_http]:
    check()
    print(check.__name__)
