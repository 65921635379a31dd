/**
 * The page with which every report begins. It has no blank line. The build writes it into a
 * module, because a program that a bundler has packed finds no file beside its code.
 */
export declare const VIEWER: string;
