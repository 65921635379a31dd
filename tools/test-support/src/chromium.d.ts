/** The launch options for Playwright. Throws if Chromium is missing. */
export function chromiumLaunch(): { readonly executablePath: string; readonly args: string[] };
