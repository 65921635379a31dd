import { sealane } from "sealane/vite";
import { defineConfig } from "vite";
import app from "./src/app.ts";

export default defineConfig({ plugins: [sealane({ app, users: { ada: ["clerk"], grace: ["manager"] } })] });
