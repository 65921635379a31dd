import { open } from "@sealane/embedded";

const ledger = await open("./ledger", { as: "ada" });
await ledger.put("invoice-1", { total: 900 });
const { facts } = await ledger.proof("invoice-1");
facts.change?.caller; // => "ada (program's word)"
await ledger.close();
