/** The tests of a new project. Here they use the sources of all packages. */
import "../template/test/app.test.ts";
import "../template/test/client.test.ts";
