#!/usr/bin/env python3
"""Checks a proof, a report, a receipt or a checkpoint of a Sealane service, offline.

    python3 verify.py FILE --service-cert service.pem [--policy witnesses.txt] [--list]

This is a second verifier. It shares no code with `sealane verify`, and gives the same result, level
and exit code. It needs Python 3.9 and the package `cryptography`. It opens no connection, and runs
nothing that a file contains. `--help` lists the options.

The comments cite the specifications in docs/spec: P is proofs.md, L is ledger.md, W is
witnesses.md, and A is audit-log.md. The file goes from the small to the large: formats, trees,
signatures, witnesses, pages, kinds of file, and the command. Every check that fails raises `Refused`.
"""
import argparse
import base64
import codecs
import hashlib
import hmac
import io
import json
import os
import re
import signal
import struct
import sys
import tempfile
import unicodedata
from bisect import bisect_left
from datetime import datetime, timedelta, timezone
from types import SimpleNamespace as Record
from urllib.parse import quote, unquote

from cryptography import x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, utils

# The levels say whom the reader still has to trust. The weakest comes first.
LEVELS = {
    "unconfirmed": "Nobody whom you trust vouches for some part of this file.",
    "asserted": "The operators' current key states this. Any copy of their disks can state it too.",
    "recorded": "Every part is in the operators' ledger. They could still keep two ledgers.",
    "witnessed": "Every part is in the one ledger that the witnesses of your policy have signed.",
}
ZEROS = bytes(32)
EPOCH = datetime(1970, 1, 1, tzinfo=timezone.utc)
DAY_MS = 86_400_000
LINE_CHARS_MAX = 2**26  # The longest page has about 24 MiB (P 4).
USER_RECORDS_MAX = 100_000  # They all stay in memory (P 5.8).
NOTICE_DIGESTS_MAX = 2_000_000  # They all stay in memory. A notice itself counts as ten (P 5.12).
LOGS_MAX, LISTED_MAX = 100_000, 10  # So many logs or gaps stay in memory, and so many are named (P 5.11).
DATA_START = "<div hidden><plaintext>"
RECOVERIES_MAP = "public:sealane.service.former"
FACT_NAMES = """map key prefix log table since until at change changes keys events txId origin size root standing
issuedAt began numbering details viewer keyCodecs decoded"""
ROW_NAMES = "time txId caller user key value decoded number state event details"
OTHER_KEY = ("another key has signed it. A restore gives a ledger a new certificate, so add those of other times with "
             "more --service-cert. If members have changed the key of a service, add --with")
USERS_MAP = "public:sealane.gov.users"
# A report begins with the page that a browser runs. These are the SHA-256 of the true ones.
VIEWERS = [
    "97b054d71fae9a129233128bbcc995679f4febd1cd08f881c538e86dc7a9f985",  # 0.3.0
    "b18b862ba2dce23fbd45b0b9f7b4bcf191ebcbe93495483bfaf7fb03949f18c0",  # 0.4.0
    "6fbf2231f4a70bf402c2d2047e69e17105daea2a02b24c068602d87966b10e6c",  # 0.5.0
    "10a16411fae8d36267d65eeecb1edc8d1b68ae02e4f15e104b209c0de669ac96",  # 0.6.0
    "0f7b4602c1431969afc0e87ad7e229d4a4f974672739a4da3d8129d95070dae7",  # this release
]
OTHER_VIEWER = ("its page and script are not those of this release or an earlier one. Somebody has changed them, so do "
                "not open it in a browser. If a later release has written the file, check it with that release")
# This is the white space of JavaScript. Python's own has other characters.
BLANKS = " \t\n\v\f\r\xa0\u1680\u2028\u2029\u202f\u205f\u3000\ufeff" + "".join(map(chr, range(0x2000, 0x200b)))


class Refused(Exception):
    """The file is false or damaged, or it does not meet a demand."""


class Unchecked(Exception):
    """Nothing is known about the file, because a file that the reader has brought is of no use."""


class WrongOptions(Unchecked):
    """An option is missing, or does not fit the kind of the file."""


def need(condition, reason):
    if not condition:
        raise Refused(reason)


def rank(level):
    return list(LEVELS).index(level)


# Formats


def sha(*parts):
    return hashlib.sha256(b"".join(parts)).digest()


def to_base64(data):
    return base64.b64encode(data).decode()


def from_base64(text, size=None):
    data = base64.b64decode(text, validate=True)
    need(to_base64(data) == text and size in (None, len(data)), "a text in base64 is malformed")
    return data


def from_hex(text):
    need(re.fullmatch("[0-9a-f]{64}", text), "a digest in hex is malformed")
    return bytes.fromhex(text)


def iso(ms):
    return (EPOCH + timedelta(milliseconds=ms)).isoformat(timespec="milliseconds")[:-6] + "Z"


def now_ms():
    return (datetime.now(timezone.utc) - EPOCH) // timedelta(milliseconds=1)


def encoding_of(start):
    """Windows may have saved a text as UTF-16."""
    if start[:2] in (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE):
        return "utf-16"
    return "utf-16-be" if start[:1] == b"\0" else "utf-16-le" if start[1:2] == b"\0" else "utf-8-sig"


def unwrap(data):
    """Returns a receipt in COSE as bytes, also if it was saved in base64, and any other file as text."""
    if data[:1] == b"\xd2":
        return data
    given = re.sub(r"(?<![ \t])[ \t]*(\r\n?|\n)", "\n", data.decode(encoding_of(data))).strip(BLANKS)
    is_cose = re.fullmatch(r"0[g-v][A-Za-z0-9+/=\s]+", given)
    return from_base64("".join(given.split())) if is_cose else given + "\n"


def canonical(value, sort_keys=True):
    """This is RFC 8785 for our JSON, whose names are ASCII and whose numbers are whole."""
    return json.dumps(value, sort_keys=sort_keys, separators=(",", ":"), ensure_ascii=False).encode()


# Each of the next functions reads one kind of member, and refuses every other form.


def text(value):
    need(isinstance(value, str), "a member is not a text")
    return value


def number(value):
    need(type(value) is int and 0 <= value < 2**53, "a member is not a whole number")
    return value


def true(value):
    need(value is True, "a flag is not true")
    return value


def digest(value):
    return from_base64(value, 32)


def salt(value):
    return from_base64(value, 16)


def content(value):
    return value.encode() if isinstance(value, str) else read(value, {"base64": from_base64}).base64


def time(value):
    """Returns ms since 1970."""
    ms = (datetime.fromisoformat(value[:-1] + "+00:00") - EPOCH) // timedelta(milliseconds=1)
    need(ms >= 0 and iso(ms) == value, "a time is malformed")
    return ms


def tx_id(value):
    found = re.fullmatch(r"(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)", value)
    need(found and int(found[1]) < 2**31, "a transaction id is malformed")
    return Record(view=number(int(found[1])), seqno=number(int(found[2])), text=value)


def moment(value):
    return time(value) if value.endswith("Z") else tx_id(value)


def read(value, shape):
    """Reads JSON by one of the shapes below. A member with "?" is None if it is missing."""
    if isinstance(shape, list):
        need(isinstance(value, list), "a member is not a list")
        return [read(each, shape[0]) for each in value]
    if not isinstance(shape, dict):
        return shape(value)
    need(isinstance(value, dict), "a member is not an object")
    members, found = {}, 0
    for name, inner in shape.items():
        key = name.rstrip("?")
        if key in value:
            members[key], found = read(value[key], inner), found + 1
        else:
            need(key != name, f"the member {key} is missing")
            members[key] = None
    need(found == len(value), "an object has an unknown member")
    return Record(**members)


def in_order(value, shape):
    """Puts the members into the order of their shape, in which version 1 signs them (P 4)."""
    if isinstance(shape, list):
        return [in_order(each, shape[0]) for each in value]
    if not isinstance(shape, dict):
        return value
    shape = {name.rstrip("?"): inner for name, inner in shape.items()}
    return {key: in_order(value[key], inner) for key, inner in shape.items() if key in value}


def parse_json(line, build=None):
    def whole(digits):  # JSON may spell 1 as 1.0.
        return int(float(digits)) if float(digits).is_integer() else float(digits)

    return json.loads(line, parse_float=whole, object_pairs_hook=build)


def unique_members(pairs):
    """A person reads the first of two members with one name, and a parser keeps the last."""
    need(len(dict(pairs)) == len(pairs), "it has a member twice")
    return dict(pairs)


def key_codec(value):
    need(value in (None, "plain") or form_of(value) == value, "a codec is unknown")
    return value


def event_mark(value):
    need(value in ("appended", "changed"), "the mark of an event is unknown")
    return value


# These are the shapes of P 4.
HIDDEN = {"salt?": salt, "is?": content, "digest?": digest}
RANGE = {"count": number, "first": number, "before": [digest], "after": [digest]}
GAP = {"count": number, "hashes": [digest]}
CHANGE = {"key": content, "value": HIDDEN, "previous": number, "gap?": GAP, "event?": event_mark}
CODECS = {"maps": RANGE, "previous": number, "changes": RANGE, "link": number, "salt": salt, "record": text}
STAMP = {"time": time, "caller": HIDDEN, "maps": RANGE, "previous": number,
         "changes": {**RANGE, "shown": [CHANGE]}, "codecs?": CODECS}
ENTRY = {"txId": tx_id, "hashes": [digest], "writeSetDigest": digest, "claimsDigest?": digest}
TRANSACTION = {**ENTRY, "nonce?": digest, "stamp?": STAMP}
BEFORE = {**ENTRY, "time": time, "callerDigest": digest, "mapCount": number, "mapsRoot": digest}
RECOVERY = {"txId": tx_id, "before?": BEFORE, "entry?": TRANSACTION}
COMMON = {
    "transactions": [TRANSACTION],
    "statement?": {**ENTRY, "time": time, "salt": salt, "text": text},
    "root?": {"hashes": [digest], "receipt": text, "txId?": tx_id},
    "recoveries?": {"shown": [RECOVERY], "hashes": [digest]},
    "keyCodecs?": [key_codec], "issuedAt": time, "last": tx_id, "service?": from_base64, "signature?": from_base64,
}
PAGING = {"cursor?": text, "next?": text}
NOTES = {"began?": time, "after?": BEFORE, "hasNoKeys?": true}
PAGES = {
    "proof": {"format": text, "map": text, "key": content, "at?": moment, **COMMON},
    "export": {"format": text, "map": text, "prefix": content, "since": time, "until": time,
               "hasOlder?": true, **PAGING, **COMMON, **NOTES},
    "state": {"format": text, "map": text, "prefix": content, "at": time, **PAGING, **COMMON, **NOTES},
}
VERSIONS = {"sealane/proof/1": 1, "sealane/proof/2": 2, "sealane/export/1": 1,
            "sealane/export/2": 2, "sealane/state/1": 2,
            "sealane/proof/3": 3, "sealane/export/3": 3, "sealane/state/2": 3,
            "sealane/export/4": 4, "sealane/state/3": 4}


def parse_cbor(data):
    """Reads the part of CBOR (RFC 8949) that receipts use."""
    stream = io.BytesIO(data)

    def take(size):
        taken = stream.read(min(size, len(data)))
        need(len(taken) == size, "a receipt is cut off")
        return taken

    def item():
        major, size = divmod(take(1)[0], 32)
        if major == 7:
            return {20: False, 21: True, 22: None}[size]
        if size >= 24:
            width = {24: 1, 25: 2, 26: 4, 27: 8}[size]
            size = int.from_bytes(take(width), "big")
            need(size >= max(24, 1 << 4 * width), "a number in a receipt is not in its shortest form")
        if major <= 1:
            return size if major == 0 else -1 - size
        if major <= 3:
            return take(size) if major == 2 else take(size).decode()
        if major == 4:
            return [item() for _ in range(size)]
        if major == 5:
            members = dict((item(), item()) for _ in range(size))
            need(len(members) == size, "a receipt repeats a key")
            return members
        return (size, item())

    value = item()
    need(not stream.read(1), "bytes follow a receipt")
    return value


def cbor_bytes(data):
    size = len(data)
    if size < 24:
        return bytes([0x40 + size]) + data
    return (struct.pack("BB", 0x58, size) if size < 256 else struct.pack(">BH", 0x59, size)) + data


# Trees


class Tree:
    """Computes a Merkle root from left to right, and keeps one hash for each level (P 3)."""

    def __init__(self, prefix=b""):
        self.prefix = prefix  # The witnesses' log puts 0x01 before two children (W 1).
        self.size = 0
        self.subtrees = []

    def add(self, hashed, leaves=1):
        self.size += leaves
        while self.subtrees and self.subtrees[-1][1] == leaves:
            hashed, leaves = sha(self.prefix, self.subtrees.pop()[0], hashed), 2 * leaves
        self.subtrees.append((hashed, leaves))

    def take(self, end, hashes_left):
        """Covers the leaves before `end` with as many hashes of an iterator as that needs."""
        need(self.size <= end, "the leaves of a tree are out of order")
        while self.size < end:
            largest = 1 << (end - self.size).bit_length() - 1
            hashed = next(hashes_left, None)
            need(hashed is not None, "a tree lacks a hash")
            self.add(hashed, min(largest, self.size & -self.size or largest))

    def cover(self, end, hashes_given):
        hashes_left = iter(hashes_given)
        self.take(end, hashes_left)
        need(next(hashes_left, None) is None, "a tree has a hash too many")

    def root(self):
        need(self.subtrees, "a tree is empty")
        hashed = self.subtrees[-1][0]
        for left, _ in reversed(self.subtrees[:-1]):
            hashed = sha(self.prefix, left, hashed)
        return hashed


def node(tag, n, count, *rest):
    """The commitment of a transaction is made of these (P 2)."""
    return sha(struct.pack("<BQI", tag, n, count), *rest)


def hidden(given):
    opened = getattr(given, "is")
    if given.digest is not None:
        need(given.salt is None and opened is None, "a value is both hidden and shown")
        return given.digest
    need(given.salt is not None, "a value has no salt")
    return node(1, 0, 0, given.salt) if opened is None else node(1, 0, 1, given.salt, opened)


def range_root(given, leaves):
    """Each of `leaves` is a hash, with the gap before it or None."""
    tree = Tree()
    tree.cover(given.first, given.before)
    for leaf, gap in leaves:
        if gap is not None:
            need(tree.size > given.first, "a gap comes before the first value")
            tree.cover(tree.size + gap.count, gap.hashes)
        tree.add(leaf)
    tree.cover(given.count, given.after)
    return tree.root()


def commitment(transaction, map_name):
    stamp = transaction.stamp
    need((stamp is None) != (transaction.nonce is None), "a transaction needs a stamp or a nonce")
    if stamp is None:
        return transaction.nonce
    changes = stamp.changes
    leaves = [(node(2, c.previous, 0, hidden(c.value), c.key), c.gap) for c in changes.shown]
    own = node(3, stamp.previous, changes.count, range_root(changes, leaves), map_name.encode())
    maps_root = range_root(stamp.maps, [(own, None)])
    head = node(4, stamp.time, stamp.maps.count, hidden(stamp.caller), maps_root)
    if stamp.codecs is not None:
        need(codecs_commitment(stamp, map_name) == head, "its codecs are not those of its change")
    return head


def codecs_commitment(stamp, map_name):
    """The same stamp, opened at the record that names the codecs of the map (P 1.1)."""
    own = stamp.codecs
    record = hidden(Record(salt=own.salt, digest=None, **{"is": own.record.encode()}))
    changes_root = range_root(own.changes, [(node(2, own.link, 0, record, map_name.encode()), None)])
    leaf = node(3, own.previous, own.changes.count, changes_root, b"sealane:codecs")
    return node(4, stamp.time, own.maps.count, hidden(stamp.caller), range_root(own.maps, [(leaf, None)]))


def timed_commitment(entry):
    """This opening shows only the time of an entry (P 5.3)."""
    return node(4, entry.time, entry.mapCount, entry.callerDigest, entry.mapsRoot)


def leaf_of(entry, nonce):
    """The leaf binds the transaction's id and its commitment (L 5, L 6.1)."""
    evidence = f"ce:{entry.txId.text}:{nonce.hex()}".encode()
    return sha(entry.writeSetDigest, sha(evidence), entry.claimsDigest or ZEROS)


def fold(hashed, path):
    """Each step of the path says whether its sibling is on the left (L 9.3)."""
    for is_left, sibling in path:
        need(isinstance(is_left, bool) and len(sibling) == 32, "a step of a path is malformed")
        hashed = sha(sibling, hashed) if is_left else sha(hashed, sibling)
    return hashed


