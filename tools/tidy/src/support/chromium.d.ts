/** The launch options for Playwright; undefined without Chromium. Tests must then be skipped. */
export function chromiumLaunch(): { readonly executablePath: string; readonly args: string[] } | undefined;
