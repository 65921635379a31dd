/** The places that mutation tests do not change, because no test could notice the difference. */
export const strykerPlugins = [
  {
    kind: "Ignore",
    name: "without-effect",
    value: {
      shouldIgnore(path) {
        const { parentPath } = path;
        if (path.isCallExpression() && path.node.callee.type === "Identifier" && path.node.callee.name === "assert") {
          return "an assertion never fails";
        }
        if (!parentPath?.isNewExpression() || parentPath.node.callee.type !== "Identifier") return undefined;
        if (path.isTemplateLiteral()) return "tests do not check error messages";
        return parentPath.node.callee.name === "Writer" ? "the capacity of a Writer only affects its speed" : undefined;
      },
    },
  },
];