# Signatures and receipts. A key is the bytes of its SubjectPublicKeyInfo.


def key_of(certificate):
    form = serialization.PublicFormat.SubjectPublicKeyInfo
    return certificate.public_key().public_bytes(serialization.Encoding.DER, form)


def id_of(key):
    return sha(key).hex()


def is_signed(key, signature, data, algorithm):
    try:
        serialization.load_der_public_key(key).verify(signature, data, ec.ECDSA(algorithm))
        return True
    except InvalidSignature:
        return False


def check_signature(key, signature, data, what):
    """The signature is r and s, and the curve decides the hash."""
    curve = serialization.load_der_public_key(key).curve.name
    algorithm = {"secp256r1": hashes.SHA256(), "secp384r1": hashes.SHA384()}[curve]
    half = algorithm.digest_size
    r, s = int.from_bytes(signature[:half], "big"), int.from_bytes(signature[half:], "big")
    is_right = is_signed(key, utils.encode_dss_signature(r, s), data, algorithm)
    need(len(signature) == 2 * half and is_right, f"the signature of {what} is wrong")


def read_cose(data):
    """Reads a receipt or a consistency receipt (L 7.3, 9.4, 9.5). `check_cose` must follow."""
    tag, (protected, unprotected, payload, signature) = parse_cbor(data)
    header, proofs = parse_cbor(protected), unprotected[396]
    need(tag == 18 and payload is None and set(unprotected) == {396}, "a receipt is malformed")
    need(set(header) == {1, 4, 395, 15, "ccf.v1"} and header[395] == 2, "a receipt has another header")
    need(set(header[15]) == {1, 2, 6} and set(header["ccf.v1"]) == {"txid"}, "a receipt has another header")
    need(-2 in proofs or len(proofs[-1]) == 1, "a receipt has a proof too many")
    need(proofs and set(proofs) <= {-1, -2} and all(proofs.values()), "a receipt has no proof")
    need(header[1] == {64: -7, 96: -35}[len(signature)], "a receipt names another algorithm")
    receipt = Record(signer=header[4].decode(), rootTxId=tx_id(header["ccf.v1"]["txid"]), txId=None,
                     leaf=None, older=[], protected=protected, signature=signature, signedAt=1000 * header[15][6])
    roots = set()
    for proof in map(parse_cbor, proofs.get(-1, [])):
        write_set, evidence, claims = proof[1]
        need(set(proof) == {1, 2} and len(write_set) == len(claims) == 32 and proof[2], "a leaf is malformed")
        receipt.leaf, receipt.txId = sha(write_set, sha(evidence.encode()), claims), named_in(evidence)
        roots.add(fold(receipt.leaf, proof[2]))
    for proof in map(parse_cbor, proofs.get(-2, [])):
        anchor, path = proof[1], proof[2]
        need(set(proof) == {1, 2} and len(anchor) == 32 and not path[0][0], "a path is malformed")
        receipt.older.append(fold(anchor, [step for step in path if step[0]]))
        roots.add(fold(anchor, path))
    need(len(roots) == 1, "the proofs of a receipt lead to different roots")
    named, signed = receipt.txId, receipt.rootTxId
    is_in_order = named is None or (named.seqno < signed.seqno and named.view <= signed.view)
    need(is_in_order, "the signature is older than the transaction")
    receipt.root = roots.pop()
    return receipt


def check_cose(receipt, key):
    need(receipt.signer == id_of(key), "another service has signed a receipt")
    signed = b"\x84\x6aSignature1" + cbor_bytes(receipt.protected) + b"\x40" + cbor_bytes(receipt.root)
    check_signature(key, receipt.signature, signed, "a receipt")


def named_in(evidence):
    found = re.fullmatch(r"ce:([0-9]+\.[0-9]+):[0-9a-f]{64}", evidence)
    need(found, "the commit evidence is malformed")
    return tx_id(found[1])


def is_authority(certificate):
    values = [each.value for each in certificate.extensions]
    return any(isinstance(each, x509.BasicConstraints) and each.ca for each in values)


def has_issued(key, certificate):
    algorithm = certificate.signature_hash_algorithm
    return is_signed(key, certificate.signature, certificate.tbs_certificate_bytes, algorithm)


RECEIPT = {
    "signature": from_base64, "proof": [{"left?": from_hex, "right?": from_hex}], "node_id": text, "cert": text,
    "leaf_components?": {"write_set_digest": from_hex, "commit_evidence": text, "claims_digest?": from_hex},
    "leaf?": from_hex, "service_endorsements?": [text], "is_signature_transaction?": json.dumps,
}


def check_json_receipt(given, trust):
    """Returns the receipt's facts with its standing (L 9.1, 9.3)."""
    given = read(given, RECEIPT)
    parts, leaf, named = given.leaf_components, given.leaf, None
    need((parts is None) != (leaf is None), "a receipt needs a leaf or its parts")
    need(given.is_signature_transaction in (None, json.dumps(not given.proof)), "a flag contradicts the path")
    if parts is not None:
        need(given.proof, "a path has no steps")
        leaf = sha(parts.write_set_digest, sha(parts.commit_evidence.encode()), parts.claims_digest or b"")
        named = named_in(parts.commit_evidence)
    need(all((step.left is None) != (step.right is None) for step in given.proof), "a path is malformed")
    root = fold(leaf, [(step.right is None, step.left or step.right) for step in given.proof])
    pems = [given.cert, *(given.service_endorsements or [])]
    form = r"-----BEGIN CERTIFICATE-----(\r?\n)(\S{64}\1)*\S{1,64}\1-----END CERTIFICATE-----\1?\0?"
    need(all(re.fullmatch(form, pem) for pem in pems), "a certificate is not valid PEM")
    certificates = [x509.load_pem_x509_certificate(pem.encode()) for pem in pems]
    keys = [key_of(each) for each in certificates]
    as_digest = utils.Prehashed(hashes.SHA256())
    is_right = is_signed(keys[0], given.signature, root, as_digest)
    need(is_right, "the signature of the receipt is wrong")
    need(given.node_id == id_of(keys[0]), "the receipt names another node")
    roles = [is_authority(each) for each in certificates]
    need(not roles[0] and all(roles[1:]), "a certificate was issued for another purpose")

    # The receipt rests on each key that endorses another, up to one that the reader knows.
    is_chain = all(map(has_issued, keys[1:], certificates))
    known = [key for key in trust.known_keys() if is_chain and has_issued(key, certificates[-1])]
    signers = [id_of(key) for key in known and [*keys[1:], known[0]]]
    standing = trust.standing(signers if trust.confirmed_roots is None else [], root, named)
    return Record(root=root, leaf=leaf, txId=named, older=[], standing=standing)


class Trust:
    """What the reader has brought: the keys that they trust, and what those have signed (L 9.6)."""

    def __init__(self, files):
        self.keys, self.names = {}, {}
        for name, keys in files.items():
            for number, key in enumerate(keys, 1):
                self.keys[id_of(key)] = key
                self.names.setdefault(id_of(key), name if len(keys) == 1 else f"number {number} of {len(keys)} in {name}")
        self.confirmed_roots = None
        self.former = None
        self.signer = None

    def current_key(self, key_id):
        need(key_id in self.keys, OTHER_KEY)
        self.signer = key_id
        return self.keys[key_id]

    def add_consistency_receipt(self, data):
        receipt = read_cose(data)
        need(receipt.older, "the file of --with is not a consistency receipt")
        check_cose(receipt, self.current_key(receipt.signer))
        self.confirmed_roots = [receipt.root, *receipt.older]

    def add_identities(self, given):
        identity = {"id": text, "last": tx_id, "endedBy": text, "key?": from_base64}
        shape = {"format": text, "service": text, "former": [identity], "signature": from_base64}
        found = read(given, shape)
        need(found.format == "sealane/identities/1", "the file of --with is not a chain of identities")
        need(all(each.endedBy in ("recovery", "new-key") for each in found.former), "an identity has an unknown end")
        lines = [f"{each.id} {each.last.text} {each.endedBy}" for each in found.former]
        signed = "\n".join([found.format, found.service, *lines, ""]).encode()
        check_signature(self.current_key(found.service), found.signature, signed, "the chain of identities")
        need(all(id_of(each.key) == each.id for each in found.former if each.key), "a key has another id")
        self.former = found.former

    def used(self):
        """Says which of the reader's certificates the file rests on."""
        if len(self.keys) == 1:
            return {"fingerprint": next(iter(self.keys))}
        return {"fingerprint": self.signer, "certificate": self.names.get(self.signer)}

    def known_keys(self):
        return [*self.keys.values(), *(each.key for each in self.former or [] if each.key)]

    def standing(self, signers, root, transaction):
        """`signers` has the ids of the service keys on which a file rests."""
        is_confirmed = self.confirmed_roots is not None
        need(not is_confirmed or root in self.confirmed_roots, "the consistency receipt is for another root")
        is_endorsed = any(each in self.keys for each in signers)
        self.signer = next((each for each in reversed(signers) if each in self.keys), self.signer)
        if is_endorsed and len(signers) == 1:
            return "current"
        if is_confirmed:
            is_known = self.former is None or {each.id for each in self.former}.issuperset(signers)
            need(is_known, "a key that the service never had has signed it")
            return "confirmed"
        oldest = next((each for each in self.former or [] if each.id in signers), None)
        need(oldest or is_endorsed, OTHER_KEY)
        if oldest and transaction:
            is_in_time = transaction.view <= oldest.last.view and transaction.seqno <= oldest.last.seqno
            need(is_in_time, "a former key has signed a transaction after its end")
        return "former"


def check_receipt(given, trust):
    """Checks a receipt in JSON or in COSE, or a consistency receipt."""
    if isinstance(given, str):
        return check_json_receipt(parse_json(given, unique_members), trust)
    receipt = read_cose(given)
    key = next((key for key in trust.known_keys() if id_of(key) == receipt.signer), None)
    if key is not None:
        check_cose(receipt, key)
    signers = [receipt.signer] if key and trust.confirmed_roots is None else []
    receipt.standing = trust.standing(signers, receipt.root, receipt.rootTxId)
    return receipt


# Witnesses


def read_note_key(given, kind):
    name, key_id, encoded = given.split("+", 2)
    data = from_base64(encoded, 33)
    need(data[0] == kind and sha(name.encode(), b"\n", data)[:4].hex() == key_id, "a key is malformed")
    return Record(name=name, id=bytes.fromhex(key_id), public=data[1:])


def is_unsupported_key(given):
    """A key of another algorithm, such as ML-DSA, never counts as a signer (W 7)."""
    found = re.fullmatch(r"[^+]+\+[0-9a-f]{8}\+([A-Za-z0-9+/]{4,}={0,2})", given)
    return bool(found) and len(found[1]) % 4 == 0 and from_base64(found[1][:4])[0] not in (1, 4)


def read_policy(given):
    """A group is the number of members that it needs, and their names (W 7)."""
    policy = Record(logs=[], witnesses={}, unsupported=[], groups={}, quorum=None)
    members = []
    lines = [line.strip(BLANKS) for line in given.split("\n")]
    for kind, *words in (re.split("[ \t]+", line) for line in lines if line[:1] not in ("", "#")):
        if (kind, len(words)) == ("log", 2) or (kind, len(words)) == ("witness", 3) and not is_unsupported_key(words[1]):
            need(re.fullmatch("https?://[^/@?#]+(/[^?#]*)?", words[-1]), "an address is malformed")
        names = {*policy.witnesses, *policy.unsupported, *policy.groups}
        if kind == "log" and len(words) in (1, 2):
            if not is_unsupported_key(words[0]):
                policy.logs.append(read_note_key(words[0], 1))
        elif kind == "witness" and len(words) in (2, 3) and words[0] not in {*names, "none"}:
            if is_unsupported_key(words[1]):
                policy.unsupported.append(words[0])
            else:
                policy.witnesses[words[0]] = read_note_key(words[1], 4)
        elif kind == "group" and words[0] not in {*names, "none"} and names.issuperset(words[2:]):
            need(re.fullmatch("all|any|[1-9][0-9]*", words[1]), "the number of a group is malformed")
            count = int({"all": len(words[2:]), "any": 1}.get(words[1], words[1]))
            need(1 <= count <= len(words[2:]), "a group needs an impossible number of members")
            policy.groups[words[0]] = (count, words[2:])
            members += words[2:]
        else:
            is_quorum = kind == "quorum" and policy.quorum is None and len(words) == 1
            need(is_quorum and words[0] in {*names, "none"}, f"a line with {kind} is malformed")
            policy.quorum = words[0]
    keys = [each.public for each in [*policy.logs, *policy.witnesses.values()]]
    need(len(set(keys)) == len(keys) and len(set(members)) == len(members), "a key or member is repeated")
    need(policy.quorum, "it has no quorum")
    return policy


class Checkpoint:
    """The size and the root of the witnesses' log, with signatures (W 2, W 3)."""

    def __init__(self, note):
        body, _, lines = note.rpartition("\n\n")
        need(note.endswith("\n") and not re.search("[\0-\t\v-\x1f]", note), "a checkpoint is malformed")
        self.text = body + "\n"
        need(all(body.split("\n")), "a checkpoint has an empty line")
        self.origin, size, root = body.split("\n")[:3]
        need(re.fullmatch("0|[1-9][0-9]*", size), "the size of a checkpoint is malformed")
        self.size, self.root = number(int(size)), digest(root)
        self.signatures, self.may_end_early = [], False
        for dash, name, encoded in (line.split(" ") for line in dict.fromkeys(lines[:-1].split("\n"))):
            need(dash == "\u2014" and len(self.signatures) < 100, "a checkpoint is malformed")
            is_signature = re.fullmatch(f"[^+\x7f-\x9f{BLANKS}]+", name) and len(from_base64(encoded)) > 4
            need(is_signature, "a line at the end of a checkpoint is not a signature")
            self.signatures.append((name, from_base64(encoded)))

    def is_signed_by(self, key, is_witness):
        own = [data[4:] for name, data in self.signatures if (name, data[:4]) == (key.name, key.id)]
        for signature in own:
            signed = self.text
            if is_witness:
                seconds, signature = int.from_bytes(signature[:8], "big"), signature[8:]
                need(seconds > 0, "a cosignature has no time")
                signed = f"cosignature/v1\ntime {seconds}\n{signed}"
            try:
                ed25519.Ed25519PublicKey.from_public_bytes(key.public).verify(signature, signed.encode())
            except InvalidSignature:
                raise Refused(f"the signature of {key.name} on the checkpoint is wrong") from None
        return bool(own)

    def check_quorum(self, policy):
        """Returns whether witnesses have signed. With `quorum none`, only the log has (W 8)."""
        logs = [key for key in policy.logs if key.name == self.origin]
        need(logs, "the policy does not name the log of the checkpoint")
        need(any([self.is_signed_by(key, False) for key in logs]), "the log has not signed the checkpoint")
        signed = {name for name, key in policy.witnesses.items() if self.is_signed_by(key, True)}
        for name, (count, members) in policy.groups.items():
            if len(signed.intersection(members)) >= count:
                signed.add(name)
        uncounted = "".join(f". The key of {name} is not Ed25519, so it does not count" for name in policy.unsupported)
        need(policy.quorum in {*signed, "none"}, f"too few witnesses have signed the checkpoint{uncounted}")
        return policy.quorum != "none"

    def check_path(self, leaves, path):
        """The path covers all entries of the log except these leaves, which are by seqno (P 10)."""
        tree, hashes_left = Tree(b"\1"), iter(read(path, [digest]))
        for seqno in sorted(each for each in leaves if each < self.size or not self.may_end_early):
            tree.take(seqno, hashes_left)
            tree.add(sha(b"\0", leaves[seqno]))
        tree.cover(self.size, hashes_left)
        need(tree.root() == self.root, "the checkpoint does not contain the entries of the file")

    def check_inclusion(self, index, leaf, siblings):
        """This is the inclusion proof of RFC 6962, from the entry upwards (W 1)."""
        need(index < self.size, "the checkpoint ends before the transaction")
        hashed, last, siblings = sha(b"\0", leaf), self.size - 1, list(siblings)
        while last > 0:
            if index % 2 == 1:
                hashed = sha(b"\1", siblings.pop(0), hashed)
            elif index < last:
                hashed = sha(b"\1", hashed, siblings.pop(0))
            index, last = index // 2, last // 2
        need(not siblings and hashed == self.root, "the checkpoint does not contain the transaction")


