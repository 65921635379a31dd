name: Deep run

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.parts.outputs.names }}
    steps:
      - uses: actions/checkout@v4
      - id: parts
        run: |
          names=$(git ls-files '*.deep.test.ts' | xargs basename -s .deep.test.ts | jq -Rnc '[inputs]')
          echo "names=$names" >> "$GITHUB_OUTPUT"

  part:
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    container:
      image: node:26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: node .ci/install.js --deep
      - run: npx -y pnpm@12 install --frozen-lockfile
      - run: npx -y pnpm@12 test:deep ${{ matrix.part }}
