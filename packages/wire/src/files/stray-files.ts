/**
 * Recognises the files that operating systems, editors and git leave in a folder that seems empty.
 */

const STRAY = new RegExp(
  `^(${[
    // macOS
    /\.DS_Store|\._.*|\.localized|Icon\r|\.(Spotlight-V100|fseventsd|Trashes|TemporaryItems|AppleDouble)/,
    // Windows
    /(eh)?thumbs\.db|desktop\.ini|\$RECYCLE\.BIN|System Volume Information|.*:Zone\.Identifier/,
    // Linux, and folders that are shared or synchronized
    /lost\+found|\.directory|\.Trash-\d+|\.nfs[0-9a-f]+|\.fuse_hidden\w+|@eaDir|\.stfolder|\.dropbox/,
    // Editors
    /\.idea|\.vscode|\.vs|\..*\.sw[a-p]|\.sw[a-p]|\.#.*/,
    // Git keeps no empty folder.
    /\.gitkeep|\.keep|\.gitignore/,
  ]
    .map(({ source }) => source)
    .join("|")})$`,
  "i",
);

/** Whether a folder that has only such names counts as empty. */
export function isStrayFile(name: string): boolean {
  return STRAY.test(name);
}
