name: Something is wrong
description: Sealane did not do what you expected.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        Is it a security problem? Then please do not open an issue. [SECURITY.md](../blob/main/SECURITY.md) says how to report it.
  - type: textarea
    id: happened
    attributes:
      label: What happened
      description: The commands or the code, and what they printed. Never paste a private key or the content of `node.private.json` or of its copy.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What you expected
    validations:
      required: true
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The output of `sealane --version` and `node --version`, and your operating system.
    validations:
      required: true
  - type: textarea
    id: status
    attributes:
      label: State of the service
      description: The output of `sealane status`, if a service was running.