# Pages


class Pages:
    """Checks what proofs, exports and states have in common: signatures, leaves and the root."""

    def __init__(self, kind, trust, checkpoint):
        """Erasures and callers have no `trust`, because `side_level` compares their key with the file's."""
        self.kind, self.trust, self.checkpoint = kind, trust, checkpoint
        self.tree = Tree()
        self.first = self.page = self.newest = self.leaves = None
        self.numbers, self.is_done = Numbers(), False

    def open(self, given, path):
        """Returns the page. What it shows counts only when the last page has been accepted."""
        version = VERSIONS.get(given["format"])
        need(version and given["format"].split("/")[1] == self.kind, f"a page is not of this {self.kind}")
        page, before = read(given, PAGES[self.kind]), self.page
        self.page, self.first, self.leaves = page, self.first or page, {}
        page.version, has_notes = version, any(name[:-1] in given for name in NOTES)
        if version == 4:
            need(page.root or not (has_notes or "keyCodecs" in given), "only the last page may have notes")
        else:
            need((version == 3) == ("keyCodecs" in given) and not has_notes, "a member does not fit the version")
        self.check_signature(given, version)
        if self.kind != "proof":
            need(not self.is_done and page.cursor == (before and before.next), "a page is missing or repeated")
            need((page.next is None) != (page.root is None), "a page needs a root or a next page")
            for name in ("map", "prefix", "since", "until", "at", "hasOlder", "service"):
                need(getattr(page, name, None) == getattr(self.first, name, None), f"the pages differ in {name}")
        for each in page.transactions:
            self.add_transaction(each)
        if page.root is None:
            need(self.kind != "proof" and not page.statement and not page.recoveries, "the root is missing")
        else:
            is_newer = page.statement or page.recoveries or page.root.txId
            need(version > 1 or not is_newer, "a member does not fit the version")
            self.close()
        if self.checkpoint is not None:
            self.checkpoint.check_path(self.leaves, path)
        return page

    def check_signature(self, given, version):
        page = self.page
        if page.service is None and page.signature is None and version > 1 and self.trust:
            return  # An unsigned page is nobody's word (P 5.4).
        need(page.service and page.signature, "a page lacks its signature")
        rest = {name: value for name, value in given.items() if name != "signature"}
        signed = canonical(rest) if version > 1 else canonical(in_order(rest, PAGES[self.kind]), False)
        check_signature(page.service, page.signature, signed, "a page")

    def add_leaf(self, tree, entry, nonce):
        leaf, is_known = leaf_of(entry, nonce), entry.txId.seqno in self.leaves
        need(self.leaves.setdefault(entry.txId.seqno, leaf) == leaf, "two transactions have one seqno")
        if is_known and entry.txId.seqno == tree.size - 1 and not entry.hashes:
            return  # The entry of one recovery is also the last one before the next.
        tree.cover(entry.txId.seqno, entry.hashes)
        tree.add(leaf)

    def add_transaction(self, transaction):
        nonce, seqno = commitment(transaction, self.page.map), transaction.txId.seqno
        shown = transaction.stamp.changes.shown if transaction.stamp else []
        need(self.kind == "state" or not any(each.gap for each in shown), "only a state may have a gap")
        need(self.page.version == 4 or not any(each.event for each in shown), "a member does not fit the version")
        transaction.is_repeated = seqno == self.tree.size - 1
        if transaction.is_repeated:
            need(leaf_of(transaction, nonce) == self.newest and not transaction.hashes, "a transaction differs")
            self.leaves[seqno] = self.newest
        else:
            self.add_leaf(self.tree, transaction, nonce)
            self.newest = self.leaves[seqno]

    def close(self):
        page, statement, after = self.page, self.page.statement, getattr(self.page, "after", None)
        if after is not None:
            end = page.at + 1 if self.kind == "state" else page.until
            need(after.time >= end, "it dates an entry before its end")
            self.add_leaf(self.tree, after, timed_commitment(after))
        if statement is not None:
            caller = b"statement\t" + sha(statement.text.encode()).hex().encode()
            nonce = node(4, statement.time, 0, node(1, 0, 1, statement.salt, caller), ZEROS)
            self.add_leaf(self.tree, statement, nonce)
        if page.service is None:
            receipt = check_receipt(unwrap(page.root.receipt.encode()), self.trust)
            need(receipt.txId and page.root.txId, "an unsigned page does not name its transactions")
            need(receipt.txId.seqno < page.root.txId.seqno, "the root is before its receipt")
            self.standing, size = receipt.standing, page.root.txId.seqno
        else:
            receipt = read_cose(from_base64(page.root.receipt))
            page.signedAt = receipt.signedAt
            need(receipt.older and page.root.txId is None, "the root has no consistency receipt")
            check_cose(receipt, page.service)
            self.standing = self.trust and self.trust.standing([receipt.signer], receipt.root, receipt.rootTxId)
            size = receipt.rootTxId.seqno
        need(size <= page.last.seqno, "the root is newer than the last commit")
        self.tree.cover(size, page.root.hashes)
        need(self.tree.root() == receipt.root, "the transactions do not lead to the signed root")
        self.recoveries = self.open_recoveries(size, receipt.root) if page.recoveries else []
        self.is_done = True

    def open_recoveries(self, size, root):
        """The recoveries are a second list of leaves under the same root (P 5.3)."""
        tree, found = Tree(), []
        for each in self.page.recoveries.shown:
            before, entry = each.before, each.entry
            need(not found or found[-1].txId.seqno < each.txId.seqno, "the recoveries are out of order")
            need(entry or not before, "a recovery lacks its entry")
            if before is not None:
                self.add_leaf(tree, before, timed_commitment(before))
            if entry is not None:
                self.add_leaf(tree, entry, commitment(entry, RECOVERIES_MAP))
                (change,) = entry.stamp.changes.shown
                need(change.event is None, "a recovery has the mark of an event")
                record = parse_json(opened(change.value))
                is_recovery = isinstance(record.get("cert"), str) and record["until"] == each.txId.seqno - 1
                need(is_recovery and entry.txId == each.txId, "an entry is not that of a recovery")
            found.append(Record(txId=each.txId, start=before and before.time, end=entry and entry.stamp.time))
        if tree.size > 0:
            tree.cover(size, self.page.recoveries.hashes)
        is_empty = tree.size == 0 and not self.page.recoveries.hashes
        need(is_empty or tree.root() == root, "the recoveries do not lead to the signed root")
        return found

    def check_statement(self, kind, **facts):
        """The ledger must hold exactly the statement that the file's facts give (P 5.6)."""
        statement = self.page.statement
        expected = {
            "format": "sealane/statement/1", "type": kind, "map": self.page.map,
            "salt": to_base64(salt(parse_json(statement.text)["salt"])),
            "recoveries": [each.txId.seqno for each in self.recoveries], **facts,
        }
        if self.page.keyCodecs is not None:
            expected.update(format="sealane/statement/2", keyCodecs=self.page.keyCodecs)
        need(canonical(expected) == statement.text.encode(), "the ledger holds another statement")
        if "until" in facts:
            need(statement.time >= time(facts["until"]), "the statement is older than its subject")
        else:
            need(statement.txId.seqno > tx_id(facts["at"]).seqno, "the statement is older than its subject")

    def facts(self, is_linked, has_one_view, **own):
        """Links show that no change is missing, and views that no recovery lies between (P 5)."""
        need(self.is_done, "the last page is missing")
        page = self.page
        if self.kind != "proof":
            notes = {"began": page.began, "hasNoKeys": page.hasNoKeys, "numbering": self.numbers.facts(page)}
            own.update({name: value for name, value in notes.items() if value is not None})
        return Record(
            map=page.map, service=page.service, standing=self.standing, issuedAt=page.issuedAt,
            signedAt=getattr(page, "signedAt", page.issuedAt), keyCodecs=page.keyCodecs,
            recoveries=self.recoveries, lacks_no_change=bool(page.statement or is_linked),
            is_self_contained=bool(page.statement or (is_linked and has_one_view and not self.recoveries)),
            **own,
        )


class Numbers:
    """Follows the numbers of each log. It keeps them as runs that ascend and do not touch (P 5.11)."""

    def __init__(self):
        self.logs, self.faults, self.gaps, self.is_marked = {}, [], 0, True
        self.counts = {"events": 0, "faultCount": 0, "lookalikes": 0, "unfollowed": 0, "afterRestore": 0}

    def add(self, page, rows):
        self.is_marked = self.is_marked and page.version == 4
        for row in rows:
            found = page.map == "records" and re.fullmatch(rb"(|.*/)([0-9]{10})(-[0-9a-f]{8})?", row.key, re.S)
            mark = getattr(row, "event", None)
            need(found or not mark, "it marks a key that no event can have")
            if not found or not (mark or found[2].startswith(b"0")):
                continue
            log, index = found[1].decode(errors="replace"), int(found[2])
            if page.version == 4 and not mark:
                self.counts["lookalikes"] += 1
            elif row.value is None:
                self.blame("removed", log, index)
            else:
                if mark == "changed":
                    self.blame("changed", log, index)
                if mark != "changed" or hasattr(page, "at"):  # A state does not show the first value.
                    self.follow(log, index)
                    self.counts["afterRestore"] += bool(found[3])

    def blame(self, kind, log, index):
        self.counts["faultCount"] += 1
        if len(self.faults) < LISTED_MAX:
            self.faults.append({"type": kind, "log": log, "first": index, "last": index})

    def follow(self, log, index):
        self.counts["events"] += 1
        runs = self.logs.get(log, [])
        at = bisect_left(runs, (index + 1,))
        start = at - 1 if at > 0 and runs[at - 1][1] >= index - 1 else at
        end = at + 1 if at < len(runs) and runs[at][0] == index + 1 else at
        if start < at and runs[start][1] >= index:
            self.blame("repeated", log, index)
        elif start == end and (self.gaps if runs else len(self.logs)) >= LOGS_MAX:
            self.counts["unfollowed"] += 1
        else:
            self.gaps += 1 - (end - start) if runs else 0
            runs[start:end] = [(runs[start][0] if start < at else index, runs[at][1] if end > at else index)]
            self.logs[log] = runs

    def facts(self, page):
        if not any(self.counts.values()):
            return None
        has_start = hasattr(page, "at") or (page.since <= (page.began or 0) and not page.hasOlder)
        gaps, ranges, prefix = [], [], widened(page.prefix)
        for log, runs in self.logs.items():
            ranges.append({"log": log, "first": runs[0][0], "last": runs[-1][1]})
            start = 1 if has_start and log.startswith(prefix) else runs[0][0]
            for expected, (first, _) in zip([start, *(last + 1 for _, last in runs)], runs):
                if expected < first:
                    gaps.append({"type": "missing", "log": log, "first": expected, "last": first - 1})
        return {"isMarked": self.is_marked, **self.counts, "logs": len(self.logs), "ranges": ranges[:LISTED_MAX],
                "faults": (gaps + self.faults)[:LISTED_MAX], "faultCount": self.counts["faultCount"] + len(gaps)}


def opened(given):
    """Returns the value or the caller, or None for a removal or for no caller."""
    need(given.digest is None, "a value or a caller is hidden")
    return getattr(given, "is")


def row_of(transaction, change):
    stamp = transaction.stamp
    caller = opened(stamp.caller)
    row = Record(txId=transaction.txId, time=stamp.time, caller=None if caller is None else caller.decode(),
                 key=change.key, value=opened(change.value), codec=unnamed_codec(change.key))
    if change.event is not None:
        row.event = change.event
    if stamp.codecs is not None:
        record = attempt(lambda: dict(json.loads(stamp.codecs.record))) or {}
        row.codec = form_of(record.get("removed" if row.value is None else "key"))
        row.decoded = {"key": decoded(row.key, row.codec)}
        if row.value is not None:
            row.decoded["value"] = decoded(row.value, form_of(record.get("value")))
            if (row.codec, record.get("value")) == ("text", "json"):
                row.codec = "plain"
    return row


def encloses(before, after):
    """No recovery lies between two transactions of one view, or before one of view 2 (P 5.3)."""
    return after is not None and after.txId.view == (before.txId.view if before else 2)


def check_proof(given, trust, checkpoint, path):
    """A proof shows the last change of a key up to a moment, and perhaps the next one (P 5.1)."""
    pages = Pages("proof", trust, checkpoint)
    page = pages.open(given, path)
    at, change, later = page.at, None, None
    for each in page.transactions:
        shown = each.stamp and [one.key for one in each.stamp.changes.shown]
        need(shown in (None, [page.key]), "a transaction does not show the key")
        if isinstance(at, int):
            is_later = each.stamp is not None and each.stamp.time > at
        else:
            is_later = at is not None and each.txId.seqno > at.seqno
        need(later is None and (is_later or change is None), "the proof has a transaction too many")
        change, later = (change, each) if is_later else (each, None)
    row = change and change.stamp and row_of(change, change.stamp.changes.shown[0])
    is_exact = isinstance(at, Record) and change is not None and change.txId.seqno == at.seqno
    if isinstance(at, Record):
        after = change if is_exact else later
        is_possible = (change.txId.view if change else 0) <= at.view <= (after.txId if after else at).view
        need(is_possible, "the moment is not a transaction of this ledger")
    is_linked = is_exact
    if later is not None and later.stamp is not None:
        link = later.stamp.changes.shown[0].previous
        is_linked = is_exact or (change is not None and link == change.txId.seqno)
        need(not row or row.value is None or link == change.txId.seqno, "the next change names another one")
    if page.statement is not None:
        if isinstance(at, Record):
            end = {"at": at.text}
        else:
            end = {"until": iso(page.issuedAt if at is None else at + 1)}
        pages.check_statement("key", key=to_base64(page.key), change=change.txId.seqno if change else 0, **end)
    return pages.facts(is_linked, is_exact or encloses(change, later), kind="proof", key=page.key, at=at,
                       following=later and later.txId,
                       row=row, has_older=change is not None and row is None, is_over=True)


class Export(Pages):
    """An export shows all changes of a map in a period (P 5.2)."""

    def __init__(self, trust, checkpoint):
        super().__init__("export", trust, checkpoint)
        self.before = self.after = self.previous = self.last_key = None
        self.changes = self.shown_end = 0

    def add(self, given, path):
        page, rows = self.open(given, path), []
        for each in page.transactions:
            stamp = each.stamp
            need(stamp, "a transaction has no stamp")
            if not each.is_repeated:
                self.begin(each)
            is_inside = page.since <= stamp.time < page.until
            need(is_inside == bool(stamp.changes.shown), "a transaction does not fit the period")
            rows += self.rows_of(each)
            if stamp.time < page.since:
                self.before = each
            if stamp.time >= page.until:
                self.after = each
            self.previous = each
        if self.is_done:
            self.check_whole()
        self.numbers.add(page, rows)
        self.changes += len(rows)
        return rows

    def begin(self, transaction):
        previous, stamp = self.previous, transaction.stamp
        self.check_whole()
        if previous is not None:
            need(previous.stamp.time <= stamp.time, "the times decrease")
            need(self.page.prefix or stamp.previous == previous.txId.seqno, "a transaction is missing")
        self.last_key, self.shown_end = None, 0

    def check_whole(self):
        """Without a prefix, the previous transaction must have shown all its changes."""
        if self.last_key is not None and not self.page.prefix:
            need(self.shown_end == self.previous.stamp.changes.count, "a change is missing")

    def rows_of(self, transaction):
        changes = transaction.stamp.changes
        may_skip = self.page.prefix and not transaction.is_repeated
        need(may_skip or changes.first == self.shown_end, "a change is missing or repeated")
        self.shown_end = changes.first + len(changes.shown) if changes.shown else changes.count
        for change in changes.shown:
            is_next = self.last_key is None or self.last_key < change.key
            need(is_next and change.key.startswith(self.page.prefix), "a key is out of place")
            self.last_key = change.key
        return [row_of(transaction, change) for change in changes.shown]

    def end(self):
        need(self.is_done, "the last page is missing")
        page, has_older = self.page, bool(self.page.hasOlder)
        if page.statement is not None:
            self.check_statement("period", prefix=to_base64(page.prefix), since=iso(page.since),
                                 until=iso(page.until), changes=self.changes, hasOlder=has_older)
        # A link of 0 proves nothing, so a transaction with a stamp must show the start.
        is_linked = bool(not page.prefix and self.before and self.after)
        is_over = bool(self.after or page.statement or page.until <= page.issuedAt)
        return self.facts(is_linked, encloses(self.before, self.after), kind="audit-file", prefix=page.prefix,
                          since=page.since, until=page.until, changes=self.changes, has_older=has_older,
                          is_over=is_over)


