# Builds the program of this source tree with the newest compiler and libraries of conda-forge:
#   rattler-build build --recipe scripts/conda --channel conda-forge
package:
  name: napkin
  version: 0.7.0

source:
  path: ../..

build:
  number: 0
  skip: not linux  # no other system is tested
  script:
    - cmake -S . -B build -G Ninja
    - cmake --build build --target napkin --parallel "$CPU_COUNT" -- -k 0
    - cmake --install build --prefix "$PREFIX"

requirements:
  build:
    - ${{ compiler('cxx') }} >=16
    - ${{ stdlib('c') }}
    - cmake >=4.4
    - ninja
    - nodejs >=26  # bundles the charts of report.html
  host:
    - cli11
    - eigen
    - fmt
    - libboost-devel
    - lua >=5.4,<5.5
    - nlohmann_json
    - openssl
    - yaml-cpp
    - zlib
  ignore_run_exports:
    by_name: [libboost]  # napkin uses only its headers

tests:
  - package_contents:
      bin: [napkin]
      files: [share/man/man1/napkin.1, share/bash-completion/completions/napkin]
  - script:
      - test "$(napkin --version)" = "napkin $PKG_VERSION"
      - napkin init shop
      - napkin run shop.yaml

about:
  summary: Simulates a system design before you build it
  license: MIT
  license_file: LICENSE
