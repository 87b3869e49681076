name: napkin
description: Judges scenarios with napkin check or napkin compare, and writes the summary of the job.
inputs:
  command:
    description: check or compare
    default: check
  base:
    description: For compare, the branch or commit with the older designs, such as origin/main. The checkout needs fetch-depth 0.
    default: ""
  arguments:
    description: The files and options of the command, one on each line. Patterns such as designs/**/*.yaml are expanded.
    required: true
  package:
    description: The address or path of a tarball of napkin. Without it, napkin must be on the path.
    default: ""
  sha256:
    description: The checksum of the package. An address needs it.
    default: ""
  comment:
    description: true or false. With true, a comment on the pull request repeats the summary. The job needs the permission to write to pull requests.
    default: "false"
  token:
    description: The token that writes the comment.
    default: ${{ github.token }}
  repository:
    description: The repository of the pull request, as OWNER/NAME.
    default: ${{ github.repository }}
  pull_request:
    description: The number of the pull request that gets the comment.
    default: ${{ github.event.pull_request.number }}
runs:
  using: composite
  steps:
    - shell: bash
      env:
        NAPKIN_COMMAND: ${{ inputs.command }}
        NAPKIN_BASE: ${{ inputs.base }}
        NAPKIN_ARGUMENTS: ${{ inputs.arguments }}
        NAPKIN_PACKAGE: ${{ inputs.package }}
        NAPKIN_SHA256: ${{ inputs.sha256 }}
        NAPKIN_COMMENT: ${{ inputs.comment }}
        NAPKIN_TOKEN: ${{ inputs.token }}
        NAPKIN_REPOSITORY: ${{ inputs.repository }}
        NAPKIN_PULL_REQUEST: ${{ inputs.pull_request }}
      run: '"$GITHUB_ACTION_PATH/scripts/action"'
