// A short test of the built page in WebKitGTK, which has Safari's engine. It needs Debian's webkit2gtk-driver, and a display.
//
// usage: xvfb-run -a node Web/tests/webkit.js
import test from "node:test";
import { tryPage } from "./webdriver.js";

/**
 * WebKitGTK 2.50 sends the worker a signal after each WebAssembly function that it compiles. On x86-64 a signal can overwrite registers
 * that the engine keeps below the stack pointer, which crashes the tab. With its compilers off, it only interprets the module.
 */
const WITHOUT_COMPILERS = { JSC_useBBQJIT: "false", JSC_useOMGJIT: "false" };

test("a lesson, the history, a reload and typing work in WebKit", () => tryPage({
  program: "WebKitWebDriver",
  portArguments: (port) => [`--port=${port}`],
  advice: "install webkit2gtk-driver",
  environment: WITHOUT_COMPILERS,
}));
