"""Verifies a proof or the pages of an export by docs/spec/proofs.md, and prints the changes.

It shares no code with Sealane. It reads one page from each line, and leaves signatures to OpenSSL.
"""
import base64, hashlib, json, struct, subprocess, sys, tempfile
from datetime import datetime, timedelta, timezone


def sha(*parts):
    return hashlib.sha256(b"".join(parts)).digest()


def node(tag, number, count, *rest):
    return sha(struct.pack("<BQI", tag, number, count), *rest)


def content(value):
    return value.encode() if isinstance(value, str) else base64.b64decode(value["base64"])


def hidden(given):
    if "digest" in given:
        return base64.b64decode(given["digest"])
    salt = base64.b64decode(given["salt"])
    return node(1, 0, 1, salt, content(given["is"])) if "is" in given else node(1, 0, 0, salt)


def cover(known, start, end, hashes):
    """Notes each hash under the leaves that it stands for."""
    for text in hashes:
        size = 1 << ((end - start).bit_length() - 1)
        size = min(size, start & -start or size)
        known[start, start + size] = base64.b64decode(text)
        start += size
    assert start == end


def root(known, start, end):
    if (start, end) in known:
        return known[start, end]
    assert end - start > 1
    middle = start + (1 << ((end - start - 1).bit_length() - 1))
    return sha(root(known, start, middle), root(known, middle, end))


def range_root(given, leaves):
    first = given["first"]
    known = {(at, at + 1): leaf for at, leaf in enumerate(leaves, first)}
    cover(known, 0, first, given["before"])
    cover(known, first + len(leaves), given["count"], given["after"])
    return root(known, 0, given["count"])


def ms(time):
    since = datetime.fromisoformat(time.replace("Z", "+00:00")) - datetime.fromtimestamp(0, timezone.utc)
    return since // timedelta(milliseconds=1)


def commitment(stamp, name):
    changes, maps = stamp["changes"], stamp["maps"]
    leaves = [
        node(2, each["previous"], 0, hidden(each["value"]), content(each["key"]))
        for each in changes["shown"]
    ]
    own = node(3, stamp["previous"], changes["count"], range_root(changes, leaves), name.encode())
    return node(4, ms(stamp["time"]), maps["count"], hidden(stamp["caller"]), range_root(maps, [own]))


def der(tag, body):
    return bytes([tag, len(body)]) + body


def check_signature(page):
    raw = base64.b64decode(page.pop("signature"))
    halves = [int.from_bytes(half, "big") for half in (raw[: len(raw) // 2], raw[len(raw) // 2 :])]
    signature = der(0x30, b"".join(der(2, each.to_bytes(each.bit_length() // 8 + 1, "big")) for each in halves))
    with tempfile.NamedTemporaryFile() as key, tempfile.NamedTemporaryFile() as file:
        for target, data in ((key, base64.b64decode(page["service"])), (file, signature)):
            target.write(data)
            target.flush()
        command = ["openssl", "dgst", f"-sha{len(raw) * 4}", "-keyform", "DER", "-verify", key.name]
        signed = json.dumps(page, separators=(",", ":"), ensure_ascii=False).encode()
        subprocess.run([*command, "-signature", file.name], input=signed, check=True, capture_output=True)


def add_leaf(known, covered, each, digits):
    seqno = int(each["txId"].split(".")[1])
    evidence = f"ce:{each['txId']}:{digits.hex()}".encode()
    claims = base64.b64decode(each["claimsDigest"]) if "claimsDigest" in each else bytes(32)
    leaf = sha(base64.b64decode(each["writeSetDigest"]), sha(evidence), claims)
    cover(known, min(covered, seqno), seqno, each["hashes"])
    assert known.setdefault((seqno, seqno + 1), leaf) == leaf
    return seqno + 1


def lost_times(recoveries, size, expected):
    known, covered, times = {}, 0, []
    for each in recoveries["shown"]:
        before, entry = each["before"], each["entry"]
        digests = map(base64.b64decode, (before["callerDigest"], before["mapsRoot"]))
        covered = add_leaf(known, covered, before, node(4, ms(before["time"]), before["mapCount"], *digests))
        covered = add_leaf(known, covered, entry, commitment(entry["stamp"], "public:sealane.service.former"))
        record = json.loads(content(entry["stamp"]["changes"]["shown"][0]["value"]["is"]))
        assert "cert" in record and record["until"] == covered - 2
        times.append([ms(before["time"]), ms(entry["stamp"]["time"])])
    cover(known, covered, size, recoveries["hashes"])
    assert root(known, 0, size) == expected
    return times


def main(size):
    known, covered, rows = {}, 0, []
    for page in map(json.loads, sys.stdin.buffer):
        check_signature(page)
        for each in page["transactions"]:
            stamp = each["stamp"]
            covered = add_leaf(known, covered, each, commitment(stamp, page["map"]))
            shown = [change for change in stamp["changes"]["shown"] if "salt" in change["value"]]
            rows += [[each["txId"], stamp["caller"].get("is"), one["key"], one["value"].get("is")] for one in shown]
    cover(known, covered, size, page["root"]["hashes"])
    found = {"root": root(known, 0, size).hex(), "rows": rows}
    if page.get("recoveries", {}).get("shown"):
        found["lost"] = lost_times(page["recoveries"], size, root(known, 0, size))
    print(json.dumps(found))


main(int(sys.argv[1]))
