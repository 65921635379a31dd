import { connect } from "@sealane/client";

// This replaces a service that has another "ship-2".
const results = [{ result: "written" }, { result: "conflict" }];
const fetch = async () => Response.json({ txId: "2.8", status: "committed", results });

const client = connect({ urls: ["https://127.0.0.1:8001"], fetch });
const ships = [
  ["ship-1", { name: "Vega" }],
  ["ship-2", { name: "Lyra" }],
] as const;
const [first, second] = await client.putMany(ships, { if: "absent" });
if (first?.result !== "written" || first.txId !== "2.8") throw new Error("ship-1 is new");
if (second?.result !== "conflict") throw new Error("ship-2 keeps its value");
