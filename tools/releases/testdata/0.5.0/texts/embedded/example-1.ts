import { open } from "@sealane/embedded";

const ledger = await open("./ledger", { as: "ada" });
const { key } = await ledger.append({ action: "invoice.approved", total: 900 });
const { facts } = await ledger.proof(key);
facts.change?.caller; // => "ada (program's word)"
await ledger.close();
