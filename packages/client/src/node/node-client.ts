/** The client in Node.js. */
import { ServiceClient } from "../client.js";
import type { ReportOptions, ReportStream } from "../report/options.js";

export class NodeClient extends ServiceClient {
  override async report(options: ReportOptions = {}): Promise<ReportStream> {
    return (await import("../report/report.js")).makeReport(this, options);
  }
}
