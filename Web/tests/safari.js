// The test of webkit.js, in Safari. It has never been run, because the project has no Mac.
//
// usage: sudo safaridriver --enable && node Web/tests/safari.js
import test from "node:test";
import { tryPage } from "./webdriver.js";

test("a lesson, the history, a reload and typing work in Safari", () => tryPage({
  program: "safaridriver",
  portArguments: (port) => ["--port", String(port)],
  advice: "this test needs macOS",
  capabilities: { alwaysMatch: { browserName: "safari" } },
}));