class State(Pages):
    """A state shows the value of each key at a time. The ledger holds their digest (P 5.7)."""

    def __init__(self, trust, checkpoint):
        super().__init__("state", trust, checkpoint)
        self.keys, self.digest, self.place = 0, ZEROS, (0, b"")

    def add(self, given, path):
        page, rows = self.open(given, path), []
        for each in page.transactions:
            need(each.stamp and each.stamp.time <= page.at, "a transaction is after the time of the state")
            need(each.stamp.changes.shown, "a transaction shows no value")
            rows += [row_of(each, change) for change in each.stamp.changes.shown]
        for row in rows:
            place = (row.txId.seqno, row.key)
            need(self.place < place and row.key.startswith(page.prefix), "a key is out of place")
            need(row.value is not None, "a state shows a removal")
            self.place, self.keys = place, self.keys + 1
            self.digest = sha(self.digest, struct.pack("<Q", row.txId.seqno), row.key)
        self.numbers.add(page, rows)
        return rows

    def end(self):
        page = self.page
        need(self.is_done and page.statement, "the last page or its statement is missing")
        older = number(parse_json(page.statement.text)["older"])
        self.check_statement("state", prefix=to_base64(page.prefix), until=iso(page.at + 1), keys=self.keys,
                             older=older, digest=to_base64(self.digest))
        return self.facts(False, False, kind="state-file", prefix=page.prefix, at=page.at, keys=self.keys,
                          has_older=older > 0, is_over=True,
                          may_omit_recoveries=page.keyCodecs is None and page.statement.txId.view != 2)


# Keys as people type them (P 1.1, P 5.9)

DOUBTS = {
    "foreign": "The codec that the keys of this map had then never writes these bytes.",
    "mixed": "The keys of this map had several codecs in that time, so the same key may have had another form.",
    "unknown": "The file does not name the codec of this map's keys, so your key may have had another form.",
}
NUMBER = re.compile(r"(?!-0$|-?0\.0{6})-?\d+(\.\d*[1-9])?"
                    r"|-?[1-9](\.\d*[1-9])?e(-([7-9]|[1-9]\d+)|\+(2[1-9]|[3-9]\d|[1-9]\d\d))")


def attempt(work, *arguments):
    try:
        return work(*arguments)
    except (Refused, *MALFORMED):
        return None


def quoted(given):
    written = json.dumps(given, ensure_ascii=False)
    return re.sub("[\ud800-\udfff]", lambda half: f"\\u{ord(half[0]):04x}", written)


def form_of(given, depth=0):
    if isinstance(given, list):
        return [form_of(each, depth + 1) for each in given] if depth < 8 else None
    return given if given in ("text", "json", "u64", "integer", "bytes") else None


def unnamed_codec(key):
    return "plain" if 0 not in key and attempt(key.decode) is not None else None


def parts_of(data):
    *parts, rest = data.split(b"\0\1")
    need(not rest and not any(re.search(b"\0(?!\2)", each) for each in parts), "these bytes are no tuple")
    return [each.replace(b"\0\2", b"\0") for each in parts]


def joined(parts):
    return b"".join(each.replace(b"\0", b"\0\2") + b"\0\1" for each in parts)


def decoded(data, form):
    """Bytes that the codec would not have written stay bytes."""
    def as_json(part, inner):
        kind, own = decoded(part, inner).values()
        return f'{{"hex":"{own}"}}' if kind == "hex" else quoted(own) if kind == "text" and inner != "json" else own

    def decode():
        if isinstance(form, list):
            need(len(parts_of(data)) == len(form), "it has other parts")
            return "tuple", f"[{','.join(map(as_json, parts_of(data), form))}]"
        if form in ("u64", "integer"):
            value = int.from_bytes(data, "little") if form == "u64" else int.from_bytes(data[1:], "big")
            if form == "integer" and data[0] < 128:
                value -= 256 ** (len(data) - 1) - 1
            need(encoded(Record(digits=str(value)), form) == data, "it has another spelling")
            return "number", str(value)
        own = data.decode()
        need(form != "bytes" and (form or not re.search(r"(?![\t\r\n])[\x00-\x1f\x7f-\x9f]", own)), "it is no text")
        if form == "json":
            typed_json(own)
        return "text", own

    return dict(zip(("type", "text"), attempt(decode) or ("hex", data.hex())))


def typed_json(given):
    """Each number keeps its digits."""
    def kept(digits):
        return Record(digits=re.sub(r"(\.\d*[1-9])0+$|\.0+$", r"\1", digits))

    return json.loads(given, parse_int=kept, parse_float=kept, parse_constant=int)


def normal_json(value):
    if isinstance(value, Record):
        need(NUMBER.fullmatch(value.digits), "a number has another spelling")
        return value.digits
    if isinstance(value, list):
        return f"[{','.join(map(normal_json, value))}]"
    if not isinstance(value, dict):
        return quoted(value)
    names = sorted(value, key=lambda name: name.encode("utf-16-be", "surrogatepass"))
    return "{" + ",".join(f"{quoted(name)}:{normal_json(value[name])}" for name in names) + "}"


def named_bytes(given):
    found = re.fullmatch(r'\{"hex":"((?:[0-9a-f]{2})*)"\}', given)
    listed = re.fullmatch(r'\{"base64":"([^"]*)"\}', given)
    return bytes.fromhex(found[1]) if found else listed and attempt(from_base64, listed[1])


def encoded(value, form):
    if isinstance(form, list):
        need(isinstance(value, list) and len(value) == len(form), "it has other parts")
        return joined(map(encoded, value, form))
    if form == "json":
        return normal_json(value).encode()
    if form in ("u64", "integer"):
        whole = int(normal_json(value))
        digits = number(abs(whole)).to_bytes(8, "big").lstrip(b"\0")
        if form == "u64":
            return struct.pack("<Q", whole)
        return bytes([128 + len(digits), *digits] if whole >= 0 else [127 - len(digits), *(255 - d for d in digits)])
    is_text = form == "text" or (form is None and isinstance(value, str))
    return text(value).encode() if is_text else bytes(named_bytes(normal_json(value)))


def key_bytes(given, codec):
    if codec in (None, "bytes") and named_bytes(given) is not None:
        return named_bytes(given)
    if codec in (None, "plain") or (codec == "text" and not re.fullmatch('".*"', given, re.S)):
        return given.encode()
    if codec == "bytes":
        return bytes.fromhex(re.fullmatch("(?:0x)?([0-9a-f]*)", given.lower())[1])
    return encoded(typed_json(given), codec)


def prefix_bytes(given, codec):
    if given == "":
        return b""
    if codec == "json":
        wholes = [given + end for end in ('"', "]", '"]', "0]")]
        need(given[0] in '"[', "only the keys of texts and arrays begin alike")
        if any(stands_for(each, codec, "key", each.encode()) for each in wholes):
            return given.encode()
        need(given[0] != "[", "no longer key begins so")
        return key_bytes(given, codec)[:-1]
    if not isinstance(codec, list):
        return key_bytes(given, codec)
    if not given.lstrip(BLANKS).startswith("["):
        return joined([prefix_bytes(given, codec[0])])[:-2]
    return encoded(typed_json(given), codec[:len(typed_json(given))])


def stands_for(given, codec, part, data):
    return attempt(key_bytes if part == "key" else prefix_bytes, given, codec) == data


def typed_text(data, codec, part):
    """Returns what a reader types for these bytes, or None if the codec would not write them."""
    own = decoded(data, "text")["text"]
    candidates = [own, quoted(own) if codec == "text" else own, decoded(data, codec)["text"]]
    if codec == "bytes":
        candidates = [f"0x{data.hex()}"]
    elif isinstance(codec, list) and codec:
        first = decoded((attempt(parts_of, data + b"\0\1") or [data])[0], codec[0])
        candidates[:0] = decoded(data, codec[:len(attempt(parts_of, data) or codec)])["text"], first["text"]
    return next((each for each in candidates if stands_for(each, codec, part, data)), None)


def looks_like_text(data, codec):
    if isinstance(codec, list):
        return bool(data) and any(map(looks_like_text, attempt(parts_of, data) or [data], codec))
    return codec is None and decoded(data, None)["type"] == "text"


def first_codec(codec):
    if isinstance(codec, list):
        return first_codec(codec[0]) if codec else None
    return "text" if codec == "plain" else codec


def doubt_of(data, forms, part):
    if not forms or (part == "prefix" and not data):
        return None
    if None in forms and len(forms) > 1:
        return "mixed"
    if any(looks_like_text(data, each) for each in forms):
        return "unknown"
    texts = {typed_text(data, each, part) for each in forms} - {None}
    if texts and {"json", "text"} <= set(map(first_codec, forms)):
        return "mixed"  # In JSON, the text "7-a" does not begin with 7.
    if None in forms or any(all(stands_for(given, each, part, data) for each in forms) for given in texts):
        return None
    return "mixed" if texts else "foreign" if part == "key" or looks_like_text(data, None) else None


def reading_of(facts, part, is_empty, row=None):
    """Decides under which codecs the key or the prefix of a file is read."""
    data, named = getattr(facts, part), facts.keyCodecs
    reading = Record(part=part, data=data, is_empty=is_empty, doubt=None,
                     codecs=[row.codec if row else unnamed_codec(data)])
    if row and row.value is not None and (named is None or row.codec in named or None in named):
        return reading
    if row and (named == reading.codecs or (named is None and not (row.caller or "").startswith("migration\t"))):
        return reading
    has_keys = part == "prefix" and not is_empty
    if named is not None or not (facts.map == "records" or has_keys):
        reading.codecs = [None] if named is None else named
    doubt = doubt_of(data, reading.codecs, part)
    reading.doubt = None if has_keys and doubt != "mixed" else doubt
    return reading


def asked_bytes(reading, given):
    is_key = reading.codecs and all(each in ("plain", "text", "json") for each in reading.codecs)
    return None if is_key else named_bytes(given)


def is_spelled_out(reading):
    """A reader may have copied the quotes or the escapes of a list. The absence of those letters is no answer."""
    if set(map(first_codec, reading.codecs)) != {"text"}:
        return False
    own = decoded(reading.data, "text")["text"]
    if re.search(r"\\u(?!00[2-6]|007[0-9a-e])[0-9a-f]{4}", own) or named_bytes(own) is not None:
        return True
    if re.search(r"""^".*"\Z|^'[=+@-]|^\ufeff|\r\Z""", own, re.S):  # CSV and Windows add these.
        return True
    return re.search(r'^"|\\(?![bfnrt][0-9A-Za-z])', own) and re.fullmatch(r'"?(?:[^"\\]|\\["\\bfnrt])*"?', own)


def fits(reading, given):
    data, forms = reading.data, reading.codecs
    if asked_bytes(reading, given) is not None:
        return asked_bytes(reading, given) == data
    if not forms and given and not looks_like_text(data, None):
        return True  # A map that never had an entry lacks every key.
    if is_spelled_out(reading) and given == f'{{"hex":"{data.hex()}"}}':
        return True
    if is_spelled_out(reading) and reading.is_empty and given.encode() == data:
        return False
    forms = forms or ["plain", "json"]
    if re.fullmatch(r'"(?![-0-9\[{ ]|(true|false|null)")[^"\\]*[^"\\ ]"', given):  # No list adds these quotes.
        forms = ["plain" if each == "text" else each for each in forms]
    if reading.part == "key" and not reading.is_empty and "json" in forms and given.encode() == data:
        return True
    return any(stands_for(given, each, reading.part, data) for each in forms)


def row_values(columns):
    return [json.loads(each) if each[0] == '"' else each for each in columns.values()]


def typed_row_key(columns):
    """No two rows of a table get the same text."""
    values = row_values(columns)
    return normal_json(values) if len(values) > 1 and any("," in each for each in values) else ",".join(values)


# Kinds of file. Each function returns the facts with their level (P 9).


def level_of(facts, is_witnessed):
    if facts.has_older:
        return "unconfirmed"
    if facts.is_self_contained and is_witnessed:
        return "witnessed"
    if facts.standing == "former":
        return "unconfirmed"
    if facts.is_self_contained:
        return "recorded"
    return "asserted" if facts.standing == "current" and facts.service else "unconfirmed"


def side_level(facts, side, is_in_ledger, is_witnessed):
    """Erasures and callers have a root of their own, which nothing in `--with` confirms."""
    need(side.service == facts.service, "different keys have signed the parts of the file")
    if is_in_ledger and is_witnessed:
        return "witnessed"
    if facts.standing != "current":
        return "unconfirmed"
    return "recorded" if is_in_ledger else "asserted"


def weakest(*levels):
    return min(levels, key=rank)


def user_of(caller, record):
    """Returns the roles and credentials that a row of the map of users gives a caller (P 5.8)."""
    if record is None or record.value is None:
        return None
    if caller.endswith(" (program's word)") or caller.startswith(("migration\t", "statement\t")):
        return None
    user = parse_json(record.value)
    return {"roles": read(user["roles"], [text]), "credentials": user["credentials"], "txId": record.txId.text}


TIMESTAMPS = [{"checkpoint": text, "token": from_base64, "path": [digest],
               "shared?": {"size": number, "root": digest, "path": [digest]}}]


def has_fork(timestamps):
    """Exactly the files with such a time stamp have the newer version of their format (P 10)."""
    return any(stamp.shared is not None for stamp in timestamps or [])


def open_checkpoint(note, policy, timestamps=None):
    """Returns the file's checkpoint, and whether the reader's witnesses have signed it."""
    if note is None:
        need(timestamps is None, "the time stamps have no checkpoint")
        return None, False
    checkpoint = Checkpoint(note)
    checkpoint.may_end_early = timestamps is not None and policy is None
    return checkpoint, policy is not None and checkpoint.check_quorum(policy)


def check_bundle(given, trust, policy):
    """Checks a proof, alone or with its salt, its caller and its checkpoint (P 10)."""
    def page(value):
        need(value is not None, "a member is null")
        return value

    shape = {"format?": text, "proof": page, "salt?": from_hex, "callers?": page, "checkpoint?": text, "paths?": [page],
             "timestamps?": TIMESTAMPS}
    bundle = read(given if "proof" in given else {"proof": given}, shape)
    is_older_form = "proof" not in given or set(given) == {"salt", "proof"}
    has_earlier_caller = bundle.callers and bundle.callers["at"] != bundle.proof["transactions"][0]["txId"]
    known = "sealane/bundle/2" if has_fork(bundle.timestamps) or has_earlier_caller else "sealane/bundle/1"
    need(is_older_form or bundle.format == known, "the file has an unknown format")
    checkpoint, is_witnessed = open_checkpoint(bundle.checkpoint, policy, bundle.timestamps)
    count = 1 if bundle.callers is None else 2
    need(len(bundle.paths) == count if checkpoint else bundle.paths is None, "the paths do not fit the checkpoint")
    paths = bundle.paths or [None, None]
    facts = check_proof(bundle.proof, trust, checkpoint, paths[0])
    facts.level, facts.has_checkpoint, row = level_of(facts, is_witnessed), bool(checkpoint), facts.row
    if bundle.callers is not None:
        callers = check_proof(bundle.callers, None, checkpoint, paths[1])
        is_before = row and isinstance(callers.at, Record) and callers.at.seqno == row.txId.seqno - 1
        entry = callers.following if is_before else callers.at
        is_own = row and (callers.map, callers.key.decode(), entry) == (USERS_MAP, row.caller, row.txId)
        need(is_own, "the proof of the caller is about somebody else")
        facts.level = weakest(facts.level, side_level(facts, callers, callers.lacks_no_change, is_witnessed))
        row.user = user_of(row.caller, callers.row if callers.row and callers.row.txId != row.txId else None)
    facts.has_salt, facts.has_timestamps = bundle.salt is not None, bundle.timestamps is not None
    facts.reading = reading_of(facts, "key", row is None, row)
    facts.decoded = {"key": decoded(facts.key, form_of((facts.reading.codecs or [None])[-1]))}
    facts.change = row and shown(row, ROW_NAMES)
    return facts


