/** Node loads this before a command of the demo. It ends it even if the demo was killed. */
process.on("disconnect", () => process.exit(1));
if (!process.connected) process.exit(1);
