import { map, utf8Text } from "@sealane/kv";
import { defineApp, keyHistory } from "@sealane/node";

const greetings = map("greetings", { key: utf8Text, value: utf8Text });
const app = defineApp({
  name: "greetings",
  reads: {},
  writes: {},
  histories: { "GET /greetings/:to/history": ({ params }) => keyHistory(greetings, params.to ?? "") },
});
if (app.routes.length !== 1 || app.shownMaps.size !== 0)
  throw new Error("one key at a time, and nothing else of the map");
