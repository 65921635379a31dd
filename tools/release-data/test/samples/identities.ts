/**
 * A service and two nodes whose keys everybody knows. With them, and with "random" bytes that are
 * always the same, even a key exchange and a signature have the same bytes in every run.
 */
import { type CryptoSuite, type KeyPair, nobleSuite, spkiHash } from "@sealane/crypto";
import { concatBytes, fromBase64, fromHex, type NodeId, parseNodeId } from "@sealane/wire";
import { filled } from "./sample.js";

/** PKCS #8 for P-384, up to the 48 bytes of the key (RFC 5915). */
const KEY_HEAD = fromHex("304e020100301006072a8648ce3d020106052b81040022043730350201010430");

export interface Identity {
  readonly id: NodeId;
  readonly keyPair: KeyPair;
  readonly certificate: Uint8Array;
}

// The certificates are fixed, because a later release may make certificates with other fields.
export const service = identity(
  1,
  "MIIBujCCAUGgAwIBAgIQUVtGa9um/hJAXpZLM6f7kDAKBggqhkjOPQQDAzAMMQowCAYDVQQDDAFzMCAXDTI1MDEwMTAwMDAwMFoYDzIxMjUw" +
    "MTAxMDAwMDAwWjAMMQowCAYDVQQDDAFzMHYwEAYHKoZIzj0CAQYFK4EEACIDYgAEQ+OvKg25CGdQl2h3ZQ9CbSFXpF4Q3mRv+FcZiyJt8NSy" +
    "JDQI4DunEdnDTFHLNEQT3RLjzqINURLwawgx0uoTm6NAYfgxDpdE/RjZFe809vLGcONMY+64C8xhPsuR8sGWo2YwZDASBgNVHRMBAf8ECDAG" +
    "AQH/AgEAMA4GA1UdDwEB/wQEAwIChDAdBgNVHQ4EFgQUQlTTNUDeo2kH6pOlRvNdv/4QfwEwHwYDVR0jBBgwFoAUQlTTNUDeo2kH6pOlRvNd" +
    "v/4QfwEwCgYIKoZIzj0EAwMDZwAwZAIwAxSJrMDJlqU6l0vkNMaKQUZpcW/q/9ZeN0pWEEnA59I/SDtZBaZB9e0swOyh7/qcAjAUhNCNytWs" +
    "RpPpsnlLqknRWwsG1KrZrkzPBexYs+OMBp1ab8JpqTw/XtAHGrhXVXk=",
);
export const alice = identity(
  2,
  "MIIB1DCCAVqgAwIBAgIQcTC++vK242NPTZjr9Dsi4jAKBggqhkjOPQQDAzAMMQowCAYDVQQDDAFzMCAXDTI1MDEwMTAwMDAwMFoYDzIxMjUw" +
    "MTAxMDAwMDAwWjAMMQowCAYDVQQDDAFhMHYwEAYHKoZIzj0CAQYFK4EEACIDYgAEMWFAwmjIhBzd0dy7UaEdUW0oXN2ml58duSMLmpQ28H6j" +
    "usuPQgDjgmNDOEhNGc30lKGkV99Cs+fiKiVTAElTBbXW8CCPKq2hdBrxqbqqc8OduXHvBtGA2VJOGipNM9+go38wfTAMBgNVHRMBAf8EAjAA" +
    "MA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIwHQYDVR0OBBYEFCdNvP2ea5sKMQZARuI+FE1UQKVLMB8G" +
    "A1UdIwQYMBaAFEJU0zVA3qNpB+qTpUbzXb/+EH8BMAoGCCqGSM49BAMDA2gAMGUCME4s5FoY4jXyrsCntbjMiT320RhrCMl8HfhlUbGMMG1U" +
    "EyNrAEgtK1I03lYnVtuwfgIxAJPJC3HXIddakqalNPmU+qxgm9iGbH80pHjSmqG4OK00IcSlt/3lKJpSXt6rS3NDHA==",
);
export const bob = identity(
  3,
  "MIIB0zCCAVqgAwIBAgIQfg7fdMHmkgXWwN6r9ycFujAKBggqhkjOPQQDAzAMMQowCAYDVQQDDAFzMCAXDTI1MDEwMTAwMDAwMFoYDzIxMjUw" +
    "MTAxMDAwMDAwWjAMMQowCAYDVQQDDAFiMHYwEAYHKoZIzj0CAQYFK4EEACIDYgAExB2koq+NzLTUVNLuBO2fehYM19jnMEpxHjkKN4TFNdUa" +
    "wNSslN6XRnUOEUcYTEoxaZX1kK5R5UzEI6bA1j1BtnUEA4qPgE5nuwdtLTGlJkvEA1iZvT+FKXRtXs6duCjJo38wfTAMBgNVHRMBAf8EAjAA" +
    "MA4GA1UdDwEB/wQEAwIHgDAdBgNVHSUEFjAUBggrBgEFBQcDAQYIKwYBBQUHAwIwHQYDVR0OBBYEFCmDTN5edgLw3Ve/CwzevwFwF+FRMB8G" +
    "A1UdIwQYMBaAFEJU0zVA3qNpB+qTpUbzXb/+EH8BMAoGCCqGSM49BAMDA2cAMGQCMGucxgd5r1vJyh1Oq4qSDlFRq9JCjDJmWr9uklj+peAd" +
    "iCfXwngXbHEsHS+SzgrXZQIwSoTY6vTG1VUpxdrYC2imiLJd+wJLddR2oWs/lGU6zBlz3hCIsdllRaXls733s/f1",
);

/** A suite that repeats one byte where it should draw random ones. It also signs repeatably. */
export function repeatingSuite(byte: number): CryptoSuite {
  return { ...nobleSuite, randomBytes: (length) => filled(length, byte), generateKeyPair: () => keyOf(byte) };
}

function identity(byte: number, certificate: string): Identity {
  const keyPair = keyOf(byte);
  const id = parseNodeId(spkiHash(nobleSuite, keyPair.publicKey.spki));
  return { id, keyPair, certificate: fromBase64(certificate) };
}

function keyOf(byte: number): KeyPair {
  return nobleSuite.importPrivateKey(concatBytes(KEY_HEAD, filled(48, byte)));
}
