/** The folder that SEALANE_SHARED names, or else `../shared`. Tests skip when it is absent. */
export const SHARED: string;