class AuditFile:
    """Reads the lines of a report, and holds one page at a time (P 7, P 8)."""

    def __init__(self, stream):
        self.stream = stream
        viewer = hashlib.sha256()
        for index, line in enumerate(iter(self.line, DATA_START)):
            viewer.update((f"\n{line}" if index else line).encode())
        self.viewer = viewer.hexdigest()
        self.head = read(self.value(), {"version": number, "serviceCertificate": text, "checkpoint?": text,
                                        "timestamps?": TIMESTAMPS, "title?": text, "issuer?": text,
                                        "timeZone?": text})
        is_plain = (self.head.checkpoint, self.head.title, self.head.issuer) == (None, None, None)
        newest = 3 if has_fork(self.head.timestamps) else 2
        if self.head.timeZone is not None:
            need(re.fullmatch("[A-Za-z0-9_+/:-]{1,64}", self.head.timeZone), "the time zone is malformed")
            is_plain, newest = False, 4
        self.has_details = self.head.version == 5
        need(self.has_details or self.head.version in ((1, 2) if is_plain else (newest,)), "the version is unknown")
        self.checkpoint = None
        need(self.viewer in VIEWERS, OTHER_VIEWER)
        self.ahead = self.value()

    def line(self):
        while True:
            line = self.stream.readline(LINE_CHARS_MAX)
            need(line, "the file is cut off")
            need(len(line) < LINE_CHARS_MAX, "a line is too long")
            if line.strip(BLANKS):
                return line.rstrip(BLANKS)

    def value(self):
        """Returns the JSON of the next line, or None at the end."""
        line = self.line()
        need("<" not in line, "the data contains HTML")
        if line.lstrip(BLANKS) != "end":
            return dict(parse_json(line).items())
        need(not any(rest.strip(BLANKS) for rest in iter(lambda: self.stream.read(65536), "")), "text follows the end")
        return None

    def take(self):
        taken = self.ahead
        need(taken is not None, "the file ends too early")
        self.ahead = self.value()
        return taken

    def take_page(self):
        path = self.checkpoint and read(self.take(), {"path": [text]}).path
        return self.take(), path

    def take_notice(self):
        """Returns the proof of a notice with its path, or None if the next line is no page."""
        return self.take_page() if {"path", "format"} & set(self.ahead or {}) else None

    def rows(self, pages, first=None):
        """Yields the rows of one export or state."""
        while not pages.is_done:
            yield from pages.add(*(first or self.take_page()))
            first = None


EVENT_KEY = re.compile(rb"(|.*/)[0-9]{10}(?:-[0-9a-f]{8})?", re.S)
DETAILS_TOKEN = re.compile(rb'"details":\{"hmacSha256":"([0-9a-f]{64})"\}|"[^"\\]*(?:\\.[^"\\]*)*"?|[][{}]', re.S)
ERASED = re.compile(rb'\{"sealane:erased":\[("[0-9a-f]{64}"(?:,"[0-9a-f]{64}"){0,999})\]\}')
EXPIRED = re.compile(rb'\{"sealane:expiredBefore":"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z)"\}')


def details_digest(value):
    """Returns the digest in the member `details` of a value, or None (P 5.12)."""
    depth, may_have = 0, value and value.startswith(b"{") and b'"details":{"hmacSha256":"' in value
    for token in DETAILS_TOKEN.finditer(value) if may_have else ():
        if token[1] and depth == 1:
            return token[1].decode()
        depth += (token[0] in (b"{", b"[")) - (token[0] in (b"}", b"]"))
    return None


class Details:
    """Reads the lines that follow a page, and gives the details of each event their state (P 5.12)."""

    def __init__(self, file):
        self.file, self.notices, self.named, self.expiries, self.weight = file, [], {}, {}, 0
        self.by_key, self.highest = {}, {}
        self.counts = {"shown": 0, "erased": 0, "expired": 0, "missing": 0, "notIncluded": 0}

    def add(self, row):
        expected = details_digest(row.value)
        key = expected and EVENT_KEY.fullmatch(row.key)
        if key and self.file.has_details:
            row.details = self.state_of(row, key[1].decode(errors="replace"), expected)
            self.counts[row.details["state"]] += 1
        elif key:
            row.lacks_details = True
            self.counts["notIncluded"] += 1
        key, notice = self.notices and EVENT_KEY.fullmatch(row.key), self.by_key.get(row.key)
        if key and key[1] in self.highest and getattr(row, "event", None) == "appended":
            self.highest[key[1]] = max(self.highest[key[1]], int(row.key[len(key[1]):][:10]))
        if notice and notice.change == self.change_of(row):
            notice.is_listed = True

    @staticmethod
    def change_of(row):
        return shown(row, "txId caller"), row.value and hashlib.sha256(row.value).digest()

    def end(self, facts):
        """A notice at a time or a number that the file covers must be one of its changes."""
        for each in self.notices:
            is_passed = int(each.key[len(each.log):][:10]) <= self.highest[each.log]
            has_room = each.key.startswith(facts.prefix) and (is_passed or facts.is_over and each.time < facts.until)
            need(each.is_listed or not has_room, "its changes lack a notice of erasure, so that is of another history")

    def state_of(self, row, log, expected):
        page = self.file.take_notice()
        new, line, used = page and self.add_notice(*page), self.file.take(), None
        named = self.named.get((log, expected), [])
        if line:
            given = read(line, {"salt": text, "text": text})
            need(re.fullmatch("[0-9a-f]{64}", given.salt), "the salt of some details is damaged")
            found = hmac.new(bytes.fromhex(given.salt), given.text.encode(), "sha256").hexdigest()
            need(found == expected, f"the details of {quoted(plain(row.key))} are false")
            need(not named, "it shows details that a notice has erased")
            details = {"state": "shown", "text": given.text}
        else:
            at, details = iso(row.time), {"state": "missing"}
            expiring = (notice for before, notice in self.expiries.get(log, []) if at < before)
            for state, notices in (("erased", named), ("expired", expiring)):
                later = (each for each in notices if each.seqno > row.txId.seqno)
                used = min(later, key=lambda each: each.seqno, default=None)
                if used:
                    details = {"state": state, "notice": used.shown}
                    break
        need(new is None or new is used, "a notice of erasure is not about the event that follows")
        return details

    def add_notice(self, given, path):
        proof = check_proof(given, None, self.file.checkpoint, path)
        row = proof.row
        key = proof.map == "records" and row and row.value and EVENT_KEY.fullmatch(row.key)
        erased, expired = (key and form.fullmatch(row.value) for form in (ERASED, EXPIRED))
        need(erased or expired, "a proof in it shows no notice of erasure")
        notice = Record(service=proof.service, seqno=row.txId.seqno, shown=shown(row, "key txId time caller"),
                        key=row.key, log=key[1], time=row.time, change=self.change_of(row), is_listed=False)
        self.by_key[row.key] = notice
        self.highest.setdefault(key[1], 0)
        log, digests = key[1].decode(errors="replace"), erased[1].decode()[1:-1].split('","') if erased else []
        self.weight += 10 + len(digests)
        need(self.weight <= NOTICE_DIGESTS_MAX, "its notices name too many digests")
        for each in digests:
            self.named.setdefault((log, each), []).append(notice)
        if expired:
            notice.shown["before"] = expired[1].decode()
            self.expiries.setdefault(log, []).append((expired[1].decode(), notice))
        self.notices.append(notice)
        return notice


def check_audit_file(stream, trust, policy, on_row):
    file = AuditFile(stream)
    file.checkpoint, is_witnessed = open_checkpoint(file.head.checkpoint, policy, file.head.timestamps)
    opening = (file.ahead or {}).get("format")
    if opening in ("sealane/events/1", "sealane/events/2", "sealane/events/3"):
        need(not file.has_details, "only the file of a period can have details")
        facts = check_audit_log(file, trust, is_witnessed, on_row)
    else:
        facts = check_changes(file, trust, is_witnessed, on_row, opening == "sealane/callers/1")
    need(file.ahead is None, "a line follows the last page")
    facts.viewer, facts.has_checkpoint = file.viewer, bool(file.checkpoint)
    facts.has_timestamps = file.head.timestamps is not None
    return facts


def check_changes(file, trust, is_witnessed, on_row, has_callers):
    records = {}
    if has_callers:
        read(file.take(), {"format": text})
        users = Export(None, file.checkpoint)
        for row in file.rows(users):
            need(users.changes <= USER_RECORDS_MAX, "the file has too many records of users")
            seqnos, rows = records.setdefault(row.key.decode(errors="surrogateescape"), ([], []))
            seqnos.append(row.txId.seqno)
            rows.append(row)
    first = file.take_page()
    is_state = first[0].get("format") in ("sealane/state/1", "sealane/state/2", "sealane/state/3")
    pages = (State if is_state else Export)(trust, file.checkpoint)
    need(not (is_state and file.has_details), "only the file of a period can have details")
    of_values, of_removal, details = [], [], Details(file)
    for row in file.rows(pages, first):
        codec = row.codec if hasattr(row, "decoded") else "plain"
        if row.value is None:
            of_removal = [row.codec]
        elif codec not in of_values:
            of_values.append(codec)
        if has_callers:
            seqnos, rows = records.get(row.caller, ([], []))
            earlier = bisect_left(seqnos, row.txId.seqno)
            row.user = user_of(row.caller, rows[earlier - 1] if earlier else None)
        if not is_state and pages.page.map == "records":
            details.add(row)
        on_row(row)
    facts, seen = pages.end(), of_values or of_removal
    if facts.keyCodecs is None and facts.prefix and seen not in ([], ["plain"]):
        facts.keyCodecs = seen
    facts.reading = reading_of(facts, "prefix", not seen)
    facts.level = level_of(facts, is_witnessed)
    if file.has_details or any(details.counts.values()):
        facts.details = details.counts
    details.end(facts)
    for notice in details.notices:
        facts.level = weakest(facts.level, side_level(facts, notice, True, is_witnessed))
    if has_callers:
        callers, end = users.end(), facts.at + 1 if is_state else facts.until
        is_whole = (callers.map, callers.prefix, callers.since) == (USERS_MAP, b"", 0) and callers.until >= end
        need(is_whole, "the callers do not cover the file")
        facts.level = weakest(facts.level, side_level(facts, callers, callers.lacks_no_change, is_witnessed))
    return facts


class Notices:
    """What the ledger says about an audit log in plain text (A 2). Times are in ms."""

    def __init__(self, rows, is_version_2):
        self.all, self.spans = [], {}
        for row in rows:
            value = json.loads(row.value)
            is_old = all(type(each) is int for each in value)
            need(isinstance(value, list) and (is_old or is_version_2), "the ledger has no list of notices here")
            for given in [{"what": "erase", "events": [[each, each] for each in value]}] if is_old else value:
                self.add(given if isinstance(given, dict) else {}, row.time)
        self.start = min((each.number for each in self.all if each.what == "start"), default=float("inf"))
        for spans in self.spans.values():
            spans.sort(key=lambda span: span[0])
            for index in range(1, len(spans)):  # Each span takes the end of a wider one before it.
                if spans[index - 1][1] > spans[index][1]:
                    spans[index] = (spans[index][0], *spans[index - 1][1:])

    def add(self, given, arrived):
        """A notice stays in the ledger for ever, so a damaged one must not spoil every later file."""
        def member(name, kind, otherwise=None):
            return given[name] if type(given.get(name)) is kind else otherwise

        notice = Record(number=member("number", int, 0), what=member("what", str), table=member("table", str, ""),
                        tableId=member("tableId", int), arrived=arrived, before=time_in(given, "before", 0),
                        since=time_in(given, "since", arrived), wasDetached=member("wasDetached", bool),
                        isRekeyed=member("isRekeyed", bool), hasSpellings=member("hasSpellings", bool),
                        found=member("found", int), isErasure=member("isErasure", bool),
                        mayBeRetyped=given.get("what") == "alter" and "changed" not in given)
        self.all.append(notice)
        spans = [span for span in member("events", list, []) if len(attempt(read, span, [number]) or []) == 2]
        self.spans.setdefault(notice.what, []).extend((*span, notice) for span in spans)

    def naming(self, what, index):
        spans = self.spans.get(what, [])
        found = bisect_left(spans, (index + 1,))
        return spans[found - 1][2] if found and spans[found - 1][1] >= index else None

    def fate(self, event):
        index, arrived, layers = event.number, event.time, event.layers
        erasure, expiry = (self.naming(what, index) or event.removals and event.removals.naming(what, index)
                           for what in ("erase", "expire"))
        head = json.loads(layers[2]) if len(layers) > 2 else None
        is_old = head is None and index < self.start
        if erasure and (is_old or head and head.get("erasable") is True):
            return "erased"
        if expiry and (is_old or head) and min(arrived, time_in(head or {}, "at", arrived)) < expiry.before:
            event.is_unmarked = expiry.isErasure
            return "erased" if expiry.isErasure else "expired"
        return "lost" if head is None and self.naming("restore", index) else "missing"

    def of_table(self, name, until=0):
        """A restore before that time undoes the notices that it has lost."""
        def is_valid(notice):
            restore = self.naming("restore", notice.number)
            return notice.tableId is not None and not (restore and restore.arrived < until)

        valid = list(filter(is_valid, self.all))
        ids = {each.tableId for each in valid if each.table == name}
        return [each for each in valid if each.tableId in ids]

    def gaps(self, since, until, table):
        own = self.all if table is None else self.of_table(table)

        def is_open(detach):
            return not any(each.wasDetached and each.table == detach.table
                           for each in own if each.number > detach.number)

        return [each for each in own if min(each.since, each.arrived) < until and (
            each.what == "gap" and each.arrived >= since
            or each.what == "detach" and (table is not None or each.arrived >= since) and is_open(each))]


def time_in(members, name, otherwise):
    found = attempt(written_date, members.get(name), 0)
    return otherwise if found is None else found


def raw_members(given):
    """Returns the members of a JSON object, each value as it is written."""
    members, decode = {}, json.JSONDecoder().raw_decode
    rest = given[1:].lstrip() if given.startswith("{") else ""
    while rest.startswith('"'):
        name, end = decode(rest)
        rest = rest[end:].lstrip(": \t\r\n")
        _, end = decode(rest)
        members[name], rest = rest[:end], rest[end:].lstrip(", \t\r\n")
    return members


def open_event(line, listed, has_layers=True, removals=None):
    """Returns an event with the layers that its line shows (A 1)."""
    index, hashed, row = listed
    layers, event, found = [], None, hashed
    if has_layers and "layers" in line:
        given = read(line, {"seed": from_hex, "layers": [text]})
        layers, found = given.layers, given.seed
        need(1 <= len(layers) <= 5, f"event {index} is damaged")
        for layer in reversed(layers):
            found = sha(found, layer.encode(), b"\xff")
        event = "{" + ",".join(filter(None, (each[1:-1] for each in layers[2:]))) + "}" if layers[4:] else None
    elif line:
        given = read(line, {"salt": from_hex, "event": text})
        event, found = given.event, sha(given.salt, given.event.encode())
    need(found == hashed, f"event {index} was changed")
    return Record(time=row.time, txId=row.txId, number=index, event=event, layers=layers, removals=removals)


def batch_in(row):
    batch = read(parse_json(row.value), {"first": number, "digests": [digest]})
    return [(index, hashed, row) for index, hashed in enumerate(batch.digests, batch.first)]


class Batches:
    """A file of format 1 or 2 has all notices, and a line for each event of its period (A 4)."""

    def __init__(self, file, trust, scope):
        self.file, self.log, self.is_version_2 = file, scope.log.encode(), scope.format == "sealane/events/2"
        self.noticing, self.batches = Export(None, file.checkpoint), Export(trust, file.checkpoint)
        self.notices = Notices([row for row in file.rows(self.noticing) if row.key == self.log], self.is_version_2)
        self.is_behind, self.last = False, None

    def events(self, _ids):
        for row in self.file.rows(self.batches):
            batch = batch_in(row) if row.key == self.log else []
            for listed in batch:
                need(self.last in (None, listed[0] - 1), "a batch does not follow the one before")
                self.last, self.is_behind = listed[0], len(batch) >= 1000
                yield open_event(self.file.take(), listed, self.is_version_2)

    def end(self, is_witnessed):
        """Returns the facts of the file, and the level of its notices."""
        noticed, facts = self.noticing.end(), self.batches.end()
        maps = ("audit.notices" if self.is_version_2 else "audit.erased", "audit", b"")
        need((noticed.map, facts.map, facts.prefix) == maps, "the maps are not those of a log")
        has_all = (noticed.since, noticed.prefix) == (0, b"") and noticed.until >= facts.until
        need(has_all or not self.is_version_2, "some notices are left out")
        # Nothing signs the name of the log. Under another name, a file hides all its events.
        facts.needs_log = facts.changes > 0 and self.last is None
        return facts, side_level(facts, noticed, not self.is_version_2 or noticed.lacks_no_change, is_witnessed)


