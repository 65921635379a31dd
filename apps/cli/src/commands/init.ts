/** `sealane init`: makes the project that `create-sealane` makes. */
import type { Command } from "commander";
import { CliError } from "../cli-error.js";
import type { Io } from "../io.js";
import { addCommand } from "./command.js";

export function addInit(program: Command, io: Io): void {
  addCommand(program, "init", {
    summary: "make a project with an application, its tests and a page",
    description:
      "Make a project with a small application, its tests and a web page. The project gets this release of Sealane as a file, so " +
      "that it installs anywhere.",
    example: "init my-app",
  })
    .argument("<folder>", 'a new or empty folder. "." is the current one')
    .action(async (folder: string) => {
      const { findSealane, makeProject, nextSteps, ProjectError } = await import("create-sealane");
      await makeProject(folder, findSealane()).catch((cause: unknown) => {
        throw cause instanceof ProjectError ? new CliError(cause.message, { cause }) : cause;
      });
      await io.printLine(nextSteps(folder, "npm"));
    });
}
