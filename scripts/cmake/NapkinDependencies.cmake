# All dependencies are Debian packages. Each has one owner (see docs/internals/architecture.md).
find_package(Boost 1.74 REQUIRED CONFIG)                # Boost.Graph: the topology (sim/net)
find_package(OpenSSL REQUIRED COMPONENTS Crypto)        # SHA-256, MD5 and SHA-1 digests
if(NOT NAPKIN_PROGRAM)
  return()
endif()

find_package(Eigen3 REQUIRED NO_MODULE)                 # the analysis; version 5 refuses a request for 3.4
if(Eigen3_VERSION VERSION_LESS 3.4)
  message(FATAL_ERROR "expected Eigen 3.4 or newer, found ${Eigen3_VERSION}")
endif()
find_package(yaml-cpp REQUIRED)                         # sim/yaml
find_package(CLI11 REQUIRED)                            # cli
find_package(fmt REQUIRED)
find_package(nlohmann_json REQUIRED)                    # reports
find_package(ZLIB REQUIRED)                             # reports: compressed histograms
find_package(Threads REQUIRED)                          # a library of its own before glibc 2.34

if(NOT TARGET yaml-cpp::yaml-cpp)                       # the namespaced name starts with 0.8
  add_library(yaml-cpp::yaml-cpp ALIAS yaml-cpp)
endif()