class Index:
    """A file of format 3 has the histories of some keys of the ledger's index (A 4.1)."""

    def __init__(self, file, trust, scope):
        has_tag = scope.tag is None or re.fullmatch("[A-Za-z0-9+/]{16}", scope.tag)
        need(scope.table is not None and has_tag and scope.noticed >= scope.until, "the first line is damaged")
        self.file, self.trust, self.scope, self.parts, self.is_behind = file, trust, scope, [], False
        common = self.whole(self.key("common"))
        self.start = next((row for row in reversed(common) if "from" in entry_in(row)), None)
        first = self.start and entry_in(self.start)["from"]
        need(type(first) is int, "the ledger has no index of its log")
        self.has_earlier = first > 1
        earlier = self.earlier(self.whole("", "audit.notices", self.start.time + 1)) if self.has_earlier else []
        named = self.whole(self.key("name/" + scope.table.encode().hex()))
        ids = {each for row in named for each in entry_in(row).get("ids", [])}
        ids |= {each.tableId for each in Notices(earlier, True).of_table(scope.table)}
        own = self.indexed(row for each in sorted(ids) for row in self.whole(self.key(f"notices/{each}")))
        self.notices = Notices(earlier + notices_in(self.indexed(common) + own), True)
        others = self.indexed(common) + (own if scope.tag else [])
        self.others = [each for row in others if scope.since <= row.time < scope.until for each in listed_in(row)]

    def key(self, name):
        return f"{self.scope.log}/{name};"

    def earlier(self, rows):
        return [row for row in rows if row.key == self.scope.log.encode() and row.txId.seqno < self.start.txId.seqno]

    def indexed(self, rows):
        return [row for row in rows if row.txId.seqno >= self.start.txId.seqno]

    def whole(self, key, name="audit.index", until=None, first=None):
        """Reads an export of notices. Only one of removals comes with its first page."""
        part = IndexPart(None, self.file.checkpoint, (name, key.encode(), 0, until or self.scope.noticed))
        rows = list(self.file.rows(part, first))
        self.parts.append((part.end(), None if first else part.recorded_at()))
        return rows

    def events(self, ids):
        scope, start = self.scope, self.start.time
        keys = [f"row/{scope.tag}"] if scope.tag else [f"table/{each}" for each in ids]
        questions = [("audit.index", self.key(each).encode(), scope.since, scope.until) for each in keys]
        if self.has_earlier and scope.since <= start:
            questions.insert(0, ("audit", b"", scope.since, min(scope.until, start + 1)))
        if scope.named is not None:
            questions.insert(0, (*questions[-1][:2], scope.named, scope.named + 1))
        for question in questions:
            is_last = question == questions[-1]
            part, removing = IndexPart(self.trust if is_last else None, self.file.checkpoint, question), []
            while not part.is_done:
                page = self.file.take_page()
                if str(page[0].get("prefix")).startswith(f"{scope.log}/removals/"):
                    removing += self.whole(page[0]["prefix"], first=page)
                    continue
                rows, removals, removing = part.add(*page), Notices(notices_in(removing), True), []
                for listed in self.listed_on(rows, question[0], is_last and part.is_done):
                    yield open_event(self.file.take(), listed, removals=removals)
            self.parts.append((part.end(), part.recorded_at()))

    def listed_on(self, rows, name, is_end):
        listed = []
        for row in self.earlier(rows) if name == "audit" else self.indexed(rows):
            if name == "audit":
                own = batch_in(row)
                self.is_behind = len(own) >= 1000 and self.scope.until <= self.start.time
            else:
                own, self.is_behind = listed_in(row), entry_in(row).get("isFull") is True
            listed += own
        end = float("inf") if is_end else listed[-1][0] if listed else 0
        listed += [each for each in self.others if each[0] <= end]
        self.others = [each for each in self.others if each[0] > end]
        return sorted(listed, key=lambda each: each[0])

    def end(self, is_witnessed):
        *sides, (facts, last) = self.parts
        need(all(at is None or at <= last for _, at in sides), "a part was not recorded with the others")
        facts.needs_log, facts.keyCodecs = False, None
        levels = [side_level(facts, side, at is None or side.lacks_no_change, is_witnessed) for side, at in sides]
        return facts, weakest(*levels)


class IndexPart(Export):
    """An export that must answer one query. With a prefix, it is the history of that key."""

    def __init__(self, trust, checkpoint, question):
        super().__init__(trust, checkpoint)
        self.question, self.link = question, None

    def rows_of(self, transaction):
        for change in transaction.stamp.changes.shown if self.page.prefix else []:
            need(change.key == self.page.prefix and self.link in (None, change.previous), "an entry is left out")
            self.link = transaction.txId.seqno
        return super().rows_of(transaction)

    def recorded_at(self):
        return self.page.statement.txId.seqno if self.page.statement else float("inf")

    def end(self):
        facts = super().end()
        is_answer = (facts.map, facts.prefix, facts.since, facts.until) == self.question
        need(is_answer and facts.is_over, "a part is left out, or is about something else")
        return facts


def entry_in(row):
    entry = row.value and json.loads(row.value)
    need(isinstance(entry, dict), "the ledger has no entry of an index here")
    return entry


def listed_in(row):
    return [(number(index), digest(hashed), row) for index, hashed in entry_in(row).get("events", [])]


def notices_in(rows):
    """Returns the notices in entries of the index, each as a value of the map of notices."""
    pairs = [(notice, row.time) for row in rows for notice in entry_in(row).get("notices", [])]
    pairs.sort(key=lambda pair: pair[0]["number"])
    return [Record(value=json.dumps([notice]), time=arrived) for notice, arrived in pairs]


class RowTag:
    """Says whether one tag stands for a row during a whole period (A 4.2)."""

    def __init__(self, tag, notices, own):
        self.tag, self.notices, self.own, self.key = tag, notices, own, None
        self.first = self.end = float("inf")

    def add(self, event):
        tags = json.loads(event.layers[1]) if self.tag and event.layers[1:] else None
        if tags and self.tag in (tags["from"], tags["to"]):
            self.first = min(self.first, event.number)
            self.end = float("inf") if tags["to"] == self.tag and tags.get("copies", -1) >= 0 else event.number
            if self.key is None and event.layers[3:] and (tags["to"] or tags["from"]) == self.tag:
                self.key = raw_members(raw_members(event.layers[3])["key"])

    def is_rekeyed(self, since, until):
        has_namesakes, names = len({each.tableId for each in self.own}) > 1, {}
        for index, notice in enumerate(self.own):
            is_swap = has_namesakes and notice.what == "alter" and notice.table != names.get(notice.tableId)
            names[notice.tableId] = notice.table
            if index and (notice.what == "watch" or is_swap) and notice.arrived >= since:
                return True
            if notice.isRekeyed or notice.mayBeRetyped:
                end = self.next(notice, lambda later: later.what == "settled")
                if not end or end.arrived >= since and (notice.isRekeyed or not self.has_survived(notice, end, until)):
                    return True
        return False

    def has_survived(self, alter, end, until):
        has_stayed = alter.since >= until or end.arrived < until and self.end > end.number
        return end.what == "settled" and (end.found == 0 or self.first < alter.number and has_stayed)

    def spellings(self, since):
        def lasts(notice):
            end = self.next(notice, lambda later: later.hasSpellings is False)
            return not end or end.arrived >= since

        said = {each.hasSpellings for each in self.own if (each.hasSpellings or each.what == "watch") and lasts(each)}
        return "several" if True in said else "unknown" if None in said else None

    def next(self, notice, fits):
        """Finds the next notice of that table that fits or ends it, and that no restore has lost."""
        return next((each for each in self.own if each.number > notice.number and each.tableId == notice.tableId
                     and (fits(each) or each.what in ("drop", "detach"))
                     and not self.notices.naming("restore", each.number)), None)


def play_back(events, notices, own, lost, counts):
    """Yields the event with the last state of each row, and events that should not be absent (A 3)."""
    rows, describing, slots = {}, {each.number for each in own if each.what in ("watch", "alter")}, set()
    # The layers wait on disk. A row has its copies, its rank, the place of its layers, and its batch.
    nothing, batch = (0, float("-inf"), None, None), None
    with tempfile.SpooledTemporaryFile(2**20) as kept:
        for event in events:
            if not event.layers and notices.naming("restore", event.number):
                lost.append(notices.naming("restore", event.number))
                continue
            if len(event.layers) < (4 if event.number in describing else 2):
                event.layers = []
                yield event, 1
                continue
            if event.number in describing:
                slots = {each["slot"] for each in json.loads(event.layers[3]).get("columns", [])}
            tags = json.loads(event.layers[1])
            rows = {} if tags["clears"] else rows
            for tag, copies in ((tags["from"], -1), (tags["to"], tags["copies"])):
                if tag:
                    before, *rest = rows.get(tag, nothing)
                    rows[tag] = (before + copies, *rest)
            if tags["to"] and tags["rank"] >= rows[tags["to"]][1]:
                source = {"time": event.time, "txId": event.txId, "removals": event.removals}
                batch = batch if batch == source else source
                rows[tags["to"]] = (rows[tags["to"]][0], tags["rank"], kept.tell(), batch)
                kept.write(json.dumps([event.number, event.layers]).encode() + b"\n")
        for copies, _, place, batch in rows.values():
            if copies > 0:
                kept.seek(place)
                index, layers = json.loads(kept.readline())
                row = layers[3] if layers[3:] else None
                if row and not slots.issuperset(json.loads(row, parse_int=float).get("slots", [])):
                    counts["hasFormerColumns"] = True
                yield Record(number=index, layers=layers, event=row, **batch), copies


def check_audit_log(file, trust, is_witnessed, on_row):
    is_indexed = file.ahead["format"] == "sealane/events/3"
    times = {"since": number, "until": number, "noticed": number, "named?": number} if is_indexed else {}
    scope = read(file.take(), {"format": text, "log": text, "table?": text, "tag?": text, "stateOf?": number, **times})
    log, table, has_layers = scope.log, scope.table, scope.format != "sealane/events/1"
    need(re.fullmatch("[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}", log), "no log can have this name")
    parts = [each for each in (scope.tag, scope.stateOf) if each is not None]
    need(len(parts) <= (table is not None) <= has_layers, "the first line is damaged")
    scope.named = scope.named if is_indexed else None
    need(scope.named is None or scope.tag and scope.named < scope.since, "the first line is damaged")
    source = (Index if is_indexed else Batches)(file, trust, scope)
    notices = source.notices
    own = [] if table is None else notices.of_table(table)
    watch = next((each for each in own if scope.stateOf in (None, each.number)), None)
    need(table is None or watch, "the log has never watched that table")
    own = [each for each in own if scope.stateOf is None or each.tableId == watch.tableId]
    ids, seen, lost, row = {each.tableId for each in own}, [], [], RowTag(scope.tag, notices, own)

    def is_chosen(event):
        seen[1:] = [event]
        if table is None or event.number < watch.number or not event.layers:
            return table is None or event.number >= watch.number
        tags = json.loads(event.layers[1]) if scope.tag is not None and event.layers[1:] else None
        is_of_row = tags is None or tags["clears"] or scope.tag in (tags["from"], tags["to"])
        return json.loads(event.layers[0])["tableId"] in ids and is_of_row

    events = filter(is_chosen, source.events(sorted(ids)))
    counts, lacks_nobodys = {"shown": 0, "erased": 0, "missing": 0}, False
    counted = ((each, 1) for each in events) if scope.stateOf is None else play_back(events, notices, own, lost, counts)
    for event, copies in counted:
        row.add(event)
        if event.time == scope.named:  # It is from before the period, and only shows the key.
            continue
        event.state = "shown" if event.event is not None else notices.fate(event)
        counts[event.state] = counts.get(event.state, 0) + copies
        lacks_nobodys = vars(event).pop("is_unmarked", None) or lacks_nobodys
        del event.removals
        on_row(event)
    facts, of_notices = source.end(is_witnessed)
    facts.level = "unconfirmed" if counts["missing"] else level_of(facts, is_witnessed)
    if counts["erased"] or has_layers:
        facts.level = weakest(facts.level, of_notices)
    del facts.map, facts.prefix  # The file has the events of one log, and not the whole map.
    for name in ("began", "hasNoKeys"):
        vars(facts).pop(name, None)
    facts.log, facts.events = log, counts
    if table is not None:
        facts.table = table
    if scope.tag is not None:
        facts.row_key, facts.key = row_values(row.key or {}), typed_row_key(row.key or {}).encode()
        # A migration can add, drop or rename a column of a row without any event of that row.
        inside = [each.what for each in own if facts.since <= each.arrived < facts.until]
        more = {"migrations": inside.count("alter"), "isDropped": "drop" in inside,
                "spellings": row.spellings(facts.since if scope.named is None else scope.named)}
        counts.update({name: value for name, value in more.items() if value})
    facts.doubts = ["A restore of the database has lost events."] if counts.get("lost") else []
    if scope.stateOf is None:
        counts.update({"watchedSince": own[0].arrived} if own else {})
        facts.doubts += doubts_of_period(facts, notices, own, scope, row)
    else:
        facts.doubts += doubts_of_state(facts, notices, watch, seen, lost, source.is_behind or lacks_nobodys)
        facts.at = facts.until - 1
        del facts.since, facts.until
    return facts


def doubts_of_period(facts, notices, own, scope, row):
    doubts = [f"The table {each.table} may not have been watched after {iso(each.since)}."
              for each in notices.gaps(facts.since, facts.until, scope.table)]
    if own and facts.since < own[0].arrived:
        doubts.append(f"The table was not watched before {iso(own[0].arrived)}.")
    since = facts.since if scope.named is None else scope.named
    # The earlier event could be of a table that has lost the name.
    is_unclear = scope.named is not None and len({each.tableId for each in own}) > 1
    if scope.tag is not None and (is_unclear or row.is_rekeyed(since, facts.until) or row.key is None):
        doubts.append("The key of the table may have changed, or no event shows the key of this row.")
    if facts.events.get("spellings") == "several":
        doubts.append("Equal keys of this table can have several spellings. The file of the table has them all.")
    return doubts


def doubts_of_state(facts, notices, watch, seen, lost, may_lack_rows):
    own = [each for each in notices.of_table(facts.table, facts.until) if min(each.since, each.arrived) < facts.until]
    last = {each.tableId: each for each in own if each.arrived < facts.until}
    watches = [each for each in own if each.what == "watch" and each.arrived < facts.until]
    named = [each for each in watches if last[each.tableId].table == facts.table]
    living = [each for each in named if last[each.tableId].what not in ("drop", "detach")]
    last_watch = (living or named or watches)[-1:]
    need(last_watch == [watch] and seen and seen[0].number <= watch.number, "it does not begin with that table's log")
    if not named:
        facts.events["nameThen"] = last[watch.tableId].table
    states = [each.what for each in own if each.tableId == watch.tableId
              and each.what in ("settled", "watch", "alter", "gap", "drop", "detach")]
    is_whole = states[-1] == "settled" and not may_lack_rows and not facts.events.get("expired")
    is_whole = is_whole and all(restore.arrived < facts.until for restore in lost)
    return [] if is_whole else ["The log did not have every row of the table then, or no longer has."]


def check_lone_receipt(given, trust):
    receipt = check_receipt(given, trust)
    if receipt.older:
        need(receipt.signer in trust.keys, OTHER_KEY)
        return Record(kind="consistency-receipt", level="recorded", txId=receipt.rootTxId, root=receipt.root)
    # Anyone can make a signature that fits some digest, if no preimage has to be shown.
    is_bare = receipt.standing == "current" and isinstance(given, str) and receipt.leaf == receipt.root
    return Record(kind="receipt", level="unconfirmed" if is_bare or receipt.standing == "former" else "recorded",
                  standing=receipt.standing, txId=receipt.txId, root=receipt.root, has_checkpoint=False)


def check_witness_proof(given, trust, policy):
    """A witness proof shows that a checkpoint contains the leaf of a receipt (W 8)."""
    head, _, note = given.partition("\n\n")
    version, extra, index, *siblings = head.split("\n")
    need(version == "c2sp.org/tlog-proof@v1", "the witness proof has an unknown version")
    need(extra.startswith("extra "), "the witness proof has no receipt")
    receipt = check_receipt(unwrap(from_base64(extra.removeprefix("extra "))), trust)
    need(receipt.txId and index == f"index {receipt.txId.seqno}", "the index is not that of the transaction")
    checkpoint, is_witnessed = open_checkpoint(note, policy)
    checkpoint.check_inclusion(receipt.txId.seqno, receipt.leaf, map(digest, siblings))
    return Record(kind="witness-proof", level="witnessed" if is_witnessed else "recorded", txId=receipt.txId,
                  origin=checkpoint.origin, has_checkpoint=True)


def identify(stream):
    """Returns the kind of the file, from its form alone, and its content. A wrong guess can only refuse it."""
    start = stream.peek(64)[:64]
    if not start:
        raise Unchecked("it is empty. Get it again")
    if start.decode(encoding_of(start), "replace").lstrip().lower().startswith("<!doctype html"):
        return "audit-file", io.TextIOWrapper(stream, encoding=encoding_of(start))
    data = stream.read(LINE_CHARS_MAX)
    need(len(data) < LINE_CHARS_MAX, "the file is too large")
    given = unwrap(data)
    if isinstance(given, bytes):
        return "consistency-receipt" if attempt(lambda: read_cose(given).older) else "receipt", given
    if given.startswith("{"):
        return "proof" if re.search(r'"sealane\\?/(proof|export|state|bundle)\\?/', given) else "receipt", given
    if given.startswith("c2sp.org/tlog-proof@"):
        return "witness-proof", given
    need(re.match(r".+\n\d+\n[\w+/]{43}=\n", given), "this is not a proof, a report, a receipt or a checkpoint")
    return "checkpoint", given


def check_file(kind, given, trust, policy, on_row):
    if kind == "audit-file":
        return check_audit_file(given, trust, policy, on_row)
    if kind == "proof":
        return check_bundle(parse_json(given, unique_members), trust, policy)
    if kind == "witness-proof":
        return check_witness_proof(given, trust, policy)
    if kind != "checkpoint":
        return check_lone_receipt(given, trust)
    checkpoint, is_witnessed = open_checkpoint(given, policy)
    return Record(kind="checkpoint", level="witnessed" if is_witnessed else "recorded",
                  origin=checkpoint.origin, size=checkpoint.size, root=checkpoint.root, has_checkpoint=True)


def mishap_of(stream, error):
    """Names what an ordinary program has done to a file that is refused already. A forger can imitate that."""
    stream.seek(0)
    start = stream.read(2**20).replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xfe\xff \t\r\n")
    original, wrapped = "Ask for the original file", "its long lines were wrapped, as a mailer does"
    for pattern, mishap in (
        (rb"PK\x03\x04|\x1f\x8b", "this is a zip or gzip archive. Unpack it, and check the original file in it"),
        (rb"%PDF-", f"this is a PDF, and a print proves nothing. {original}"),
        (rb"From: .?Saved by |(<![^>]*>\s*){0,4}<html[^>]*><head>.*sealane",
         f"this page was saved again from a browser, so do not rely on anything that it shows. {original}"),
        (rb"(?=From |[\w-]+:).*^MIME-Version:",
         "this is a whole email. Save its attachment, and check that original file"),
        (rb'"(\{[\s\\nrt]*\\"|<!doctype html)', f"its text is in quotes, as JSON.stringify writes it. {original}"),
        (rb'\{.*"proof"\s*:\s*"\{\\"format\\":\\"sealane',
         f'this is the whole result of proof(). {original}, which is the text of its member "proof"'),
        (rb'(?=\{).*?[{,]\s*"(ok"\s*:\s*(true|false)|result"\s*:\s*"(proven|limited|refused|unchecked)")',
         f"this is a verdict in JSON, which anybody can write. {original} that it is about"),
        (rb'\{\s*"error"\s*:\s*\{', "this is an error that a node has answered with. Read it, and ask for the file again"),
        (rb'\{.*?"format"\s*:\s*"sealane/(export|state)/',
         "this is a single page of a period or a state. Ask for the whole file"),
    ):
        if re.match(pattern, start, re.IGNORECASE | re.DOTALL | re.MULTILINE):
            return mishap
    if isinstance(error, json.JSONDecodeError) and re.match(rb'\{"[^\r\n]{58,4096}[\r\n]+ ?[^\s{]', start):
        return f"{wrapped}. {original} in a zip archive"
    if start.startswith(b"<!doctype html") and len(start) > 50_000 and max(map(len, start.splitlines())) <= 4096:
        return f"{wrapped}. That can hide any other change, so do not open it in a browser. {original} in a zip archive"
    return None


# The verdict

QUESTION = ("map", "key", "prefix", "log", "table", "since", "until", "at")


def widened(prefix):
    """The number of each event begins with a zero, so `acme/0` covers the whole log `acme/`."""
    return re.sub(r"/0\Z", "/", prefix.decode(errors="replace"))


def log_prefix(name):
    return quote(name, safe="!*'()") + "/"


def log_name(prefix):
    """A prefix that no name gives, such as `acme/eu/`, stays as it is."""
    name = unquote(prefix[:-1])
    return name if name.strip() and log_prefix(name) == prefix else prefix


def full_name(table):
    """Capitals count also without quotes, so that no name fits two tables."""
    found = re.fullmatch(r'(?:([^".]+|"(?:[^"]|"")+")\.)?([^".]+|"(?:[^"]|"")+")', table)
    return ".".join(each if each[0] == '"' else f'"{each}"' for each in found.groups("public")) if found else table


def check_question(facts, asked):
    """A genuine file about something else is refused."""
    reading = getattr(facts, "reading", None)
    needs_map = asked and reading and reading.is_empty and ("key" in asked or "prefix" in asked or not reading.codecs)
    if needs_map and "map" not in asked:
        need(facts.map == "records", f"it shows nothing of the map {quoted(facts.map)}. If you mean that map, give --map")
    if "log" in asked and hasattr(facts, "prefix"):
        is_log = facts.map == "records" and widened(facts.prefix) == log_prefix(asked["log"])
        need(is_log, "the file answers another query: its log is not the one that you gave")
        asked = {name: wanted for name, wanted in asked.items() if name != "log"}
    elif asked and hasattr(facts, "prefix"):
        asked = {"prefix": b"", **asked}
    for name in ("table", "key") if asked and hasattr(facts, "table") else ():
        need(name in asked or not hasattr(facts, name), f"it is only about one {name}, and you asked for more")
    for name, wanted in asked.items():
        is_answer = getattr(facts, name, None) == wanted
        if name == "table" and hasattr(facts, "table"):
            is_answer = full_name(facts.table) == full_name(wanted)
        if isinstance(wanted, list):
            need(hasattr(facts, "row_key"), "the file answers another query: it is not about one row of a table")
            is_answer = facts.row_key == [each.decode() for each in wanted]
        if name == "at" and facts.kind == "proof" and facts.at is None and isinstance(wanted, int):
            # An absent key may have existed earlier under another codec.
            since = facts.row.time if facts.row else facts.issuedAt if facts.keyCodecs else 0
            is_answer = min(since, facts.issuedAt - 1) <= wanted < facts.issuedAt
        if reading and name == reading.part:
            need(reading.doubt != "foreign", f"the codec of that map never writes the bytes of its {name}")
            is_answer = fits(reading, wanted.decode())
            need(is_answer or wanted != reading.data or not is_spelled_out(reading),
                 f"its {name} takes your quotes, escapes or line end literally. Ask for a file about the text that "
                 f'they stand for. If you mean exactly what you have typed, give the {name} as '
                 f'{{"hex":"{wanted.hex()}"}}')
        elif name == "key" and hasattr(facts, "key"):
            need(is_answer or facts.key, "no event in it shows a key, so nothing says which row it is about")
            need(is_answer, f"the file answers another query: the key of its row is '{facts.key.decode()}'")
        need(is_answer, f"the file answers another query: its {name} is not the one that you gave")
    if "until" in asked and "since" not in asked:
        beginning = facts.events.get("watchedSince", 0) if hasattr(facts, "events") else getattr(facts, "began", 0)
        need(facts.since <= beginning, f"the file answers another query: its start is {iso(facts.since)}, but --to "
             "alone asks for everything from the beginning. If you mean that start, give it with --from")


def recovery_name(recovery):
    """Two restores of one backup get the same transaction, so the name also has the time."""
    return recovery.txId.text + ("" if recovery.end is None else f"@{iso(recovery.end)}")


def recovery_text(recovery):
    start, end = (iso(ms) if ms is not None else "an unknown time" for ms in (recovery.start, recovery.end))
    return f"The recovery {recovery_name(recovery)} may have lost changes from {start} to {end}."


def range_text(numbers, noun):
    first, last = numbers["first"], numbers["last"]
    return f"{noun} {first:,}" if first == last else f"{noun}s {first:,} to {last:,}"


def faults_of(facts, is_marked):
    """Returns a sentence for each fault. Only a file that marks its events has faults of events."""
    numbering = getattr(facts, "numbering", None)
    if numbering is None or numbering["isMarked"] != is_marked:
        return []
    sentences = []
    for fault in numbering["faults"]:
        what = {"missing": "is missing" if fault["first"] == fault["last"] else "are missing",
                "repeated": "is there twice", "changed": "was changed", "removed": "was removed"}[fault["type"]]
        log = quoted(log_name(fault["log"])) if fault["log"] else "the log without a prefix"
        sentences.append(visible(f"{range_text(fault, 'Event' if is_marked else 'Number')} of {log} {what}."))
    more = numbering["faultCount"] - len(sentences)
    return sentences + ([f"The number of further faults is {more:,}."] if more else [])


def events_text(facts):
    """Continues a title. Anyone can mark the keys of an unsigned file, so that one gets no good news."""
    numbering = getattr(facts, "numbering", None)
    if numbering is None:
        return ", and no key has its prefix" if has_unused_prefix(facts) else ""
    if not numbering["isMarked"]:
        return ", and its numbers have a gap" if any(each["type"] == "missing" for each in numbering["faults"]) else ""
    words = ""
    if numbering["events"] and facts.service and not (numbering["faultCount"] or numbering["unfollowed"]):
        several = f"{numbering['events']:,} events in {numbering['logs']:,} logs"
        words = f", and has {range_text(numbering['ranges'][0], 'event') if numbering['logs'] == 1 else several}"
        words += ", without a gap"
    return words + (", and has records that only look like events" if numbering["lookalikes"] else "")


def details_text(facts):
    names = {"notIncluded": "not included"}
    counts = [f"{count:,} {names.get(state, state)}" for state, count in getattr(facts, "details", {}).items() if count]
    return f"; details of {', '.join(counts) or 'no event'}" if hasattr(facts, "details") else ""


def has_unused_prefix(facts):
    return hasattr(facts, "hasNoKeys") and facts.reading.is_empty and facts.keyCodecs != []


def is_before_ledger(facts):
    return hasattr(facts, "began") and (facts.until if hasattr(facts, "until") else facts.at + 1) <= facts.began


def limits_of(facts, asked, accepted):
    """Returns what a genuine file leaves open. Only a file without limits is `proven`."""
    limits = faults_of(facts, True)
    if is_before_ledger(facts):
        limits.append(f"The file is about a time before the ledger began, which was at {iso(facts.began)}.")
    if getattr(facts, "has_older", False):
        limits.append("Some entries are older than proofs, so the file cannot show them.")
    if getattr(facts, "events", {}).get("missing"):
        limits.append("Events are missing, and the ledger does not show that they were erased.")
    if getattr(facts, "details", {}).get("missing"):
        limits.append("The details of some events are missing, and the file has no notice of their erasure.")
    limits += map(visible, getattr(facts, "doubts", []))
    if facts.level == "unconfirmed":
        limits.append(LEVELS["unconfirmed"])
    limits += [recovery_text(each) for each in getattr(facts, "recoveries", []) if each not in accepted]
    reading = getattr(facts, "reading", None)
    if reading and reading.doubt and asked_bytes(reading, asked.get(reading.part, b"").decode()) is None:
        limits.append(DOUBTS[reading.doubt])
    if not getattr(facts, "is_over", True):
        limits.append("The period was not over when the file was made.")
    if hasattr(facts, "issuedAt"):
        now = now_ms()
        is_ahead = facts.issuedAt > facts.signedAt + 60_000
        if is_ahead or facts.issuedAt > now + 300_000:
            clock = f"the service's clock said {iso(facts.signedAt)}" if is_ahead else f"your clock says {iso(now)}"
            limits.append(f"The ledger's time was {iso(facts.issuedAt)}, but {clock}. "
                          "A change can be missing from its true period.")
    if getattr(facts, "needs_log", False) and "log" not in asked:
        limits.append("The file shows no event, and nothing signs the name of its log. Give --log.")
    return limits


def title_of(facts, limits, accepted):
    title = "The file is genuine"
    if hasattr(facts, "reading") and (facts.map != "records" or facts.keyCodecs == []):
        title = f"The file about the map {quoted(facts.map)} is genuine"
        title += ", and that map never had an entry" if facts.keyCodecs == [] else ""
    if facts.kind == "proof" and facts.reading.is_empty and facts.keyCodecs:
        title += f", and covers only the time in which the keys had the codec {quoted(facts.keyCodecs[-1])}"
    if "spellings" in getattr(facts, "events", {}):
        title += ", and covers only this spelling of the key"
    title += events_text(facts)
    if faults_of(facts, True):
        title += f", but e{limits[0][1:-1]}"
    elif limits:
        title += ", but leaves something open"
    elif getattr(facts, "may_omit_recoveries", False):
        title += ", but its format names no earlier restore"
    title += "".join(f", and spans the accepted recovery {recovery_name(each)}" for each in accepted)
    return visible(f"{title}{details_text(facts)} ({facts.level})")


def notes_of(facts, policy):
    """Returns the parts of the file that this run has not checked."""
    notes, numbering = [], getattr(facts, "numbering", None)
    if numbering and numbering["isMarked"]:
        signer = "the key that signed this file" if facts.standing == "current" else "a former key of the service"
        who = f"Only {signer} states" if facts.service else "Nobody has signed"
        notes.append(f"{who} which keys are events, and which of them were changed.")
        if numbering["afterRestore"]:
            notes.append("A key that ends with a hyphen and eight characters was appended after a restore. "
                         "An earlier report may have its number too, for an event that the restore has lost.")
    elif numbering:
        notes.append("Some keys look like events. This file has an earlier format, and does not say if they are.")
    notes += faults_of(facts, False)
    if getattr(facts, "details", {}).get("notIncluded"):
        notes.append("This file was made without details. It has only their digests.")
    if numbering and numbering["unfollowed"]:
        notes.append("The numbers of some events were not followed. Ask for fewer logs in a file.")
    if 0 < getattr(facts, "since", 0) < getattr(facts, "began", 0) and not is_before_ledger(facts):
        notes.append(f"The file states that the ledger began at {iso(facts.began)}. "
                     "It says nothing about the time before.")
    if getattr(facts, "has_checkpoint", False) and policy is None:
        notes.append("The file has a checkpoint. Signatures of witnesses on it count only with --policy.")
    if getattr(facts, "has_timestamps", False):
        notes.append("The file has time stamps, which were not checked. `sealane verify --timestamp-ca` does that.")
    for name in policy.unsupported if policy else []:
        notes.append(visible(f"The witness {name} counts as not having signed, because its key is not Ed25519."))
    if "hasFormerColumns" in getattr(facts, "events", {}):
        notes.append("The data in this file also has values of dropped or omitted columns.")
    if getattr(facts, "has_salt", False):
        notes.append("The value is the HMAC of a file under the salt in the proof. No file was compared.")
    return notes


# These cannot be seen, although Unicode counts them as letters, marks or symbols.
IGNORABLE = re.compile("[\u034f\u115f\u1160\u17b4\u17b5\u180b-\u180f\u2065\u2800\u3164\ufe00-\ufe0f"
                       "\uffa0\ufff0-\ufff8\U000e0000-\U000e0fff]")


def visible(given):
    """Writes as escapes what cannot be seen, steers a terminal, or looks like another letter."""
    def escaped(character):
        units = character.encode("utf-16-be", "surrogatepass").hex(" ", 2).split()
        return "".join(f"\\u{unit}" for unit in units)

    def mark(word):
        scripts = {unicodedata.name(each, "").split(" ")[0] for each in word}
        is_mixed = "LATIN" in scripts and scripts & {"CYRILLIC", "GREEK"}
        is_odd = is_mixed or not unicodedata.is_normalized("NFC", word)
        return "".join(
            each if each.isprintable() and not IGNORABLE.match(each) and (each.isascii() or not is_odd)
            else escaped(each) for each in word)

    return given if given.isascii() and given.isprintable() else " ".join(map(mark, given.split(" ")))


def plain(value):
    """Turns a fact into JSON. Bytes become text if they are UTF-8."""
    if isinstance(value, Record):
        return value.text
    try:
        return value.decode() if isinstance(value, bytes) else value
    except UnicodeDecodeError:
        return {"base64": to_base64(value)}


def shown(facts, names):
    found = {name: getattr(facts, name) for name in names.split() if hasattr(facts, name)}
    for name, value in found.items():
        is_time = name in ("time", "since", "until", "at", "issuedAt", "began") and isinstance(value, int)
        found[name] = iso(value) if is_time else value.hex() if name == "root" else plain(value)
    return found


def check_options(options, kind):
    """No option may go unused because of the kind of the file."""
    is_note = kind in ("witness-proof", "checkpoint")
    for is_wrong, why in (
        (options.list and kind != "audit-file", "--list is only for a report"),
        (options.details and kind != "audit-file", "--details is only for a report"),
        (options.references and (is_note or kind == "consistency-receipt"), "--with is not for such a file"),
        (options.policy and kind == "consistency-receipt", "--policy is not for such a file"),
        (not options.policy and is_note, "this kind of file needs --policy"),
        (not options.service_cert and kind != "checkpoint", "this kind of file needs --service-cert"),
    ):
        if is_wrong:
            raise WrongOptions(why)


def trust_of(options):
    def add(data):
        given = unwrap(data)
        if isinstance(given, bytes):
            trust.add_consistency_receipt(given)
        else:
            trust.add_identities(parse_json(given))

    files = {name: read_option(name, "a certificate", read_service_keys) for name in options.service_cert or []}
    trust = Trust(files) if files else None
    if options.references and trust and len(trust.keys) > 1:
        raise WrongOptions("--with needs the current certificate alone")
    for name in options.references:
        read_option(name, "a consistency receipt or a chain of identities of this service", add)
    return trust


def verdict_of(options, on_row):
    if options.level == "witnessed" and options.policy is None:
        raise WrongOptions("--level witnessed needs --policy")
    if None not in (options.since, options.until) and options.until <= options.since:
        raise WrongOptions("--from must be before --to")
    asked = {name: getattr(options, name) for name in QUESTION if getattr(options, name) is not None}
    with open(options.file, "rb") as stream:
        try:
            kind, given = identify(stream)
            check_options(options, kind)
            policy = options.policy and read_option(options.policy, "a policy", lambda data: read_policy(unwrap(data)))
            trust = trust_of(options)
            facts = check_file(kind, given, trust, policy, on_row)
        except (Refused, *MALFORMED) as error:
            mishap = stream.seekable() and mishap_of(stream, error)
            need(not mishap, mishap)
            raise
    if options.details and facts.kind != "audit-file":
        raise Unchecked("the file of a state has no details")
    if options.details and not hasattr(facts, "events"):
        counts = facts.details = getattr(facts, "details", Details(None).counts)
        counts.update(missing=counts["missing"] + counts["notIncluded"], notIncluded=0)
    check_question(facts, asked)
    if policy and not getattr(facts, "has_checkpoint", False):
        raise Unchecked("the file has no checkpoint, so no policy can be checked. Ask for one with witnesses")
    of_policy = policy and ("recorded" if policy.quorum == "none" else "witnessed")
    for demanded in filter(None, (options.level, of_policy)):
        need(rank(facts.level) >= rank(demanded), f"the file is only {facts.level}, and you demand {demanded}")
    accepted = [each for each in getattr(facts, "recoveries", []) if recovery_name(each) in options.accept_recovery]
    limits = limits_of(facts, asked, accepted)
    return {"ok": not limits, "result": "limited" if limits else "proven", "level": facts.level, "kind": facts.kind,
            **shown(facts, FACT_NAMES), **(trust.used() if trust else {}),
            "title": title_of(facts, limits, accepted), "limits": limits,
            "notes": [*map(recovery_text, accepted), *notes_of(facts, policy)]}


# Reading a malformed file ends in one of these. None of them can make a file pass.
MALFORMED = (ValueError, TypeError, LookupError, AttributeError, OverflowError, RecursionError, struct.error,
             UnsupportedAlgorithm, x509.InvalidVersion)


def read_option(name, what, parse):
    try:
        with open(name, "rb") as stream:
            return parse(stream.read(2**20))
    except (Refused, *MALFORMED) as error:
        detail = f": {error}" if isinstance(error, Refused) else ""
        raise Unchecked(f"{name} is not {what}{detail}") from None


def read_service_keys(data):
    """Reads a certificate in DER or PEM, also as a variable holds it: in base64, or with escaped line ends."""
    data = attempt(lambda: from_base64("".join(unwrap(data).split()))) or data
    given = re.sub(r"\\+[rn]", "", data.decode(encoding_of(data), "replace"))
    pems = re.findall("BEGIN CERTIFICATE-----(.*?)-----END", given, re.S)
    certificates = map(x509.load_der_x509_certificate, [base64.b64decode(pem) for pem in pems] or [data])
    keys = [key_of(each) for each in certificates if is_authority(each)]
    need(keys, "it holds no authority. Use the file service.pem of a node")
    return keys


MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec".split()
WEEKDAY = "(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? )?"
YEAR, MONTH, DAY = r"(?P<year>\d{4})", f"(?P<month>{'|'.join(MONTHS)})[a-z]*", r"(?P<day>\d\d?)"
SECONDS = r"(?P<second>\d\d)(?:[.,](?P<fraction>\d+))?"
CLOCK = rf"(?P<hour>\d\d?):(?P<minute>\d\d)(?::{SECONDS})?(?: ?(?P<half>[ap])m)?"
ZONE = r"(?P<utc>z|utc?|gmt)?(?:(?P<sign>[+-])(?P<hours>[01]\d|2[0-3]|\d)(?::?(?P<minutes>[0-5]\d))?)?"
# What `datetime.fromisoformat` reads depends on the version of Python.
DATE_FORMS = [
    rf"{YEAR}[-/](?P<month>\d\d?)[-/]{DAY}(?:[t ]{CLOCK})? ?{ZONE}(?:\[[\w/+-]+\])?",  # RFC 3339 and 9557
    rf"{YEAR}-(?P<month>\d\d)-{DAY} {CLOCK} (?=[+-]\d{{4}} ){ZONE} [a-z]{{3,5}}",  # Go
    rf"{YEAR}(?P<month>\d\d)(?P<day>\d\d)(?:t(?P<hour>\d\d)(?P<minute>\d\d)(?:{SECONDS})?{ZONE})?",  # ISO 8601
    rf"{WEEKDAY}{DAY} {MONTH},? {YEAR}(?:,? {CLOCK})? ?{ZONE}",  # mail and HTTP
    rf"{WEEKDAY}{MONTH} {DAY},? {YEAR}(?:,? {CLOCK})? ?{ZONE}(?: \([^()]*\))?",  # JavaScript
    rf"{WEEKDAY}{MONTH} {DAY} {CLOCK} ?{ZONE} {YEAR}",  # date
    rf"{WEEKDAY}{MONTH} {DAY} {CLOCK} {YEAR} {ZONE}",  # git log
]
YEAR_10000_MS = 253_402_300_800_000


def written_date(given, into_day_ms):
    """Reads a time with its zone, or a day, which is in UTC unless a zone follows."""
    expected = "expected a date such as 2025-12-31, or a time such as 2025-12-31T17:00:00+01:00"
    found = next(filter(None, (re.fullmatch(form, given, re.ASCII | re.IGNORECASE) for form in DATE_FORMS)), None)
    need(found, expected)
    own = Record(**{"half": "", **{name: each.lower() for name, each in found.groupdict("").items()}})
    # In 2025-12-31-05, the last number could be an hour.
    need((own.utc or own.sign) if own.hour else (own.sign != "-" or own.minutes), expected)
    hour = int(own.hour or 0)
    if own.half:
        need(1 <= hour <= 12, expected)
        hour = hour % 12 + (12 if own.half == "p" else 0)
    month = MONTHS.index(own.month) + 1 if own.month in MONTHS else own.month
    offset = timedelta(hours=int(own.hours or 0), minutes=int(own.minutes or 0))
    whole = datetime(*(int(each or 0) for each in (own.year, month, own.day, hour, own.minute, own.second)),
                     tzinfo=timezone(-offset if own.sign == "-" else offset))
    ms = (whole - EPOCH) // timedelta(milliseconds=1) + (int(f"{own.fraction}000"[:3]) if own.hour else into_day_ms)
    need(ms >= 0, "expected a time from 1970 on")
    return min(ms, YEAR_10000_MS - 1)


def date(given, into_day_ms=0):
    given = re.sub(f"[{BLANKS}]+", " ", given.strip(BLANKS))
    if given.lower() == "now":
        return now_ms()
    return 1000 * int(given[1:]) if re.fullmatch("@[0-9]{1,11}", given) else written_date(given, into_day_ms)


def end_date(given):
    return date(given, DAY_MS)


def date_or_transaction(given):
    return tx_id(given) if re.fullmatch(r"[0-9]+\.[0-9]+", given) else date(given, DAY_MS - 1)


def recovery_names(given):
    for name in given.split(","):
        need(tx_id(re.sub(r"@[0-9]{4}-[0-9-]{5}T[0-9:.]{12}Z\Z", "", name)).seqno > 0, "no entry has the seqno 0")
    return given.split(",")


def typed_key(given):
    has_hidden = re.search("[\0-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]", given)
    is_key = 1 <= len(given) <= 256 and given == given.strip(BLANKS) and not has_hidden
    need(is_key, "a key has 1 to 256 characters, without control characters, and without blanks at its ends")
    need(given.upper() not in ("%2E", "%2E%2E"), "no key is an escaped dot")
    return given.encode()


def check_key(values):
    """Only records have a rule for their keys. In hex, a key has twice its length."""
    key, is_record = values.get("key"), values.get("map", "records") == "records" and "table" not in values
    need("table" in values or not isinstance(key, list), "it is given twice. One file answers one query")
    need(key != b"", "the key is empty")
    if key and is_record and not key.startswith(b'{"hex":'):
        typed_key(key.decode())


def typed_path(given):
    need(given.strip(BLANKS), "it is empty. Give a path")
    return os.path.expanduser(given)


def typed_level(given):
    need(given in list(LEVELS)[1:], "expected asserted, recorded or witnessed")
    return given


# Each flag has the name of its value, the function that reads it, and two texts for --help.
FLAGS = {
    "--service-cert": ("service_cert", lambda name: [typed_path(name)], "FILE",
                       "the certificates of the service that you trust; you may repeat it"),
    "--policy": ("policy", typed_path, "FILE", "demand that these witnesses have signed the checkpoint in the file"),
    "--with": ("references", lambda name: [name], "FILE",
               "a consistency receipt or a chain of identities, for a file of a former key"),
    "--level": ("level", typed_level, "LEVEL", "demand at least this level: asserted, recorded or witnessed"),
    "--map": ("map", str, "NAME", "demand that the file is about this map"),
    "--key": ("key", lambda key: [key.encode()], "KEY",
              "demand that the proof is about this key; with --table, repeat it for each column"),
    "--prefix": ("prefix", str.encode, "TEXT", "demand that the file has this prefix"),
    "--log": ("log", str, "NAME", "demand that the file is about this log"),
    "--table": ("table", str, "NAME", "demand that the file is about this table of the log, and with --key one row"),
    "--from": ("since", date, "TIME", "demand this first day in UTC, or this time; with --to, the default is the beginning"),
    "--to": ("until", end_date, "TIME", "demand that the period ends with this day, or before this time"),
    "--at": ("at", date_or_transaction, "MOMENT", "demand this moment: a transaction, a time, or the end of a day"),
    "--accept-recovery": ("accept_recovery", recovery_names, "TRANSACTION@TIME",
                          "accept a recovery or restore that you know of; the verdict still names it"),
}


def parse_options(arguments):
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0], allow_abbrev=False)
    add = parser.add_argument
    add("file")
    for flag, (name, _, metavar, words) in FLAGS.items():
        add(flag, dest=name, metavar=metavar, help=words)
    add("--details", action="store_true", help="demand the details of events; a file without them lacks them all")
    add("--list", action="store_true", help="print each change, value or event of a report")
    add("--json", action="store_true", help="print the verdict as one line of JSON, and one more for each row")
    # The values are read here, because argparse takes a key such as -a for an option.
    values, others, words = {"accept_recovery": [], "references": []}, [], iter(arguments)
    for word in words:
        flag, equals, given = word.partition("=")
        if flag not in FLAGS:
            others += [word, *words] if word == "--" else [word]
            continue
        (name, parse, *_), given = FLAGS[flag], given if equals else next(words, None)
        try:
            need(given is not None, "its value is missing")
            need(given or name not in ("prefix", "log"), "it is empty. Give it a value, or leave it out")
            is_twice = name in values and name != "key" and name in (*QUESTION, "level", "policy")
            need(not is_twice, "it is given twice. One file answers one query")
            values[name] = values[name] + parse(given) if isinstance(values.get(name), list) else parse(given)
        except (Refused, ValueError) as error:
            parser.error(f"{flag}: {error}")
    if len(values.get("key", [])) == 1:
        values["key"] = values["key"][0]
    try:
        check_key(values)
    except Refused as error:
        parser.error(f"--key: {error}")
    return parser.parse_args(others, argparse.Namespace(**values))


def readable(members):
    """Puts the keys and values, as their codecs read them, in the place of their bytes."""
    own = {name: readable(value) if name == "change" and value else value for name, value in members.items()}
    for name, each in own.pop("decoded", {}).items():
        own[name] = {"text": str, "number": int}.get(each["type"], lambda given: {each["type"]: given})(each["text"])
    return own


def with_long_escapes(value):
    """Writes JSON in which a tab does not look like the backslash in a name of Windows."""
    def longer(found):
        return found[0] if found[0] == "\\\\" else "\\u%04x" % ord(json.loads(f'"{found[0]}"'))

    return re.sub(r"\\[\\bfnrt]", longer, json.dumps(value, ensure_ascii=False))


def print_verdict(verdict, rows):
    if "reason" in verdict:
        title = "The file is refused" if verdict["result"] == "refused" else "The file was not checked"
        print(visible(f"{title}: {verdict['reason']}."))
        return
    print(verdict["title"])
    for name, value in readable(verdict).items():
        if name not in ("ok", "title", "limits", "notes") and value is not None:
            print(visible(f"  {name:<12}{with_long_escapes(value)}"))
    for limit in verdict["limits"] + verdict["notes"]:
        print(f"! {limit}")
    if verdict["level"] != "unconfirmed":
        print(LEVELS[verdict["level"]])
    for line in rows:
        print(visible(with_long_escapes(readable(json.loads(line)))))


def main(arguments):
    """Returns the exit code: 0 if the file is `proven`, 2 for wrong options, and otherwise 1."""
    options, failure_code = parse_options(arguments), 1
    # The rows wait on disk, because they count only when the whole file has been checked.
    with tempfile.SpooledTemporaryFile(2**20, "w+") as rows:
        def on_row(row):
            if options.details and hasattr(row, "lacks_details"):
                row.details = {"state": "missing"}
            if options.list:
                rows.write(json.dumps(shown(row, ROW_NAMES)) + "\n")

        try:
            verdict = verdict_of(options, on_row)
        except (Unchecked, OSError) as error:
            verdict = {"ok": False, "result": "unchecked", "reason": str(error)}
            failure_code = 2 if isinstance(error, WrongOptions) else 1
        except Refused as error:
            verdict = {"ok": False, "result": "refused", "reason": str(error)}
        except MALFORMED as error:
            verdict = {"ok": False, "result": "refused", "reason": f"it is malformed ({error!r})"}
        rows.seek(0)
        if options.json:
            print(json.dumps(verdict))
            sys.stdout.writelines([] if "reason" in verdict else rows)
        else:
            print_verdict(verdict, rows)
    return 0 if verdict["ok"] else failure_code


if __name__ == "__main__":
    if hasattr(signal, "SIGPIPE"):  # A reader such as `head` may stop early.
        signal.signal(signal.SIGPIPE, signal.SIG_DFL)
    sys.stdout.reconfigure(errors="backslashreplace")
    try:
        exit_code = main(sys.argv[1:])
        sys.stdout.flush()
    except OSError as failure:
        print(f"The output is incomplete, because it cannot be written: {failure}.", file=sys.stderr, flush=True)
        os._exit(1)  # A normal exit would try to write the rest again.
    sys.exit(exit_code)
